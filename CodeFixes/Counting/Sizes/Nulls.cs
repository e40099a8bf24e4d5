using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>A size trusts the nullable annotations. This finds the code that gets around them without a warning.</summary>
internal static class Nulls
{
    /// <summary><c>null!</c>, <c>default!</c></summary>
    public static bool IsSuppressed(ExpressionSyntax code) =>
        code
            is PostfixUnaryExpressionSyntax
            {
                OperatorToken.Text: "!",
                Operand: LiteralExpressionSyntax or DefaultExpressionSyntax
            };

    /// <summary>The parts of what a change inserts that are null, or have null in place of their buffers.</summary>
    public static IEnumerable<ExpressionSyntax> HiddenIn(Fault fault, CollectionChange change) =>
        Substitution
            .WithOrigins(fault, change.Inserts ? [change.Value!] : [])
            .Where(code => IsSuppressed(code) || IsUnfilled(fault, code));

    /// <summary>The default value of a struct, or a new array of references.</summary>
    private static bool IsUnfilled(Fault fault, ExpressionSyntax code) =>
        code switch
        {
            ArrayCreationExpressionSyntax { Initializer: null } => fault.TypeOf(code)
                is IArrayTypeSymbol { ElementType.IsUnmanagedType: false },
            DefaultExpressionSyntax
            or LiteralExpressionSyntax { Token.Text: "default" }
            or BaseObjectCreationExpressionSyntax { ArgumentList.Arguments: [], Initializer: null } => fault.TypeOf(
                code
            )
                is { IsValueType: true, IsUnmanagedType: false } type
                && !BufferTypes.IsView(type),
            _ => false,
        };
}
