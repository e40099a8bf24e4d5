using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// The two fields between which an owned array is in use, told by the syntax of their type: <c>_slots[_tail] = …</c> stores, and everything else that has an index of its own looks at
/// <c>_slots[_head]</c>.
/// </summary>
internal sealed record RingEnds(ISymbol Head, ISymbol Tail)
{
    public static RingEnds? Of(ISymbol array)
    {
        if (array is not { Field.Type: IArrayTypeSymbol, ContainingType: { } type })
            return null;
        var slots = type.DeclaringSyntaxReferences.SelectMany(reference => reference.GetSyntax().DescendantNodes()).OfType<ElementAccessExpressionSyntax>()
            .Where(slot => MemberNames.WrittenIn(slot.Expression) == array.Name).ToLookup(IsFilled);
        return EndOf(true) is { } tail && EndOf(false) is { } head && !SymbolEqualityComparer.Default.Equals(head, tail) ? new RingEnds(head, tail) : null;

        ISymbol? EndOf(bool isFilled)
        {
            var ends = slots[isFilled].SelectMany(slot => slot.ArgumentList.DescendantNodes().OfType<IdentifierNameSyntax>()).SelectMany(name => name.Meant.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>()).Select(name => name.Identifier.ValueText).Distinct()
                .SelectMany(name => type.GetMembers(name)).Where(end => end.Field is { IsReadOnly: false, IsConst: false } field && NumericTypes.IsNumeric(field.Type)).ToArray();
            return ends.Length == 1 ? ends[0] : null;
        }
    }

    /// <summary>The code has asked where the other end is before it stores: the slot is free.</summary>
    public bool IsAskedBefore(SyntaxNode store) => FieldQuestions.IsAskedBefore(store, Head);

    private static bool IsFilled(ElementAccessExpressionSyntax slot) => slot.Parent is AssignmentExpressionSyntax write && write.Left == slot && !FlagWrites.IsDefault(write.Right, null);
}
