using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a private <c>Lazy</c> that nobody owns makes, <c>readonly Lazy&lt;Batch&gt; _page = new(() => cache.Take());</c>, is nobody's where its type only reads it.</summary>
internal sealed partial class Evaluator
{
    private void MakeUnowned(ISymbol member, Value value, IOperation at)
    {
        if (member is { DeclaredAccessibility: Accessibility.Private, Field.Type.MetadataName: "Lazy`1", ContainingType: { } type } && !IsPrivate(type) &&
            S.Object<ContainerObject>(value) is { Items: [TermValue { Kind: TermKind.Closure }] } lazy && IsOnlyRead(member))
        {
            ForceLazy(lazy, at);
        }
    }

    /// <summary><c>_page.Value.Count</c>, and nothing that could report or hand on the copy.</summary>
    private bool IsOnlyRead(ISymbol lazy)
    {
        var uses = NamedInType(lazy).Where(name => !Writes.IsTarget(name)).ToArray();
        return uses.Length > 0 && uses.All(name => name.Qualified.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Value" or "IsValueCreated" } asked && (asked.Name.Identifier.ValueText != "Value" || IsReadOf(asked)));
    }

    private bool IsReadOf(SyntaxNode value)
    {
        while (value.Parent is AwaitExpressionSyntax or ParenthesizedExpressionSyntax)
            value = value.Parent;
        return value.Parent is MemberAccessExpressionSyntax { Parent: not InvocationExpressionSyntax } ||
               (value.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } && Context.Graphs.ModelOf(call.SyntaxTree).GetSymbolInfo(call, Context.CancellationToken).Symbol is IMethodSymbol callee &&
                PrimaryConstructorAnalysis.OnlyBorrows(callee) && !IsPrivate(callee) && Contracts.For(callee) == MemberContract.None);
    }
}
