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

    private static IEnumerable<IdentifierNameSyntax> Of(Fault fault, string local) =>
        (fault.Acquisition.FirstAncestorOrSelf<BlockSyntax>() ?? Bodies.Member(fault.Acquisition))
            .DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == local);
}
