using System;
using System.Collections.Immutable;
using System.Linq;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers of copies that a collection holds, each by itself or in a row with what it belongs to: <c>sizes.Add((shard, bytes))</c>.
/// Of many only the sum is kept, column by column.
/// </summary>
internal static class Rows
{
    /// <summary>A number, a task that brings one, or a row of such that holds no object; what a delegate has captured in its round is a row.</summary>
    public static bool IsNumber(Value item) =>
        item is AmountValue or TermValue { Kind: TermKind.Task, Arguments: [AmountValue] } || (item is TermValue { Kind: TermKind.Tuple or TermKind.Closure } row && !Holds(row) && row.Contains(part => part is AmountValue));

    /// <summary>One can be added to the other.</summary>
    public static bool AreAlike(Value one, Value other) => (one, other) switch
    {
        (AmountValue, AmountValue) or (TermValue { Kind: TermKind.Task }, TermValue { Kind: TermKind.Task }) => true,
        (TermValue { Kind: TermKind.Tuple, Data: string[] names } row, TermValue { Kind: TermKind.Tuple, Data: string[] others } another) =>
            names.SequenceEqual(others) && row.Arguments.Length == another.Arguments.Length,
        (TermValue { Kind: TermKind.Closure } function, TermValue { Kind: TermKind.Closure } another) => SymbolAwareComparer.Instance.Equals(function.Data, another.Data),
        _ => false,
    };

    public static Value Plus(Value one, Value other) => (one, other) switch
    {
        (AmountValue sum, AmountValue number) => AmountValue.Plus(sum, number),
        (TermValue { Kind: TermKind.Tuple or TermKind.Task or TermKind.Closure or TermKind.Captured } row, TermValue another) when row.Kind == another.Kind && row.Arguments.Length <= another.Arguments.Length =>
            new TermValue(row.Kind, row.Data, row.Arguments.Select((column, i) => Plus(column, another[i])).ToImmutableArray()),
        (_, AmountValue) => other,
        _ => one,
    };

    /// <summary>The row of those that the sum does not count.</summary>
    public static Value Emptied(Value sum) => sum.Rewrite(part => part is AmountValue ? Value.Zero : null);

    /// <summary>A row that holds a copy beside its number, <c>(batch, batch.TotalBytes)</c>: in each row the number is that of its own copy.</summary>
    public static bool IsOwnRow(Value value, Func<int, bool> isMeant) =>
        value is TermValue { Kind: TermKind.Tuple } row && row.Arguments.Any(column => column is ReferenceValue held && isMeant(held.Id)) &&
        row.Arguments.Any(column => column is AmountValue number && number.Terms.Any(t => isMeant(t.Copy)));

    private static bool Holds(Value value) =>
        value is ReferenceValue || (value is TermValue term && !term.IsMeasure && term.Arguments.Any(Holds));
}
