using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// A span of a copy's entries that a loop cuts shorter from the front: <c>while (!rest.IsEmpty) { total += rest[0].Size; rest = rest[1..]; }</c>. It is an iteration over what is cut off
/// in each round, an entry or a page of them; the variable holds all from the iteration's index on.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>What the variable holds where it is read: the condition of such a loop goes on to the next round.</summary>
    private Value AsRest(Variable variable, Value held, IOperation read)
    {
        if (held is not (ReferenceValue or TermValue { Kind: TermKind.Slice }) || read.Type is not (IArrayTypeSymbol or { Name: "Span" or "ReadOnlySpan" or "Memory" or "ReadOnlyMemory" or "ArraySegment" }) ||
            Loops.Around(read.Syntax) is not { } loop || Loops.ConditionOf(loop)?.Contains(read.Syntax) != true)
        {
            return held;
        }

        var id = Ids.Of(Frame, loop, variable, "rest");
        if (held is TermValue { Data: SliceKind.Part or SliceKind.Shared, Arguments: [_, TermValue { Kind: TermKind.NextIndex } next] } && id.Equals(next.Data) && S.Object(id) is IterationObject going)
            S.Put(going with { Width = null });
        else if (loop is not DoStatementSyntax && AsEntries(held) is var all && IsWhole(all) && EntriesIn(all) is not null && IsCutShorter(loop, read.Syntax.ToString()))
            Begin(id, all, isPart: false);
        else
            return held;
        var source = ((IterationObject)S.Object(id)!).Source;
        Value rest = MoveNext(id, read).Equals(Value.True) ? new TermValue(TermKind.Slice, SliceKind.Part, source, new TermValue(TermKind.Index, id)) : MakeContainer(read.Syntax, [], part: "nothing left");
        if (SizeOfRest(rest) is { } size)
            S.Learn(size, Fact.Nothing with { Minimum = 1 });
        S.Set(variable, rest);
        return rest;
    }

    /// <summary>All that the loop writes to the variable is a part of itself up to the end, or what a pattern has named so.</summary>
    private static bool IsCutShorter(SyntaxNode loop, string name) =>
        Writes.In(loop, name).ToArray() is { Length: > 0 } writes && writes.All(write => write.Value switch
        {
            ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: RangeExpressionSyntax { RightOperand: null } }] } tail => tail.Expression.Text == name,
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Slice" } tail, ArgumentList.Arguments.Count: 1 } => tail.Expression.Text == name,
            IdentifierNameSyntax tail => loop.DescendantNodes().OfType<SlicePatternSyntax>().Any(slice => slice.GetLastToken().ValueText == tail.Identifier.ValueText),
            _ => false,
        });

    /// <summary>The iteration at whose index the value begins.</summary>
    private IterationObject? RestOf(Value value) =>
        value is TermValue { Kind: TermKind.Slice, Data: SliceKind.Part, Arguments: [_, TermValue { Kind: TermKind.Index, Data: int id }] } && S.Object(id) is IterationObject { Base: null, Current: not null } rest ? rest : null;

    private TermValue? SizeOfRest(Value value) => RestOf(value) is null ? null : new TermValue(TermKind.Size, 0, value);

    /// <summary>The first so many are this round's; to take some, and to cut off another number of them, passes some over or comes to some again.</summary>
    private Value FrontOf(IterationObject rest, Value width)
    {
        S.Put(rest with { Width = rest.Width ?? width, IsPart = rest.IsPart || (rest.Width?.Equals(width) == false && !IsSizeOf(width, rest.Current!)) });
        return rest.Current!;
    }

    /// <summary>The front of the rest, or what is behind that; null of any other slice.</summary>
    private Value? SliceOfRest(Value source, Value from, Value? to)
    {
        if (RestOf(source) is not { } rest || from.Equals(Value.Zero) == (to is null))
            return null;
        var front = FrontOf(rest, to ?? from);
        return to is null ? new TermValue(TermKind.Slice, SliceKind.Part, rest.Source, new TermValue(TermKind.NextIndex, rest.Id)) : front;
    }
}
