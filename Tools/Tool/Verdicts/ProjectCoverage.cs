using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Verdicts;

/// <summary>The verdicts of one project. No severity or suppression changes them.</summary>
/// <param name="Copies">The places that acquire a copy.</param>
/// <param name="Counters">The fields and properties with <c>[CountsMemory]</c>.</param>
internal sealed record ProjectCoverage(IReadOnlyList<JudgedPlace> Copies, IReadOnlyList<JudgedPlace> Counters)
{
    /// <summary>Null if nothing is annotated, so that nothing can be checked.</summary>
    /// <param name="compilation">The project.</param>
    /// <param name="options">Its settings.</param>
    /// <param name="errors">Its compiler errors.</param>
    public static ProjectCoverage? Of(Compilation compilation, AnalyzerOptions options, IEnumerable<Diagnostic> errors)
    {
        var analysis = SharedAnalysis.Of(compilation, options);
        if (analysis.Project(default) is not { } project)
            return null;

        var skipped = new SkippedCode(compilation, errors);
        var (copies, counters, shown) = (
            new CopyTally(skipped, analysis.Findings),
            new CounterTally(skipped, analysis.Findings),
            new List<Diagnostic>()
        );
        foreach (var (group, trees) in GroupsOf(compilation))
        {
            // As in a build, each file gets the findings of a check with its own options.
            foreach (
                var same in trees.GroupBy(tree => AnalysisOptions.For(options.AnalyzerConfigOptionsProvider, tree))
            )
            {
                var (check, files) = (project.Check(group, same.Key, check => check, default), same.ToHashSet());
                copies.Add(check, [.. new PlaceFinder(check.Members).In(group)], files);
                shown.AddRange(
                    analysis
                        .Findings.Of(check)
                        .Where(finding => files.Contains(finding.Location.SourceTree!))
                        .Select(finding => FindingDiagnostic.Create(finding))
                );
            }

            counters.Add(group, project.Context(default));
        }

        return new(copies.Places(), counters.Places(shown));
    }

    /// <summary>Each group, with the files that a build checks in it.</summary>
    /// <remarks>Top-level statements are in the group of a <c>partial class Program</c> in another file, but have a group of their own.</remarks>
    private static IEnumerable<(FileGroup Group, List<SyntaxTree> Trees)> GroupsOf(Compilation compilation)
    {
        var seen = new HashSet<SyntaxTree>();
        foreach (
            var tree in compilation
                .SyntaxTrees.OrderBy(tree => !HasTopLevelStatements(tree))
                .Where(tree => !seen.Contains(tree))
        )
        {
            var group = FileGroup.Of(compilation.GetSemanticModel(tree), default);
            yield return (group, [.. group.Files.Select(file => file.Model.SyntaxTree).Where(seen.Add)]);
        }

        static bool HasTopLevelStatements(SyntaxTree tree) =>
            tree.GetRoot().ChildNodes().OfType<GlobalStatementSyntax>().Any();
    }
}
