using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What an object asks itself, <c>public bool IsOpen => _page != null;</c>, <c>public Batch? Current => _page;</c>: its own code knows what the answer says, whoever else may ask.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The member does nothing but look at an owned field, or at the flag of one.</summary>
    private bool IsOwnQuestion(IMethodSymbol method, Value? receiver)
    {
        if (!Value.This.Equals(receiver) || method is not { ReturnsVoid: false, IsStatic: false, IsAbstract: false, IsVirtual: false, IsOverride: false, DeclaringSyntaxReferences: [var declaration] } ||
            Contracts.For(method) != MemberContract.None || declaration.GetSyntax(Context.CancellationToken).Result is not { } answer || !answer.DescendantNodesAndSelf().All(OnlyLooks))
        {
            return false;
        }

        var names = answer.DescendantNodesAndSelf().OfType<ExpressionSyntax>().Select(MemberNames.WrittenIn).ToArray();
        return FieldsOf(method.ContainingType).Select(Storing).Any(member => names.Contains(member.Name) && (Contracts.For(member).Owns is not null || FilledBy(member).Length > 0));
    }

    private static bool OnlyLooks(SyntaxNode node) => node switch
    {
        InvocationExpressionSyntax call => call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Contains" or "ContainsKey" or "Any" or "All" or "Count" or "Sum" or "FirstOrDefault" or "LastOrDefault" } || IsVolatileRead(call),
        ArgumentSyntax argument => argument.RefKindKeyword.IsKind(SyntaxKind.None) || argument.Parent?.Parent is InvocationExpressionSyntax call && IsVolatileRead(call),
        PostfixUnaryExpressionSyntax postfix => postfix.IsKind(SyntaxKind.SuppressNullableWarningExpression),
        PrefixUnaryExpressionSyntax prefix => !(prefix.IsKind(SyntaxKind.PreIncrementExpression) || prefix.IsKind(SyntaxKind.PreDecrementExpression)),
        LambdaExpressionSyntax { Result: not null } => true,
        AssignmentExpressionSyntax or AnonymousFunctionExpressionSyntax or AwaitExpressionSyntax or BaseObjectCreationExpressionSyntax => false,
        _ => true,
    };

    /// <summary><c>Volatile.Read(ref _page)</c></summary>
    private static bool IsVolatileRead(InvocationExpressionSyntax call) => call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Read", Expression: var type } && MemberNames.WrittenIn(type) == nameof(System.Threading.Volatile);
}
