using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.CodeFixes;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>
/// A project in memory, with the test vocabulary, in which fixes are looked up and applied as an IDE and <c>dotnet format</c> do it.
/// </summary>
internal sealed class FixWorkspace
{
    private static readonly ImmutableArray<DiagnosticAnalyzer> Rules =
    [
        .. typeof(MemTraceAnalyzer).Assembly.GetTypes()
            .Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(MemTraceAnalyzer)))
            .Select(type => (DiagnosticAnalyzer)Activator.CreateInstance(type)!),
    ];

    private static readonly ImmutableArray<MemTraceFix> Fixes =
    [
        .. typeof(MemTraceFix).Assembly.GetTypes()
            .Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(MemTraceFix)))
            .Select(type => (MemTraceFix)Activator.CreateInstance(type)!),
    ];

    // All projects of the tests are forks of one: what is the same in all of them is read and bound once.
    private static readonly ProjectId ProjectId = ProjectId.CreateNewId();
    private static readonly Lazy<Task<Solution>> Base = new(CreateBaseAsync);

    private Solution _solution;

    private FixWorkspace(Solution solution)
    {
        _solution = solution;
    }

    /// <param name="sources">The project's files; the first is <c>/Test0.cs</c>.</param>
    /// <param name="isProgram">There are top-level statements.</param>
    /// <param name="allExceptions">Any call may throw.</param>
    public static async Task<FixWorkspace> CreateAsync(IReadOnlyList<string> sources, bool isProgram = false, bool allExceptions = false)
    {
        var solution = await Base.Value;
        if (isProgram)
            solution = solution.WithProjectCompilationOptions(ProjectId, solution.GetProject(ProjectId)!.CompilationOptions!.WithOutputKind(OutputKind.ConsoleApplication));
        foreach (var (source, index) in sources.Select((source, index) => (source, index)))
            solution = Add(solution, "Test" + index, source);
        if (allExceptions)
        {
            solution = solution.AddAnalyzerConfigDocument(
                DocumentId.CreateNewId(ProjectId), ".globalconfig", SourceText.From("is_global = true\nmemtrace.exceptions = all\n"), filePath: "/.globalconfig");
        }

        return new FixWorkspace(solution);
    }

    private static async Task<Solution> CreateBaseAsync()
    {
        // The vocabulary is a reference, and only its usings are source: else each edit that is tried would bind and analyse it again.
        var empty = TestCompilation.Empty;
        var options = new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, allowUnsafe: true, concurrentBuild: false, nullableContextOptions: NullableContextOptions.Enable);
        var solution = new AdhocWorkspace().CurrentSolution.AddProject(ProjectInfo.Create(
            ProjectId, VersionStamp.Default, "Test", "Test", LanguageNames.CSharp, filePath: "/Test.csproj", compilationOptions: options,
            parseOptions: TestCompilation.ParseOptions, metadataReferences: empty.References));
        solution = Add(solution, "Vocabulary", empty.SyntaxTrees.Single().ToString());
        solution = With(solution, "MemTracePools", "true");
        await solution.GetProject(ProjectId)!.GetCompilationAsync();
        return solution;
    }

    private static Solution Add(Solution solution, string name, string source) =>
        solution.AddDocument(DocumentId.CreateNewId(ProjectId), name + ".cs", SourceText.From(source), filePath: "/" + name + ".cs");

    private Project Project => _solution.GetProject(ProjectId)!;

    /// <summary>The fix of a rule; null where it has none.</summary>
    public static MemTraceFix? FixOf(string rule) => Fixes.SingleOrDefault(fix => fix.FixableDiagnosticIds.Contains(rule));

    /// <summary>The text of a file.</summary>
    public async Task<string> TextAsync(int file = 0) => (await Document(file).GetTextAsync()).ToString();

    /// <summary>All that the rules find, in the order of files and positions.</summary>
    public async Task<IReadOnlyList<Diagnostic>> FindingsAsync()
    {
        var compilation = (await Project.GetCompilationAsync())!;
        var found = await compilation.WithAnalyzers(Rules, Project.AnalyzerOptions).GetAnalyzerDiagnosticsAsync();
        return [.. found.OrderBy(finding => finding.Location.SourceTree?.FilePath, StringComparer.Ordinal).ThenBy(finding => finding.Location.SourceSpan.Start)];
    }

    /// <summary>The compiler's errors and warnings.</summary>
    public async Task<IReadOnlyList<Diagnostic>> ProblemsAsync()
    {
        var compilation = (await Project.GetCompilationAsync())!;
        return [.. compilation.GetDiagnostics().Where(problem => problem.Severity >= DiagnosticSeverity.Warning && problem.Location.SourceTree?.FilePath != "/Vocabulary.cs")];
    }

    /// <summary>Compiles the project, so that a test can run it.</summary>
    public async Task<Assembly> LoadAsync()
    {
        var compilation = (await Project.GetCompilationAsync())!;
        using var image = new MemoryStream();
        Assert.True(compilation.Emit(image).Success, await TextAsync());
        image.Position = 0;
        return new AssemblyLoadContext(name: null, isCollectible: true).LoadFromStream(image);
    }

    /// <summary>What the light bulb offers for a finding.</summary>
    public async Task<IReadOnlyList<CodeAction>> ActionsAsync(Diagnostic finding)
    {
        var actions = new List<CodeAction>();
        var document = _solution.GetDocument(finding.Location.SourceTree)!;
        var context = new CodeFixContext(document, finding, (action, _) => actions.Add(action), CancellationToken.None);
        if (FixOf(finding.Id) is { } fix)
            await fix.RegisterCodeFixesAsync(context);
        return actions;
    }

    /// <summary>The same project, to be changed by itself.</summary>
    public FixWorkspace Fork() => new(_solution);

    /// <summary>Turns a rule off for the project.</summary>
    public void TurnOff(string rule) => Configure(rule, "none");

    /// <summary>Gives a rule its own severity.</summary>
    public void Configure(string rule, string severity) => _solution = _solution.AddAnalyzerConfigDocument(
        DocumentId.CreateNewId(ProjectId), ".editorconfig", SourceText.From($"[*.cs]\ndotnet_diagnostic.{rule}.severity = {severity}\n"), filePath: "/.editorconfig");

    /// <summary>Leaves only the exact fixes, because a project for Native AOT gets no watch.</summary>
    public void ForbidWatches() => Set("PublishAot", "true");

    public void Annotate(IEnumerable<string> lines) => _solution = _solution.AddAdditionalDocument(
        DocumentId.CreateNewId(ProjectId), "MemTrace.Annotations.txt", string.Join('\n', lines), filePath: "/MemTrace.Annotations.txt");

    public void Reference(MetadataReference library) => _solution = _solution.AddMetadataReference(ProjectId, library);

    /// <summary>Sets an MSBuild property.</summary>
    public void Set(string property, string value) => _solution = With(_solution, property, value);

    private static Solution With(Solution solution, string property, string value) => solution.AddAnalyzerConfigDocument(
        DocumentId.CreateNewId(ProjectId), property, SourceText.From($"is_global = true\nbuild_property.{property} = {value}\n"), filePath: $"/{property}.globalconfig");

    public async Task ApplyAsync(CodeAction action)
    {
        var operations = await action.GetOperationsAsync(CancellationToken.None);
        _solution = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution;
    }

    /// <summary>Fixes the selected findings of a rule as <c>dotnet format</c> does: with the key of the first action at the first of them.</summary>
    public async Task<bool> FormatAsync(string rule, Func<Diagnostic, bool>? isSelected = null)
    {
        var first = (await FindingsAsync()).First(finding => finding.Id == rule && isSelected?.Invoke(finding) != false);
        var key = (await ActionsAsync(first)).FirstOrDefault()?.EquivalenceKey;
        return await ApplyAllAsync(rule, key, FixAllScope.Solution, isSelected, _solution.GetDocument(first.Location.SourceTree));
    }

    /// <summary>One run of <c>dotnet format</c>: each rule that has a warning at the start is fixed once, on what the rules before it left.</summary>
    public async Task FormatAllAsync()
    {
        foreach (var rule in (await FindingsAsync()).Where(finding => finding.Severity == DiagnosticSeverity.Warning).Select(finding => finding.Id).Distinct())
        {
            if (FixOf(rule) is not null && (await FindingsAsync()).Any(finding => finding.Id == rule))
                await FormatAsync(rule);
        }
    }

    /// <summary>The warnings that the preview of an applied action shows.</summary>
    public async Task<IReadOnlyList<string?>> WarningsAsync() =>
        [.. (await Document(0).GetSyntaxRootAsync())!.GetAnnotatedTokens(WarningAnnotation.Kind).SelectMany(token => token.GetAnnotations(WarningAnnotation.Kind)).Select(WarningAnnotation.GetDescription)];

    /// <summary>Fixes the selected findings of a rule with one key; false where nothing changes.</summary>
    public async Task<bool> ApplyAllAsync(string rule, string? key, FixAllScope scope, Func<Diagnostic, bool>? isSelected = null, Document? start = null)
    {
        var fix = FixOf(rule)!;
        var provider = new Findings([.. (await FindingsAsync()).Where(finding => finding.Id == rule && isSelected?.Invoke(finding) != false)]);
        var context = new FixAllContext(start ?? Document(0), fix, scope, key!, [rule], provider, CancellationToken.None);
        if (await fix.GetFixAllProvider()!.GetFixAsync(context) is not { } action)
            return false;
        var before = _solution;
        await ApplyAsync(action);
        return _solution.GetChanges(before).GetProjectChanges().Any();
    }

    public Document Document(int file) => Project.Documents.Single(document => document.Name == "Test" + file + ".cs");

    private sealed class Findings(IEnumerable<Diagnostic> selected) : FixAllContext.DiagnosticProvider
    {
        public override Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(Project project, CancellationToken cancellationToken) => Task.FromResult(selected);

        public override Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(Document document, CancellationToken cancellationToken) =>
            Task.FromResult(selected.Where(finding => finding.Location.SourceTree?.FilePath == document.FilePath));

        public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(Project project, CancellationToken cancellationToken) =>
            Task.FromResult<IEnumerable<Diagnostic>>([]);
    }
}
