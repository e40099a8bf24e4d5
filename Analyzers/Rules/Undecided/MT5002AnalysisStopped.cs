using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Undecided;

/// <summary>The flow from a lender has reached a limit, or the paths of a member have used up their budget.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT5002AnalysisStopped() : MemTraceAnalyzer(Descriptors.MT5002AnalysisStopped)
{
    private protected override bool SeesGeneratedCode => true;

    private protected override void Register(RuleContext context)
    {
        HolderReporting.Register(context, Descriptor);
        if (context.Contracts is not null)
            context.Start.RegisterSemanticModelAction(file => ReportMembers(context.Analysis, file));
    }

    /// <summary>The entry of a baseline is for a <see cref="MemberPart"/>, so that it accepts no limit of a lender in that member.</summary>
    private void ReportMembers(SharedAnalysis analysis, SemanticModelAnalysisContext file)
    {
        var (model, cancellation) = (file.SemanticModel, file.CancellationToken);
        if (!analysis.Checks(model.SyntaxTree, Descriptor.Id) || GeneratedCode.Is(model.SyntaxTree, model.Compilation))
            return;

        var options = AnalysisOptions.For(file.Options.AnalyzerConfigOptionsProvider, model.SyntaxTree);
        var places =
            from finding in analysis.Findings(model, options, cancellation)
            where finding.IsOutOfBudget && finding.Location.SourceTree == model.SyntaxTree
            where !GeneratedCode.Contains(finding.Location, analysis.Compilation)
            select finding.Location;
        foreach (var place in places.Distinct())
        {
            var member = MemberAt(place, model, cancellation);
            var part = MemberPart.In(member, LimitEntries.Paths);
            if (!analysis.Holders(cancellation).Acceptances.HasEntryForPart(Descriptor, place, part))
                file.ReportDiagnostic(DiagnosticFor(member, place, part));
        }
    }

    /// <summary>A lambda or a local function is a part of its member.</summary>
    private static ISymbol MemberAt(Location place, SemanticModel model, CancellationToken cancellation) =>
        place
            .SourceTree!.GetRoot(cancellation)
            .FindNode(place.SourceSpan)
            .AncestorsAndSelf()
            .Where(code => code is MemberDeclarationSyntax or CompilationUnitSyntax)
            .Select(code => model.GetDeclaredSymbol(code, cancellation))
            .FirstOrDefault(symbol => symbol is not null)
        ?? model.Compilation.Assembly;

    private Diagnostic DiagnosticFor(ISymbol member, Location place, MemberPart? part) =>
        Diagnostic.Create(
            Descriptor,
            place,
            part?.AddTo(ImmutableDictionary<string, string?>.Empty),
            $"'{MemberWords.Of(member)}'",
            ": the member has too many paths, and some are not checked",
            $"{Remedies.For(Remedy.SplitMember)}, or suppress MT5002 here"
        );
}
