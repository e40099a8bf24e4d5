using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Findings;

/// <summary>One file in an editor, which asks for its findings after each edit. No other test can evict its analysis.</summary>
internal sealed class TypingSession
{
    private static readonly List<DiagnosticDescriptor> s_rules =
    [
        .. AllAnalyzers.Instances.OfType<FlowRule>().Select(rule => rule.SupportedDiagnostics[0]),
    ];

    private readonly SnapshotAnalyses _snapshots = new(capacity: 1);
    private readonly AnalyzerOptions _options;

    public TypingSession(string source, AnalyzerOptions? options = null, string? otherFile = null)
    {
        (Project, File) = TestCompilation.Create(source);
        if (otherFile is not null)
            Project = Project.AddSyntaxTrees(TestCompilation.Create(otherFile, "/Other.cs").Tree);
        _options = options ?? new([]);
        Ask();
    }

    public Compilation Project { get; private set; }

    public SyntaxTree File { get; private set; }

    public string Text => File.ToString();

    /// <summary>What the editor shows now.</summary>
    public List<Diagnostic> Shown { get; private set; } = [];

    /// <summary>Whether those are the findings of an earlier snapshot.</summary>
    public bool IsCarried { get; private set; }

    public bool Compiles => !Project.GetDiagnostics(Token).Any(problem => problem.Severity == DiagnosticSeverity.Error);

    public void Edit(params IEnumerable<TextChange> changes)
    {
        var edited = File.WithChangedText(File.GetText(Token).WithChanges(changes));
        (Project, File) = (Project.ReplaceSyntaxTree(File, edited), edited);
        Ask();
    }

    /// <summary>Replaces the only occurrence of some code.</summary>
    public void Replace(string code, string replacement)
    {
        var start = Text.IndexOf(code, StringComparison.Ordinal);
        Assert.True(start >= 0 && start == Text.LastIndexOf(code, StringComparison.Ordinal), code);
        Edit(new TextChange(new(start, code.Length), replacement));
    }

    /// <summary>A request that the editor does not show, such as the check of a fix.</summary>
    public SharedAnalysis Request(Compilation snapshot) =>
        _snapshots.GetOrAdd(SharedAnalysis.Of(snapshot.Clone(), _options));

    public void AssertEqualsFreshRun()
    {
        var fresh = SharedAnalysis.Of(Project.Clone(), _options);
        var expected = s_rules.SelectMany(rule => fresh.Findings.In(File, rule, Token));
        Assert.Equal(expected.Select(finding => Describe(FindingDiagnostic.Create(finding))), Shown.Select(Describe));
    }

    private static string Describe(Diagnostic finding) =>
        $"{finding} {string.Join(' ', finding.AdditionalLocations.Prepend(finding.Location).Select(place => place.GetLineSpan()))} {string.Concat(finding.Properties.OrderBy(pair => pair.Key))}";

    private void Ask()
    {
        var analysis = Request(Project);
        var edits = analysis.Shown(Token);
        IsCarried = edits.Basis != analysis;
        Shown =
        [
            .. from rule in s_rules
            from finding in edits.In(File, rule, Token)
            select FindingDiagnostic.Create(finding, move: edits.Move),
        ];
    }
}
