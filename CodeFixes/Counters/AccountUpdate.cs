using MemTrace.Analyzers.Symbols;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Code that adds to an account or subtracts from it.</summary>
/// <param name="Account">The account, in the form that this code uses.</param>
/// <param name="Node">The assignment or call.</param>
/// <param name="Amount">The amount, without its sign.</param>
/// <param name="Adds">False for a subtraction.</param>
internal sealed record AccountUpdate(Account Account, ExpressionSyntax Node, ExpressionSyntax Amount, bool Adds)
{
    /// <summary>The statement that is nothing but the update, or null.</summary>
    public ExpressionStatementSyntax? Statement =>
        (Node.Parent as ConditionalAccessExpressionSyntax ?? Node).Parent as ExpressionStatementSyntax;

    /// <summary>The updates in the type around a finding, in the order of the text.</summary>
    public static List<AccountUpdate> AllIn(Fault fault) =>
        [.. fault.Type.DescendantNodes().Select(node => Of(fault, node)).OfType<AccountUpdate>()];

    public SourceEdit ReplaceAmount(SourceEdit edit, string amount) =>
        edit.Replace(Amount, Amount.Parent is PrefixUnaryExpressionSyntax ? Expressions.AsOperand(amount) : amount);

    private static AccountUpdate? Of(Fault fault, SyntaxNode node) => node switch
    {
        AssignmentExpressionSyntax { OperatorToken.Text: "+=" or "-=" } update =>
            OfCounter(fault, update.Left, interlocked: null) is { } counter
                ? new(counter, update, update.Right, update.IsKind(SyntaxKind.AddAssignmentExpression))
                : null,
        InvocationExpressionSyntax call when fault.SymbolOf(call) is IMethodSymbol method =>
            method is { Name: nameof(Interlocked.Add), ContainingType.Name: nameof(Interlocked) }
                ? OfInterlocked(fault, call)
                : OfTrace(fault, call, method),
        _ => null,
    };

    private static AccountUpdate? OfInterlocked(Fault fault, InvocationExpressionSyntax call)
    {
        if (call is not { Expression: MemberAccessExpressionSyntax method, ArgumentList.Arguments: [var target, var amount] }
            || OfCounter(fault, target.Expression, method.Expression.ToString()) is not { } counter)
            return null;
        return amount.Expression is PrefixUnaryExpressionSyntax { OperatorToken.Text: "-", Operand: var negated }
            ? new(counter, call, (negated as ParenthesizedExpressionSyntax)?.Expression ?? negated, Adds: false)
            : new(counter, call, amount.Expression, Adds: true);
    }

    private static CounterAccount? OfCounter(Fault fault, ExpressionSyntax target, string? interlocked) =>
        fault.SymbolOf(target) is { } symbol && Accounts.IsCounter(fault, symbol)
            ? new(Accounts.NameOfCounter(target.ToString()), target.ToString(), interlocked)
            : null;

    private static AccountUpdate? OfTrace(Fault fault, InvocationExpressionSyntax call, IMethodSymbol method)
    {
        var contract = fault.Source.Contracts.For(method).Parameter(0);
        if (contract is { Reports: null, Releases: false }
            || call.ArgumentList.Arguments is not [var amount]
            || !NumericTypes.IsNumeric(method.Parameters[0].Type))
            return null;
        return TraceAccount.Of(fault, new TraceIdentities(fault).NameOf(call, method), NumberRelease.ReceiverOf(call), method) is { } trace
            ? new(trace, call, amount.Expression, Adds: !contract.Releases)
            : null;
    }
}
