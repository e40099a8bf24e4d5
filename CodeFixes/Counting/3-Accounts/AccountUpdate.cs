using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Code that adds to an account or subtracts from it.</summary>
/// <param name="Account">The account, in the form that this code uses.</param>
/// <param name="Node">The assignment or call.</param>
/// <param name="Amount">The amount. It has no sign, except for a <see cref="Minus"/>.</param>
/// <param name="Adds">False for a subtraction.</param>
internal sealed record AccountUpdate(Account Account, ExpressionSyntax Node, ExpressionSyntax Amount, bool Adds)
{
    /// <summary>The factor that has the sign of a product, as in <c>-2 * text.Length</c>. <see cref="Adds"/> includes that sign.</summary>
    public PrefixUnaryExpressionSyntax? Minus { get; private init; }

    /// <summary>The amount without any sign.</summary>
    public string AmountText => Minus is null ? $"{Amount}" : $"{Amount}".Remove(Minus.SpanStart - Amount.SpanStart, 1);

    /// <summary>The statement that is nothing but the update, or null.</summary>
    public ExpressionStatementSyntax? Statement =>
        (Node.Parent as ConditionalAccessExpressionSyntax ?? Node).Parent as ExpressionStatementSyntax;

    /// <summary>The updates in the type around a finding, in the order of the text.</summary>
    public static List<AccountUpdate> AllIn(Fault fault) =>
        [
            .. fault
                .Type.DescendantNodes()
                .Select(node => Of(fault, node))
                .OfType<AccountUpdate>()
                .SelectMany(update => AtCallers(fault, update))
                .WithGaugePreludes(fault)
                .OrderBy(update => update.Node.SpanStart),
        ];

    /// <summary>Whether a use of an account only updates it. Code that tests the result of an update reads the account too.</summary>
    public static bool IsTarget(Fault fault, ExpressionSyntax use) =>
        use.Ancestors()
            .Any(outer =>
                outer.Parent is ExpressionStatementSyntax or ArrowExpressionClauseSyntax
                && Of(fault, (outer as ConditionalAccessExpressionSyntax)?.WhenNotNull ?? outer) is not null
            );

    /// <summary>Whether the code is part of an amount that any account adds or reserves.</summary>
    public static bool IsInAddedAmount(Fault fault, ExpressionSyntax code) =>
        code.Ancestors()
            .OfType<ExpressionSyntax>()
            .Any(outer =>
                Of(fault, outer) is { Adds: true }
                || AmountCall.At(fault, outer) is { Method.Releases: false }
                || (
                    fault.SymbolOf(outer) is IMethodSymbol method && fault.Source.Contracts.For(method).Reserves(method)
                )
            );

    /// <summary>The <c>item.Length</c> of <c>batch.Sum(item =&gt; item.Length)</c>, or null.</summary>
    public ExpressionSyntax? SummandIn(Fault fault) =>
        Amount
            is InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: LambdaExpressionSyntax selector }] }
        && fault.SymbolOf(Amount) is { Name: nameof(Enumerable.Sum), ContainingType.Name: nameof(Enumerable) }
            ? selector.ExpressionBody
            : null;

    public SourceEdit ReplaceAmount(SourceEdit edit, string amount) =>
        edit.Replace(
            Amount,
            Minus is not null ? "-" + Expressions.AsOperand(amount)
                : Amount.Parent is PrefixUnaryExpressionSyntax ? Expressions.AsOperand(amount)
                : amount
        );

    /// <summary>A private helper that only adds or subtracts its parameter stands for that update at each of its calls.</summary>
    private static IEnumerable<AccountUpdate> AtCallers(Fault fault, AccountUpdate update)
    {
        var isWholeBody =
            update.Node.Parent is ArrowExpressionClauseSyntax
            || update.Statement?.Parent is BlockSyntax { Statements.Count: 1, Parent: MethodDeclarationSyntax };
        if (
            !isWholeBody
            || fault.SymbolOf(update.Amount)
                is not IParameterSymbol
                {
                    ContainingSymbol: IMethodSymbol
                    {
                        DeclaredAccessibility: Accessibility.Private,
                        Parameters: [_]
                    } helper
                }
        )
            return [update];
        return from call in Expressions
                .UsesOf(fault, helper)
                .Select(use => use.Parent)
                .OfType<InvocationExpressionSyntax>()
            where Of(fault, call) is null
            from amount in call.ArgumentList.Arguments
            select Signed(update.Account, call, amount.Expression, update.Adds);
    }

    private static AccountUpdate Signed(Account account, ExpressionSyntax node, ExpressionSyntax amount, bool adds) =>
        amount is PrefixUnaryExpressionSyntax { OperatorToken.Text: "-", Operand: var negated }
            ? new(account, node, (negated as ParenthesizedExpressionSyntax)?.Expression ?? negated, !adds)
        : NegatedFactor(amount) is { } minus ? new(account, node, amount, !adds) { Minus = minus }
        : new(account, node, amount, adds);

    private static PrefixUnaryExpressionSyntax? NegatedFactor(ExpressionSyntax product) =>
        product switch
        {
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "-" } minus => minus,
            BinaryExpressionSyntax { OperatorToken.Text: "*" } factors => NegatedFactor(factors.Left)
                ?? NegatedFactor(factors.Right),
            _ => null,
        };

    private static AccountUpdate? Of(Fault fault, SyntaxNode node) =>
        node switch
        {
            AssignmentExpressionSyntax { OperatorToken.Text: "+=" or "-=" } update => OfCounter(
                fault,
                update.Left,
                interlocked: null
            )
                is { } counter
                ? new(counter, update, update.Right, update.IsKind(SyntaxKind.AddAssignmentExpression))
                : null,
            InvocationExpressionSyntax call when fault.SymbolOf(call) is IMethodSymbol method => method
                is { Name: nameof(Interlocked.Add), ContainingType.Name: nameof(Interlocked) }
                ? OfInterlocked(fault, call)
                : OfTrace(fault, call),
            _ => null,
        };

    private static AccountUpdate? OfInterlocked(Fault fault, InvocationExpressionSyntax call)
    {
        if (
            call
                is not {
                    Expression: MemberAccessExpressionSyntax method,
                    ArgumentList.Arguments: [var target, var amount]
                }
            || OfCounter(fault, target.Expression, method.Expression.ToString()) is not { } counter
        )
            return null;
        return Signed(counter, call, amount.Expression, adds: true);
    }

    private static CounterAccount? OfCounter(Fault fault, ExpressionSyntax target, string? interlocked) =>
        fault.SymbolOf(target) is { } symbol && Accounts.IsCounter(fault, symbol)
            ? new(Accounts.NameOfCounter(target.ToString()), target.ToString(), interlocked)
            : null;

    private static AccountUpdate? OfTrace(Fault fault, InvocationExpressionSyntax code) =>
        AmountCall.At(fault, code) is { Method: { Adds: true } or { Releases: true } } call
        && BudgetAccounts.Of(fault, call) is { } account
            ? new(account, code, call.Amount, call.Method.Adds)
            : null;
}
