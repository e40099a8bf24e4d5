using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>Tells the strings that only people read. Any other string may be a key, which a verdict can depend on.</summary>
internal static class MessageTexts
{
    /// <summary>Whether a token is text for an exception, or for the message of a library's logger or assertion.</summary>
    public static bool Include(SyntaxToken token, SemanticModel model, CancellationToken cancellation) =>
        token.Kind() is SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken
        && token.Parent!.Ancestors().FirstOrDefault(node => !IsPartOfText(node)) is ArgumentSyntax argument
        && model.GetOperation(argument, cancellation) is IArgumentOperation { Parameter: { } parameter }
        && (IsOfException(parameter) || IsMessageOfLibrary(parameter));

    private static bool IsPartOfText(SyntaxNode node) =>
        node is InterpolatedStringExpressionSyntax || node.IsKind(SyntaxKind.AddExpression);

    private static bool IsOfException(IParameterSymbol parameter) =>
        parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor }
        && parameter.ContainingType.SelfAndBases().Any(type => type.Name == nameof(Exception) && IsSystem(type));

    private static bool IsMessageOfLibrary(IParameterSymbol parameter) =>
        parameter
            is {
                Name: "message" or "messageTemplate" or "format",
                ContainingSymbol: IMethodSymbol { ReturnsVoid: true } method
            }
        && !method.IsInSource();
}
