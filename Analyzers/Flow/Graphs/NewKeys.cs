using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Keys under which nothing stands yet, told by the syntax: <c>Guid.NewGuid()</c>, or a number from a field that only goes up, <c>_sessions[++_lastId] = …</c>.</summary>
/// <param name="type">The type whose code makes the keys.</param>
internal readonly struct NewKeys(INamedTypeSymbol? type)
{
    /// <param name="store">What puts something under a key: an assignment to an element, or a call.</param>
    public bool IsUsedBy(SyntaxNode store) => store switch
    {
        AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: var key }] } } => IsNew(key),
        InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: var key }, _] } => IsNew(key),
        _ => false,
    };

    private bool IsNew(ExpressionSyntax key) => IsMadeNew(key) || key switch
    {
        IdentifierNameSyntax name when Locals.ValueOf(name) is { } first && RoundOf(first) == RoundOf(name) => IsMadeNew(first),
        IdentifierNameSyntax or MemberAccessExpressionSyntax => MemberNames.WrittenIn(key) is { } counter && IsRaisedBeside(key, counter) && OnlyGoesUp(counter),
        _ => false,
    };

    private bool IsMadeNew(ExpressionSyntax key) => key switch
    {
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "NewGuid" or "CreateVersion7" } } => true,
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ToString", Expression: var shown } } => IsMadeNew(shown),
        _ => RaisedBy(key) is { } counter && OnlyGoesUp(counter),
    };

    /// <summary><c>_pages[_next] = page; _next++;</c>, or the other way round.</summary>
    private static bool IsRaisedBeside(SyntaxNode key, string counter) =>
        key.FirstAncestorOrSelf<StatementSyntax>()?.Parent is BlockSyntax block &&
        block.Parts.Any(statement => (statement switch
        {
            ExpressionStatementSyntax step => step.Expression,
            ReturnStatementSyntax end => end.Expression?.Meant,
            _ => null,
        }) is { } raised && RaisedBy(raised) == counter);

    private static SyntaxNode? RoundOf(SyntaxNode node) => node.FirstAncestorOrSelf<SyntaxNode>(outer =>
        outer is MemberDeclarationSyntax or AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or CommonForEachStatementSyntax or ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax);

    /// <summary>The variable that the expression adds one to.</summary>
    private static string? RaisedBy(ExpressionSyntax expression) => expression switch
    {
        { Increment: { By: > 0 } step } => MemberNames.WrittenIn(step.Target),
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Increment" }, ArgumentList.Arguments: [{ Expression: var counter }] } => MemberNames.WrittenIn(counter),
        _ => null,
    };

    /// <summary>A field that is set, at most, while its object is made, and raised from there.</summary>
    private bool OnlyGoesUp(string counter) =>
        type?.GetMembers(counter) is [{ Field: not null }] &&
        Writes.Of(type, counter, CancellationToken.None).Select(write => write.Node).All(write => write is VariableDeclaratorSyntax or PropertyDeclarationSyntax || write.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is not null || RaisedBy(write as ExpressionSyntax ?? write.FirstAncestorOrSelf<InvocationExpressionSyntax>()!) == counter);
}
