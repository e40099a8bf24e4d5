using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>The distance between two positions in a buffer, as a sum in which equal terms cancel.</summary>
/// <param name="buffer">The expression for the buffer, if it is known.</param>
internal sealed class SliceLength(IOperation? buffer)
{
    /// <summary>Locals that each use the one before twice would double the terms at each step.</summary>
    private const int MaxDepth = 8;

    /// <summary>A missing start or end is that of the buffer.</summary>
    public Extent Between(IOperation? start, IOperation? end)
    {
        var sum = TermsOf(end, 1).Concat(start is null ? [] : TermsOf(start, -1)).ToList();
        var constant = sum.Sum(term => term.Factor * ConstantOf(term.Number));
        var open = sum.Where(term => ConstantOf(term.Number) is null)
            .GroupBy(
                term => TextOf(term.Number),
                (text, same) =>
                    (
                        Text: text,
                        same.First().Number,
                        Factor: same.Sum(term => term.Factor),
                        Reads: same.Select(term => term.Number)
                    )
            )
            .ToLookup(term => Math.Sign(term.Factor));

        // 'var start = at; at += size; data[start..at]' only looks empty, because one text has two values.
        var looksEmpty = !open[1].Any() && (constant < 0 || (constant == 0 && open[0].Any() && !open[-1].Any()));
        if (constant > Constants.MaxSmallLength || looksEmpty)
            return Extent.Whole;
        if (open[1].All(term => term.Factor == 1 && HasSmallMaximum(term.Number)))
            return open[0].Any(cancelled => MayDiffer(cancelled.Reads)) ? Extent.Limited : Extent.Small;

        // In 'data[Math.Max(0, data.Length - 8)..]', the start is a function of the end.
        var inStart = open[-1].SelectMany(term => term.Number.Descendants()).Select(TextOf);
        return open[1].All(term => inStart.Contains(term.Text) || MayBeLimited(term.Number))
            ? Extent.Limited
            : Extent.Whole;
    }

    /// <summary>Whether expressions with the same text may have different values.</summary>
    private static bool MayDiffer(IEnumerable<IOperation?> same)
    {
        var reads = same.OfType<IOperation>().Distinct().ToList();
        var areApart = reads.Select(read => StatementOrder.StatementOf(read.Syntax)).Distinct().Count() > 1;
        return reads is [var first, _, ..]
            && first.DescendantsAndSelf().Any(part => part is IInvocationOperation || (areApart && MayChange(part)));
    }

    private static bool MayChange(IOperation part) =>
        part is IMemberReferenceOperation
        || (part.Syntax is IdentifierNameSyntax variable && UsesOf(variable).Any(Assignments.MayBeWritten));

    private static List<IdentifierNameSyntax> UsesOf(IdentifierNameSyntax variable) =>
        [.. Locals.NamesIn(StatementOrder.FunctionOf(variable) ?? variable, variable.Identifier.ValueText)];

    /// <summary>Null stands for the length of the buffer. A local that is set once stands for its value.</summary>
    private static IEnumerable<(IOperation? Number, double Factor)> TermsOf(
        IOperation? number,
        double factor,
        int depth = 0
    )
    {
        (IOperation? Number, double Factor)[] parts = number switch
        {
            _ when depth > MaxDepth || ConstantOf(number) is not null => [],
            IConversionOperation conversion => [(conversion.Operand, 1)],
            ILocalReferenceOperation { Syntax: IdentifierNameSyntax name }
                when !MayBeLimited(number) && Locals.ValueOf(name) is { } value =>
            [
                (number.SemanticModel!.GetOperation(value.Bare), 1),
            ],
            IUnaryOperation { OperatorKind: UnaryOperatorKind.Hat } fromEnd => [(null, 1), (fromEnd.Operand, -1)],
            IBinaryOperation { LeftOperand: var left, RightOperand: var right } binary => binary.OperatorKind switch
            {
                BinaryOperatorKind.Add => [(left, 1), (right, 1)],
                BinaryOperatorKind.Subtract => [(left, 1), (right, -1)],
                BinaryOperatorKind.Multiply when ConstantOf(left) is { } times => [(right, times)],
                BinaryOperatorKind.Multiply when ConstantOf(right) is { } times => [(left, times)],
                _ => [],
            },
            _ => [],
        };
        return parts is []
            ? [(number, factor)]
            : parts.SelectMany(part => TermsOf(part.Number, factor * part.Factor, depth + 1));
    }

    /// <summary>A mask, a remainder or a choice with a small constant may bound a number. So may a test of its variable.</summary>
    private static bool MayBeLimited(IOperation? number) =>
        number is { Syntax: IdentifierNameSyntax variable, SemanticModel: { } model }
            ? IsLimitedByTest(variable, model)
            : number
                .DescendantsAndSelf()
                .Where(part =>
                    part
                        is IConditionalOperation
                            or ISwitchExpressionOperation
                            or IBinaryOperation { OperatorKind: BinaryOperatorKind.And or BinaryOperatorKind.Remainder }
                )
                .SelectMany(limit => limit.Descendants())
                .Any(part => IsSmallLimit(ConstantOf(part)));

    /// <summary>A large value does not get here, as after <c>if (n > 16) return;</c>, or the statement with the test sets the variable.</summary>
    private static bool IsLimitedByTest(IdentifierNameSyntax variable, SemanticModel model)
    {
        var uses = UsesOf(variable);
        var tests = uses.Select(use => use.Parent!)
            .Where(test => IfLarge(test) is not null)
            .Select(StatementOrder.StatementOf)
            .ToList();
        return tests is not []
            && (
                new Branches(IfLarge).Skip(variable)
                || uses.Where(Assignments.MayBeWritten).Any(write => tests.Exists(test => test.Contains(write)))
            );

        bool? IfLarge(SyntaxNode test) =>
            test switch
            {
                BinaryExpressionSyntax binary when uses.Contains(binary.Left) => Compare(
                    binary.OperatorToken,
                    binary.Right
                ),
                IsPatternExpressionSyntax match when uses.Contains(match.Expression) => IfLarge(match.Pattern),
                BinaryPatternSyntax { OperatorToken.Text: "or" } either => IfLarge(either.Left) | IfLarge(either.Right),
                BinaryPatternSyntax both => IfLarge(both.Left) & IfLarge(both.Right),
                RelationalPatternSyntax relation => Compare(relation.OperatorToken, relation.Expression),
                _ => null,
            };

        bool? Compare(SyntaxToken relation, ExpressionSyntax limit) =>
            relation.Text is "<" or "<=" or ">" or ">=" && IsSmallLimit(model.GetConstantValue(limit).Value)
                ? relation.Text[0] == '>'
                : null;
    }

    /// <summary>Zero and one only tell an empty buffer from the others.</summary>
    private static bool IsSmallLimit(object? constant) => constant is > 1 and <= Constants.MaxSmallLength;

    private bool HasSmallMaximum(IOperation? number) =>
        number is IInvocationOperation { TargetMethod: { Name: "Min" or "Clamp" } method } call
        && method.IsLibrary()
        && call.Arguments.Any(bound => bound.Parameter!.Name != "min" && Between(null, bound.Value) == Extent.Small);

    private static int? ConstantOf(IOperation? number) => number?.ConstantValue.Value as int?;

    private string TextOf(IOperation? number) =>
        number is null ? TextOf(buffer?.Syntax) + ".Length" : TextOf(number.Syntax);

    private static string TextOf(SyntaxNode? code) =>
        string.Concat(code?.DescendantTokens().Select(token => token.Text) ?? []);
}
