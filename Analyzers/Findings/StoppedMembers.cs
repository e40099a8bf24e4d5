using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Findings.Accepting;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings;

/// <summary>Finds the members that either engine has not checked in full.</summary>
internal static class StoppedMembers
{
    /// <summary>The entry of a baseline is for a <see cref="MemberPart"/>, so that it accepts no limit of a lender in that member.</summary>
    public static IEnumerable<StoppedMember> In(
        SyntaxTree file,
        SharedAnalysis analysis,
        IEnumerable<PathFinding> ofPaths,
        CancellationToken cancellation
    )
    {
        var project = analysis.Compilation;
        var unfinished = ofPaths
            .Where(finding => finding.IsOutOfBudget)
            .Select(finding => (Place: finding.Location, Excess: (string?)null));
        return from stop in unfinished
                .Concat(LargeMembersIn(file.GetRoot(cancellation), analysis, cancellation))
                .Distinct()
            where !GeneratedCode.Contains(stop.Place, project)
            let member = EnclosingSymbol.At(stop.Place, project) ?? project.Assembly
            let finding = new StoppedMember(stop.Place, member, stop.Excess)
            {
                Part = MemberPart.In(member, LimitEntries.Paths),
            }
            where !analysis.Holders(cancellation).Acceptances.HasEntryForPart(finding.Rule, stop.Place, finding.Part)
            select finding;
    }

    private static IEnumerable<(Location Place, string? Excess)> LargeMembersIn(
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
        select ((name.Parent is null ? member.GetFirstToken() : name).GetLocation(), (string?)excess);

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
}
