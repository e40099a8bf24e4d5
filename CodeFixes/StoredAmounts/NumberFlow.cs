using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.CodeFixes.StoredAmounts;

/// <summary>Where the numbers of some files go, in any order of their statements.</summary>
/// <remarks>
/// A number goes into an expression that computes another from it, or into a <see cref="NumberSlots">slot</see> and from there to each read.
/// Any other use ends its flow, and so does an update of a trace or a counter.
/// </remarks>
internal sealed class NumberFlow
{
    private readonly Dictionary<SyntaxNode, Number> _numbers = [];
    private readonly ILookup<ISymbol?, Number> _reads;
    private readonly ILookup<Number, Number> _inputs;

    public NumberFlow(IEnumerable<AnalyzedDocument> files, CancellationToken cancellationToken)
    {
        foreach (var file in files)
        {
            var slots = new NumberSlots(file.Model, cancellationToken);
            foreach (var code in file.Root.DescendantNodes().Where(slots.IsNumber))
            {
                var use = UseOf(code, file, cancellationToken);
                var slot = use is NumberUse.Addition or NumberUse.Subtraction ? null : slots.WrittenBy(code);
                _numbers[code] = new(code, file, slots.ReadBy(code), slot, slot is null ? use : NumberUse.PassedOn);
            }
        }

        _reads = All.Where(number => number.ReadFrom is not null)
            .ToLookup(number => number.ReadFrom, SymbolEqualityComparer.Default);
        _inputs = (from number in All from next in Outputs(number) select (number, next)).ToLookup(
            step => step.next,
            step => step.number
        );
    }

    public IEnumerable<Number> All => _numbers.Values;

    public IEnumerable<Number> Inputs(Number number) => _inputs[number];

    public IEnumerable<Number> Outputs(Number number) =>
        number.StoredIn is { } slot ? _reads[slot]
        : number.Use == NumberUse.PassedOn && _numbers.TryGetValue(WholeOf(number.Code)!, out var whole) ? [whole]
        : [];

    /// <summary>The numbers, and all that get their values.</summary>
    public List<Number> From(IEnumerable<Number> first) => Graphs.Closure(first, Outputs);

    /// <summary>The numbers, and all that they are computed from.</summary>
    public List<Number> To(IEnumerable<Number> last) => Graphs.Closure(last, Inputs);

    /// <summary>Whether a method gets the slot itself, as <c>Interlocked.Exchange</c> does. What it returns of it is not followed.</summary>
    public bool IsPassedByReference(ISymbol slot) =>
        All.Any(number =>
            number.Code.Parent is ArgumentSyntax { RefKindKeyword.Text: "ref" or "in" }
            && SymbolFacts.Same(number.StoredIn, slot)
        );

    /// <summary>Whether the number only passes on or adds up its operands.</summary>
    public static bool IsComposite(SyntaxNode code) =>
        code
            is ParenthesizedExpressionSyntax
                or CastExpressionSyntax
                or CheckedExpressionSyntax
                or AwaitExpressionSyntax
                or ConditionalExpressionSyntax
        || code.IsKind(SyntaxKind.AddExpression);

    /// <summary>The expression that computes a number from this part, or null.</summary>
    private static SyntaxNode? WholeOf(SyntaxNode part) =>
        part.Parent switch
        {
            ConditionalExpressionSyntax choice when choice.Condition == part => null,
            BinaryExpressionSyntax or PrefixUnaryExpressionSyntax => part.Parent,
            { } whole when IsComposite(whole) => whole,
            ArgumentSyntax
            {
                Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax method } call
            } when method.Expression.GetLastToken().ValueText == nameof(Math) => call,

            // _waiting.Sum(work => work.Bytes)
            LambdaExpressionSyntax { Parent.Parent.Parent: InvocationExpressionSyntax call }
                when call.Expression.GetLastToken().ValueText == nameof(Enumerable.Sum) => call,
            _ => null,
        };

    private static NumberUse UseOf(SyntaxNode code, AnalyzedDocument file, CancellationToken cancellationToken)
    {
        if (
            NumberUpdate.With(code) is { } update
            && file.Model.GetSymbolInfo(update.Target, cancellationToken).Symbol is { } target
            && file.Contracts.For(target).Counts
        )
            return update.Adds ? NumberUse.Addition : NumberUse.Subtraction;

        if (
            code.Parent is ArgumentSyntax
            && file.Model.GetOperation(code.Parent, cancellationToken)
                is IArgumentOperation { Parameter: { ContainingSymbol: IMethodSymbol callee } parameter }
        )
        {
            var contract = file.Refunds.ContractOf(parameter);
            if (contract.Releases || contract.Reports is not null)
                return contract.Releases ? NumberUse.Subtraction : NumberUse.Addition;
            if (callee.ContainingNamespace.ToDisplayString().StartsWith("System.Diagnostics", StringComparison.Ordinal))
                return NumberUse.Inspected;
        }

        if (code is not ExpressionSyntax value)
            return NumberUse.Unknown;
        if (
            value.Parent is InterpolationSyntax
            || file.Model.GetTypeInfo(value, cancellationToken).ConvertedType?.SpecialType == SpecialType.System_Object
        )
            return NumberUse.Inspected;
        return value.Parent switch
        {
            ExpressionStatementSyntax => NumberUse.Ignored,
            AssignmentExpressionSyntax assignment
                when file.Model.GetSymbolInfo(assignment.Left, cancellationToken).Symbol is IDiscardSymbol =>
                NumberUse.Ignored,
            BinaryExpressionSyntax { OperatorToken.Text: "==" or "!=" or "<" or "<=" or ">" or ">=" } test => IsZero(
                test.Left
            ) || IsZero(test.Right)
                ? NumberUse.Ignored
                : NumberUse.Inspected,
            _ => WholeOf(value) is null ? NumberUse.Unknown : NumberUse.PassedOn,
        };
    }

    public static bool IsZero(SyntaxNode code) => code is LiteralExpressionSyntax { Token.Value: 0 or 0L };
}

/// <summary>An expression that has a number as its value, or the name of a variable that gets one without an expression.</summary>
/// <param name="Code">The expression or the declaration.</param>
/// <param name="File">Its file.</param>
/// <param name="ReadFrom">The slot that it reads, or null.</param>
/// <param name="StoredIn">The slot that gets it, or null.</param>
/// <param name="Use">What the code around it does with it.</param>
internal sealed record Number(
    SyntaxNode Code,
    AnalyzedDocument File,
    ISymbol? ReadFrom,
    ISymbol? StoredIn,
    NumberUse Use
)
{
    /// <summary>The call that has it as an argument. Null if there is none, or if that changes a counter.</summary>
    public InvocationExpressionSyntax? Call =>
        Code.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call }
        && NumberUpdate.Of(call) is null
            ? call
            : null;
}

internal enum NumberUse
{
    /// <summary>It goes into a slot, or into a larger expression.</summary>
    PassedOn,

    /// <summary>It is added to a trace or a counter.</summary>
    Addition,

    Subtraction,

    /// <summary>It is dropped, or only tested for zero.</summary>
    Ignored,

    /// <summary>It is compared with a limit, turned into text, or recorded as a metric.</summary>
    Inspected,

    /// <summary>It goes to code that may subtract it.</summary>
    Unknown,
}
