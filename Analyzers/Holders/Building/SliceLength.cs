using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Term = (Microsoft.CodeAnalysis.IOperation? Number, double Factor);

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>The distance between two positions in a buffer, as a sum in which equal terms cancel.</summary>
/// <param name="function">The function that selects them.</param>
/// <param name="buffer">The expression for the buffer, if it is known.</param>
internal sealed class SliceLength(FlowFunction function, IOperation? buffer)
{
    /// <summary>Locals that each use the one before twice would double the terms at each step.</summary>
    private const int MaxDepth = 8;

    /// <summary>Each minimum in a sum doubles the sums to try.</summary>
    private const int MaxMinima = 3;

    private ExpressionReader Code => function.Code;

    /// <summary>A missing start or end is that of the buffer.</summary>
    public Extent Between(IOperation? start, IOperation? end) =>
        ExtentOf([.. TermsOf(end, 1), .. start is null ? [] : TermsOf(start, -1)], depth: 0);

    /// <summary><c>Math.Min(limit, start + 32) - start</c> is as small as the smallest of its bounds makes it.</summary>
    private Extent ExtentOf(List<Term> sum, int depth)
    {
        var minimum =
            depth < MaxMinima ? sum.FindIndex(term => term.Factor > 0 && UpperBoundsOf(term.Number).Any()) : -1;
        var bounded =
            from bound in minimum < 0 ? [] : UpperBoundsOf(sum[minimum].Number)
            select ExtentOf(
                [.. sum.Where((_, index) => index != minimum), .. TermsOf(bound, sum[minimum].Factor)],
                depth + 1
            );
        return bounded.Append(ExtentOf(sum)).Max();
    }

    private Extent ExtentOf(List<Term> sum)
    {
        var constant = sum.Sum(term => term.Factor * ConstantOf(term.Number));
        var bySign = sum.Where(term => ConstantOf(term.Number) is null)
            .GroupBy(term => sum.FindIndex(first => AreAlike(first.Number, term.Number)))
            .ToLookup(same => Math.Sign(same.Sum(term => term.Factor)));
        var (added, cancelled, subtracted) = (bySign[1], bySign[0], bySign[-1]);

        // 'var start = at; at += size; data[start..at]' only looks empty, because one variable has two values.
        var looksEmpty = !added.Any() && (constant < 0 || (constant == 0 && cancelled.Any() && !subtracted.Any()));
        if (constant > Constants.MaxSmallLength || looksEmpty)
            return Extent.Whole;
        if (!added.Any())
            return cancelled.Any(MayDiffer) ? Extent.Limited : Extent.Small;

        // In 'data[Math.Max(0, data.Length - 8)..]', the start is a function of the end and of a small constant.
        var inStart = subtracted
            .Select(same => same.First().Number.Descendants())
            .Where(parts => parts.Any(part => IsSmallLimit(ConstantOf(part))))
            .SelectMany(parts => parts);
        return added.All(same =>
            inStart.Any(part => AreAlike(part, same.First().Number))
            || MayBeLimited(same.First().Number)
            || IsSizeOfType(same.First().Number)
        )
            ? Extent.Limited
            : Extent.Whole;
    }

    /// <summary>Whether expressions that are alike may have different values.</summary>
    private bool MayDiffer(IEnumerable<Term> same)
    {
        var reads = same.Select(term => term.Number).OfType<IOperation>().Distinct().ToList();
        var areApart = reads.Select(read => Statements.Around(read.Syntax)).Distinct().Count() > 1;
        return reads is [var first, _, ..]
            && first.DescendantsAndSelf().Any(part => part is IInvocationOperation || (areApart && MayChange(part)));
    }

    private bool MayChange(IOperation part) => part is IMemberReferenceOperation || Code.Definitions.MayChange(part);

    /// <summary>Null stands for the length of the buffer. A local that is set once stands for its value.</summary>
    private IEnumerable<Term> TermsOf(IOperation? number, double factor, int depth = 0)
    {
        Term[] parts = number switch
        {
            _ when depth > MaxDepth || ConstantOf(number) is not null => [],
            IConversionOperation conversion => [(conversion.Operand, 1)],
            _ when Code.Definitions.ValueOf(number) is { } value && !MayBeLimited(number) => [(value, 1)],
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
    private bool MayBeLimited(IOperation? number) =>
        number is not (null or IInvocationOperation) && ExpressionReader.SymbolOf(number) is not null
            ? IsLimitedByTest(number)
            : number
                .DescendantsAndSelf()
                .Where(part =>
                    part
                        is IConditionalOperation
                            or ISwitchExpressionOperation
                            or IBinaryOperation { OperatorKind: BinaryOperatorKind.And or BinaryOperatorKind.Remainder }
                )
                .Where(limit => !IsMaximum(limit))
                .SelectMany(limit => limit.Descendants())
                .Any(part => IsSmallLimit(ConstantOf(part)));

    /// <summary><c>length > 16 ? length : 16</c> passes a large value on.</summary>
    private bool IsMaximum(IOperation choice)
    {
        return choice is IConditionalOperation { Condition: var test, WhenTrue: var first, WhenFalse: { } second }
            && (ValueIfLarge(test, first) == true || ValueIfLarge(test, second) == false);

        bool? ValueIfLarge(IOperation test, IOperation number) =>
            new Comparisons(other => Code.AreAlike(other, number), IsSmallLimit).ValueOf(test);
    }

    /// <summary>A large value does not get here, as after <c>if (n > 16) return;</c>, <c>if (n > 16) n = 16;</c> or <c>while (n &lt; 16) n++;</c>.</summary>
    private bool IsLimitedByTest(IOperation number)
    {
        var large = new Comparisons(other => Code.AreAlike(other, number), IsSmallLimit);
        var writes = Definitions.VariableOf(number) is { } variable ? Code.Definitions.ChangesOf(variable) : [];
        var tests = Code.Definitions.Tests.Where(test => large.ValueOf(test) is not null);
        return tests.Any(test => function.Control.IsBefore(test.Syntax, number.Syntax) && Limits(test));

        bool Limits(IOperation test)
        {
            var laterWrites = writes.Where(write => function.Control.IsBefore(test.Syntax, write)).ToList();
            var largeValueLeavesOrIsReplaced =
                function.PathSearchFor(laterWrites, large.ValueOf).Between(null, number.Syntax) is null;
            var changesOnlyWhileSmall = laterWrites.Exists(write => function.Skips(write, large.ValueOf));
            return largeValueLeavesOrIsReplaced || changesOnlyWhileSmall;
        }
    }

    /// <summary>Zero and one only tell an empty buffer from the others.</summary>
    private static bool IsSmallLimit(object? constant) => constant is > 1 and <= Constants.MaxSmallLength;

    private static bool IsSizeOfType(IOperation? number) =>
        number is ISizeOfOperation || (number is IInvocationOperation call && call.TargetMethod.HasTag(ModelTag.Sizes));

    private static IEnumerable<IOperation> UpperBoundsOf(IOperation? number) =>
        number is IInvocationOperation { TargetMethod: var method } call
        && method.IsLibrary()
        && method.HasTag(ModelTag.Bounds)
            ? call
                .Arguments.Where(bound => bound.Parameter!.Name is not ("min" or "value"))
                .Select(bound => bound.Value)
            : [];

    private static int? ConstantOf(IOperation? number) => number?.ConstantValue.Value as int?;

    private bool AreAlike(IOperation? one, IOperation? other) =>
        one is null || other is null ? IsLengthOfBuffer(one ?? other) : Code.AreAlike(one, other);

    private bool IsLengthOfBuffer(IOperation? number) =>
        number is null
        || (
            number
                is IPropertyReferenceOperation
                {
                    Property.Name: WellKnownMemberNames.LengthPropertyName,
                    Instance: { } measured
                }
            && buffer is not null
            && Code.AreAlike(measured, buffer)
        );
}
