using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>A private number that sums up what its class has charged, as in <c>_charged += row.Size</c>, so that one call can release it all.</summary>
internal static class RunningTotal
{
    /// <summary>Whether an amount is such a number, and gets only the sizes of elements that enter other fields.</summary>
    public static bool IsOfOtherFields(Fault fault, ExpressionSyntax amount, ISymbol store)
    {
        var total = fault.SymbolOf(amount);
        if (
            ((total as IPropertySymbol)?.SetMethod ?? (ISymbol?)(total as IFieldSymbol))?.DeclaredAccessibility
            != Accessibility.Private
        )
            return false;

        var increases = Substitution
            .UsesOf(fault, total!)
            .Where(Assignments.MayBeWritten)
            .Where(write => !IsDecrease(write))
            .ToList();
        return increases.Count > 0 && increases.TrueForAll(IsForOtherField);

        bool IsForOtherField(ExpressionSyntax write) =>
            NumberUpdate.At(write) is { IsExact: true, Amount: { } added }
            && fault.Changes.FindAll(change =>
                change.Inserts
                && Bodies.Around(change.Node) == Bodies.Around(write)
                && ElementSize.From(fault, change, added) is not null
            )
                is [_, ..] measured
            && !measured.Exists(change => SymbolFacts.Same(change.Store, store));
    }

    private static bool IsDecrease(ExpressionSyntax write) =>
        NumberUpdate.At(write) is { Adds: false }
        || write.Parent is AssignmentExpressionSyntax { Right: LiteralExpressionSyntax { Token.Value: 0 or 0L } };
}
