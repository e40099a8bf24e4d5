using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary><c>Add(urgent ? 0 : copy.Length)</c>, <c>size = 0; if (large) size = copy.Length; Add(size);</c>: a count can run without a size.</summary>
internal static class AmountChoices
{
    /// <summary>The alternatives of an amount that are no constants. The count itself, if its amount has no alternatives.</summary>
    public static IEnumerable<SyntaxNode> MeasuringCodeOf(Count count)
    {
        var choice =
            !count.IsEnd && count.Terms is [{ Step: { Fact: SizeFact, Node: var amount } }, ..]
                ? Graphs.Closure([amount], OnlyOperandOf).Find(IsChoice)
                : null;
        return
            choice?.In.FindAll(edge => !IsConstant(edge.From)) is [_, ..] measuring
            && measuring.TrueForAll(edge => edge.Function == count.Function)
            ? measuring.Select(edge => edge.Syntax)
            : [count.Syntax];
    }

    /// <summary>A constant other than zero may be the size of a page, or a least charge.</summary>
    public static bool HasConstantCharge(Count count) =>
        count
            .Function.Code.InputsOf(count.Syntax, input =>
                input.Syntax != count.Syntax && input.Type is not null && !IsNumber(input)
            )
            .Exists(input =>
                IsNumber(input) && input.ConstantValue is { HasValue: true, Value: not (0 or 0L or 0U or 0UL) }
            );

    private static bool IsNumber(IOperation value) => value.Type is { } type && NumericTypes.IsNumeric(type);

    private static IEnumerable<Node> OnlyOperandOf(Node number) =>
        number.In is [{ From: { Shape.Kind: ShapeKind.Number } operand }] ? [operand] : [];

    /// <summary>A constant has no node, so it shows as an alternative without an edge, or as a variable without an origin.</summary>
    private static bool IsChoice(Node number) =>
        number.Variable is null
            ? number is { Sink: null, Syntax: ConditionalExpressionSyntax or SwitchExpressionSyntax }
            : number.In.Exists(edge => IsConstant(edge.From));

    private static bool IsConstant(Node number) => number is { Variable: not null, In: [] };
}
