using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Where a class registers a counter's gauge before an addition, each new addition must do so too. It may be the first to run.</summary>
internal static class GaugePreludes
{
    /// <summary>Gives the account of each update its <see cref="Account.Prelude"/>.</summary>
    public static IEnumerable<AccountUpdate> WithGaugePreludes(this IEnumerable<AccountUpdate> updates, Fault fault) =>
        from same in updates.GroupBy(update => update.Account.Name)
        let prelude = same.Where(update => update.Adds)
            .Select(addition => RegistrationBefore(addition, fault))
            .FirstOrDefault(call => call is not null)
        from update in same
        select prelude is null ? update : update with { Account = update.Account with { Prelude = prelude } };

    private static string? RegistrationBefore(AccountUpdate addition, Fault fault) =>
        addition.Statement?.GetFirstToken().GetPreviousToken().Parent
            is ExpressionStatementSyntax
            {
                Expression: InvocationExpressionSyntax
                {
                    Expression: IdentifierNameSyntax,
                    ArgumentList.Arguments: []
                } call
            }
        && fault.SymbolOf(call) is { DeclaringSyntaxReferences: [var helper] }
        && OnlyRegistersOnce(helper.GetSyntax(fault.CancellationToken), fault.Source.Model)
            ? $"{call};"
            : null;

    /// <summary>Its body is one test around a call of <c>Gauge</c>, so a further call changes nothing else.</summary>
    public static bool OnlyRegistersOnce(SyntaxNode helper, SemanticModel model) =>
        helper.SyntaxTree == model.SyntaxTree
        && helper is MethodDeclarationSyntax { Body.Statements: [IfStatementSyntax { Else: null } once] }
        && once.DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Select(call => model.GetSymbolInfo(call).Symbol)
            .OfType<IMethodSymbol>()
            .Any(TraceMembers.IsGauge);
}
