using System.Collections.Immutable;
using System.Globalization;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Analyzers.Tests.Differential.Execution;
using MemTrace.Analyzers.Tests.Differential.Programs;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>Judges programs, many in one compilation: each is analysed as it is written, and run with instruments. Thread-safe.</summary>
internal static class ProgramJudge
{
    private static readonly CSharpCompilation Analyzed = TestCompilation.Library.WithOptions(
        TestCompilation.Library.Options.WithSpecificDiagnosticOptions(AllAnalyzers.Severities).WithNullableContextOptions(NullableContextOptions.Enable));

    /// <summary>A judgement for each program, in their order.</summary>
    public static async Task<ImmutableArray<Judgement>> JudgeAsync(IReadOnlyList<ProofProgram> programs, CancellationToken cancellationToken = default)
    {
        var roots = programs.Select(program => CSharpSyntaxTree.ParseText(program.Source, TestCompilation.ParseOptions, cancellationToken: cancellationToken).GetRoot(cancellationToken)).ToArray();
        var truths = Run(roots, cancellationToken);
        var findings = await AnalyzeAsync(programs, roots, truths, cancellationToken).ConfigureAwait(false);
        return
        [
            .. programs.Select((program, i) =>
            {
                if (truths[i].Truth is not { } truth)
                    return new Judgement(program, truths[i].Errors, [], null, []);
                var sites = SitesIn(roots[i]).Select(site => site.SpanStart).Order().ToImmutableArray();
                var warnings = findings[i].RemoveAll(finding => finding.Id == "MT5001");
                var disagreements = program.IsJudgedAsOne
                    ? Comparison.CompareAsOne(warnings, truth, isAllRun: !(program.IsSpoilt && Life.IsLivedBy(roots[i])))
                    : Comparison.Compare(warnings, truth, sites);

                // A faulty copy needs one warning, and its other faults may show later. One MT5001 may stand for several copies.
                disagreements = disagreements.RemoveAll(one => !one.IsFalseWarning && findings[i].Any(finding => finding.Site == one.Site || finding.Id == "MT5001"));
                return new Judgement(program, [], findings[i], truth, disagreements) { Sites = sites };
            }),
        ];
    }

    private static (ProgramTruth? Truth, ImmutableArray<string> Errors)[] Run(SyntaxNode[] roots, CancellationToken cancellationToken)
    {
        using var loaded = new LoadedPrograms(roots, cancellationToken);
        return
        [
            .. loaded.Errors.Select((errors, i) =>
                (errors.IsEmpty ? ProgramExecution.Run(loaded.Assembly, LoadedPrograms.Namespace(i), BodiesOf(roots[i]), DischargingIn(roots[i])) : null, errors)),
        ];
    }

    private static async Task<ImmutableArray<StaticFinding>[]> AnalyzeAsync(
        IReadOnlyList<ProofProgram> programs, SyntaxNode[] roots, (ProgramTruth? Truth, ImmutableArray<string> Errors)[] truths, CancellationToken cancellationToken)
    {
        var trees = programs.Select((program, i) => LoadedPrograms.Tree(program.Source, i)).ToArray();
        var compilation = Analyzed.AddSyntaxTrees(trees.Where((_, i) => truths[i].Truth is not null));
        InvalidOperationException? crash = null;
        var options = new CompilationWithAnalyzersOptions(
            AllAnalyzers.OfOneBuild(),
            onAnalyzerException: (exception, _, diagnostic) => crash ??= new InvalidOperationException(diagnostic.GetMessage(CultureInfo.InvariantCulture), exception),
            concurrentAnalysis: false, logAnalyzerExecutionTime: false);
        var diagnostics = await new CompilationWithAnalyzers(compilation, AllAnalyzers.Instances, options)
            .GetAnalyzerDiagnosticsAsync(cancellationToken).ConfigureAwait(false);
        if (crash is not null)
            throw crash;
        Assert.DoesNotContain(diagnostics, diagnostic => diagnostic.ToString().Contains(Analyzers.Paths.Members.Failures.Prefix, StringComparison.Ordinal));
        var byTree = diagnostics.ToLookup(diagnostic => diagnostic.Location.SourceTree);
        return [.. trees.Select((tree, i) => byTree[tree].Where(diagnostic => diagnostic.Id is not ("MT1006" or "MT1009")).Select(diagnostic => Finding(diagnostic, roots[i], LoadedPrograms.Prefix(i).Length)).ToImmutableArray())];
    }

    private static StaticFinding Finding(Diagnostic diagnostic, SyntaxNode root, int prefix)
    {
        // The finding itself may stand at the acquisition; the rules about a later event name it as the first step of the path.
        var places = diagnostic.AdditionalLocations.Prepend(diagnostic.Location).Select(location => location.SourceSpan);
        var site = -1;
        if (diagnostic.Id is not ("MT1004" or "MT1005" or "MT2003" or "MT2004" or "MT2005" or "MT5001"))
            site = SiteAt(root, diagnostic.Location.SourceSpan, prefix);
        else if (diagnostic.AdditionalLocations.Count > 0)
            site = SiteAt(root, diagnostic.AdditionalLocations[0].SourceSpan, prefix);
        return new StaticFinding(diagnostic.Id, site, diagnostic.Location.SourceSpan.Start - prefix, diagnostic.GetMessage());
    }

    /// <summary>The innermost acquiring call at a place, or the first inside of it.</summary>
    private static int SiteAt(SyntaxNode root, TextSpan span, int prefix)
    {
        var place = new TextSpan(span.Start - prefix, span.Length);
        var sites = SitesIn(root).ToArray();
        var around = sites.Where(site => site.Span.Contains(place.Start)).MinBy(site => site.Span.Length);
        return (around ?? sites.FirstOrDefault(site => place.Contains(site.Span)))?.SpanStart ?? -1;
    }

    private static IEnumerable<InvocationExpressionSyntax> SitesIn(SyntaxNode root) => Acquisitions.In(root).Concat(new CopyReturningCalls(root).In(root));

    public static Dictionary<string, TextSpan> BodiesOf(SyntaxNode root) => root.DescendantNodes().OfType<MethodDeclarationSyntax>()
        .Where(method => method.Parent is ClassDeclarationSyntax { Identifier.ValueText: "C" })
        .GroupBy(method => method.Identifier.ValueText)
        .ToDictionary(group => group.Key, group => group.First().Span);

    /// <summary>The finally blocks with something in them that would report or release.</summary>
    private static HashSet<int> DischargingIn(SyntaxNode root) =>
        [.. root.DescendantNodes().OfType<FinallyClauseSyntax>().Where(clause => clause.DescendantNodes().OfType<ExpressionStatementSyntax>().Any(Spoiler.IsDischarge)).Select(clause => clause.SpanStart)];
}
