using MemTrace.Analyzers.Symbols;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Copies;

/// <summary>Answers questions about the local that holds a copy, from the syntax of its member alone.</summary>
internal static class LocalUses
{
    /// <summary>Whether the local is never assigned after the acquisition, which <c>using</c> requires.</summary>
    public static bool IsReadOnly(Fault fault, string local) =>
        !Of(fault, local)
            .Where(use => use.SpanStart >= fault.Acquisition.Span.End)
            .Any(use =>
                (use.Parent is AssignmentExpressionSyntax assignment && assignment.Left == use)
                || use.Parent
                    is ArgumentSyntax
                    {
                        RefKindKeyword.RawKind: (int)SyntaxKind.RefKeyword or (int)SyntaxKind.OutKeyword
                    }
            );

    /// <summary>Whether the copy is only looked at, so that nobody else can release it.</summary>
    public static bool IsOnlyRead(Fault fault) =>
        fault.Local is { } local
        && fault.Calls.Releases.IsEmpty
        && Of(fault, local)
            .All(use =>
                use.Parent is MemberAccessExpressionSyntax or ElementAccessExpressionSyntax or ForEachStatementSyntax
                && Bodies.Around(use) == Bodies.Around(fault.Acquisition)
            );

    /// <summary>Whether the copy has a use that is neither transient nor its release.</summary>
    public static bool MayBePassedOn(Fault fault) =>
        fault.Local is null
        || !Of(fault, fault.Local)
            .All(use =>
                Bodies.Around(use) == Bodies.Around(fault.Acquisition)
                && (fault.Calls.Releases.Any(release => release.Host.Contains(use)) || IsTransient(fault, use))
            );

    /// <summary>Whether only a number or a span is taken from the value. Unless they are pinned, neither can keep it.</summary>
    public static bool IsTransient(Fault fault, SyntaxNode use) =>
        use.FirstAncestorOrSelf<StatementSyntax>() is not FixedStatementSyntax
        && use.Ancestors()
            .TakeWhile(outer =>
                outer is MemberAccessExpressionSyntax or ElementAccessExpressionSyntax or InvocationExpressionSyntax
            )
            .Any(outer =>
                fault.Source.Model.GetTypeInfo(outer, fault.CancellationToken).Type is { } type
                && (type.IsRefLikeType || NumericTypes.IsNumeric(type))
            );

    /// <summary>The acquisition, and every use of the local that holds the copy.</summary>
    public static IEnumerable<SyntaxNode> All(Fault fault) => Of(fault, fault.Local).Prepend(fault.Acquisition);

    private static IEnumerable<IdentifierNameSyntax> Of(Fault fault, string? local) =>
        (fault.Acquisition.FirstAncestorOrSelf<BlockSyntax>() ?? Bodies.Member(fault.Acquisition))
            .DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == local);
}
