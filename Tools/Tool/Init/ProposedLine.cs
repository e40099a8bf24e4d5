using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Tool.Discovery;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Init;

/// <summary>A proposal as a line of an annotation file.</summary>
internal sealed record ProposedLine(Proposal Proposal, string Text)
{
    private static readonly SymbolDisplayFormat s_withParameters = SymbolDisplayFormat.CSharpErrorMessageFormat;
    private static readonly SymbolDisplayFormat s_nameOnly = s_withParameters.RemoveMemberOptions(
        SymbolDisplayMemberOptions.IncludeParameters
    );

    /// <summary>The shortest spelling that the analyzer reads as this member alone. Null if it refuses the attribute there.</summary>
    /// <param name="proposal">The attribute.</param>
    /// <param name="frameworks">One for each framework of the project. The first has the member.</param>
    /// <param name="isGrowingOnly">The argument of a lender.</param>
    public static ProposedLine? Of(Proposal proposal, IReadOnlyList<AnnotationResolver> frameworks, bool isGrowingOnly)
    {
        var (member, id) = (proposal.Member, proposal.Member.GetDocumentationCommentId());
        var arguments = proposal.Kind switch
        {
            MemoryAttributeKind.Tracks => "(None)",
            MemoryAttributeKind.Reports when member is IMethodSymbol method && ResultTypes.IsBoolean(method) =>
                "(When = true)",
            MemoryAttributeKind.Lends when isGrowingOnly => "(GrowingOnly = true)",
            _ => "",
        };
        var attribute = MemoryAttributeNames.ShortName(proposal.Kind) + arguments;
        var parameter = proposal.ParameterIndex < 0 ? "" : $" ; #{proposal.Target.Name}";
        string?[] names =
        [
            member.ToDisplayString(member is IMethodSymbol ? s_nameOnly : s_withParameters),
            member.ToDisplayString(s_withParameters),
            id,
        ];
        var text = names
            .Select(name => $"{attribute} ; {name}{parameter}")
            .FirstOrDefault(line => TargetsOf(line, frameworks[0]) is [var only] && only.Annotation.Member == id);
        if (text is null)
            return null;

        var isEverywhere = frameworks.All(framework => TargetsOf(text, framework).Count > 0);
        return new(
            isEverywhere
                ? proposal
                : proposal with
                {
                    Doubt = "Some target frameworks lack it. Use the attribute in source.",
                },
            text
        );
    }

    /// <summary>Empty for a line that the analyzer would report, and for a comment.</summary>
    public static IReadOnlyList<AnnotationTarget> TargetsOf(string line, AnnotationResolver resolver)
    {
        if (AnnotationParser.Parse(line, out _) is not { } annotation)
            return [];
        var targets = resolver.Resolve(annotation, out _, out var problem, explainMissing: false);
        return problem is null ? targets : [];
    }
}
