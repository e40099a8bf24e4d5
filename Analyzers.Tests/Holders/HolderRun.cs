using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Runs the holder analysis, by itself or with all rules.</summary>
internal static class HolderRun
{
    public const string Cache = """
        public sealed record Page(string Key, byte[] Data);

        public interface ICache
        {
            [LendsMemory]
            Page Get(int id);

            [LendsMemory]
            byte[] Bytes(int id);
        }

        """;

    public static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The settings of a project with <c>MemTraceBufferCollections</c>.</summary>
    public static AnalyzerOptions WithBufferCollections =>
        new([], new TestOptions(new Dictionary<string, string> { [BuildProperties.BufferCollections] = "true" }));

    /// <summary>An entry of a baseline.</summary>
    public static string Entry(string checkId, string target) =>
        $"""[assembly: System.Diagnostics.CodeAnalysis.SuppressMessage("MemTrace", "{checkId}", Scope = "{(target.StartsWith("T:", StringComparison.Ordinal) ? "type" : "member")}", Target = "~{target}")]""";

    public static Compilation Project(string name, string source, params Compilation[] references) =>
        TestCompilation
            .Create(source, Path.GetFullPath($"/{name}/{name}.cs"))
            .Compilation.WithAssemblyName(name)
            .AddReferences(references.Select(below => below.ToMetadataReference()));

    public static FlowGraph GraphOf(params Compilation[] projects) =>
        new(
            LinkedProjects.OfSolution([.. projects.Select(project => (project, new AnalyzerOptions([])))], Token),
            (owner, file) => owner.GetSemanticModel(file),
            Token
        );

    /// <summary>Fails the test if the code does not compile.</summary>
    public static ImmutableArray<Holder> In(params Compilation[] projects)
    {
        Assert.DoesNotContain(projects.SelectMany(project => project.GetDiagnostics(Token)), problem =>
            problem.Severity == DiagnosticSeverity.Error
        );
        return HolderAnalysis.Run(GraphOf(projects), listsMinor: true);
    }

    /// <summary>The worst state of a holder in some classes beside <see cref="Cache"/>. Minor if there is no holder.</summary>
    public static HolderState WorstStateIn(string classes) =>
        In(Project("App", Cache + classes)).Select(holder => holder.State).DefaultIfEmpty(HolderState.Minor).Max();

    /// <summary>The ids of the warnings and of MT5001 in a program, with spaces between them.</summary>
    public static async Task<string> RulesInAsync(string source)
    {
        var findings = await AllAnalyzers.RunAsync(Project("App", source), new([]));
        var shown = findings.Where(finding =>
            finding.DefaultSeverity >= DiagnosticSeverity.Warning || finding.Id == "MT5001"
        );
        return string.Join(' ', shown.Select(finding => finding.Id));
    }

    /// <summary>Runs all rules on the members of a class that has a <c>cache</c>, and compares the findings with the comments.</summary>
    public static async Task<IReadOnlyList<Diagnostic>> CheckAsync(string members)
    {
        var source = $"{Cache}public class Reader(ICache cache) {{\n{members}\n}}";
        var findings = await AllAnalyzers.RunAsync(Project("App", source), new([]));
        ExpectedFindings.AssertMatch(source, findings);
        return findings;
    }
}
