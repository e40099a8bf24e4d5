using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Undecided;

/// <summary>The flow from a lender has reached a limit, the paths of a member have used up their budget, or a member is too large.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT5002AnalysisStopped() : MemTraceAnalyzer(Descriptors.MT5002AnalysisStopped)
{
    private protected override bool SeesGeneratedCode => true;

    private protected override void Register(RuleContext context)
    {
        HolderReporting.Register(context, Descriptor);
        if (HolderReporting.MayHaveHolders(context))
            context.RegisterFindings(file => OfMembers(context.Analysis, file));
    }

    /// <summary>The entry of a baseline is for a <see cref="MemberPart"/>, so that it accepts no limit of a lender in that member.</summary>
    private IEnumerable<Diagnostic> OfMembers(SharedAnalysis analysis, SemanticModelAnalysisContext file)
    {
        var (model, cancellation) = (file.SemanticModel, file.CancellationToken);
        if (!analysis.Checks(model.SyntaxTree, Descriptor.Id) || GeneratedCode.Is(model.SyntaxTree, model.Compilation))
            yield break;

        var options = AnalysisOptions.For(file.Options.AnalyzerConfigOptionsProvider, model.SyntaxTree);
        var unfinished =
            from finding in analysis.Findings(model, options, cancellation)
            where finding.IsOutOfBudget && finding.Location.SourceTree == model.SyntaxTree
            select (Place: finding.Location, Cause: "too many paths, and some are not checked");
        var places = unfinished
            .Concat(LargeMembersIn(model.SyntaxTree.GetRoot(cancellation), analysis, cancellation))
            .Where(stop => !GeneratedCode.Contains(stop.Place, analysis.Compilation));
        foreach (var (place, cause) in places.Distinct())
        {
            var member = EnclosingSymbol.At(place, model.Compilation) ?? model.Compilation.Assembly;
            var part = MemberPart.In(member, LimitEntries.Paths);
            if (!analysis.Holders(cancellation).Acceptances.HasEntryForPart(Descriptor, place, part))
                yield return DiagnosticFor(member, place, part, cause);
        }
    }

    private static IEnumerable<(Location Place, string Cause)> LargeMembersIn(
        SyntaxNode file,
        SharedAnalysis analysis,
        CancellationToken cancellation
    ) =>
        from member in Declarations
            .TypesIn(file)
            .SelectMany(type => type.Members)
            .Concat(file.ChildNodes().OfType<GlobalStatementSyntax>().Take(1))
        let excess = MemberSize.ExcessAround(member)
        where
            excess is not null && MayHaveBytes(member is GlobalStatementSyntax ? file : member, analysis, cancellation)
        let name = member.ChildTokens().FirstOrDefault(token => token.IsKind(SyntaxKind.IdentifierToken))
        select ((name.Parent is null ? member.GetFirstToken() : name).GetLocation(), $"{excess}, and is not checked");

    /// <summary>Whether a member that is not read names a copy, a borrow or a counter, or gets payload.</summary>
    private static bool MayHaveBytes(SyntaxNode member, SharedAnalysis analysis, CancellationToken cancellation)
    {
        var naming =
            from user in analysis.Contracts(cancellation)?.Names.UsersIn(member.SyntaxTree) ?? []
            where user.Roles.HasFlag(MentionRole.Copy)
            select (SyntaxNode)user.Member;
        var reached =
            from holder in analysis.Holders(cancellation).Holders
            where holder.Kind == HolderKind.Unchecked
            select holder.Stores[0].Syntax;
        return naming.Concat(reached).Any(code => MemberSize.MemberAround(code) == member);
    }

    private Diagnostic DiagnosticFor(ISymbol member, Location place, MemberPart? part, string cause) =>
        Diagnostic.Create(
            Descriptor,
            place,
            part?.AddTo(ImmutableDictionary<string, string?>.Empty),
            $"'{MemberWords.Of(member)}'",
            $": the member has {cause}",
            $"{Remedies.For(Remedy.SplitMember)}, or suppress MT5002 here"
        );
}
