using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What an object looks up in its own dictionary through a member that everybody may call, <c>public bool TryGet(long key, out Batch? page) => _pages.TryGetValue(key, out page);</c>:
/// what comes out is only borrowed, but where nothing does the key is absent.
/// </summary>
internal sealed partial class Evaluator
{
    private Value? AskOwnPlace(IInvocationOperation call, IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        if (!Value.This.Equals(receiver) || method is not { IsAbstract: false, IsVirtual: false, IsOverride: false, DeclaringSyntaxReferences: [var declaration] } || Contracts.For(method) != MemberContract.None ||
            LookUpIn(declaration.GetSyntax(Context.CancellationToken)) is not var (pages, name) || method.Parameters.FirstOrDefault(parameter => parameter.Name == name) is not { RefKind: RefKind.None } key ||
            OwnedFieldsOf(method.ContainingType).FirstOrDefault(field => !field.IsStatic && Storing(field).Name == pages) is not { } owned ||
            arguments.FirstOrDefault(argument => argument.Ordinal == key.Ordinal).Value is not { } place || S.Object<ContainerObject>(ReadMember(Value.This, Storing(owned), owned.Type, call)) is not { } collection)
        {
            return null;
        }

        var isThere = ContainsKey(collection, place, call).Equals(Value.True);
        foreach (var output in call.Arguments.Where(argument => argument.Parameter?.RefKind == RefKind.Out))
        {
            if (isThere)
                WriteBack(output);
            else
                Assign(output.Value, Value.Null, call);
        }

        if (method.ReturnType.SpecialType == SpecialType.System_Boolean)
            return Value.Boolean(isThere);
        var found = isThere ? Borrow(method.ReturnType, null, call.Syntax, call) : Value.Null;
        if (isThere)
            MarkNotNull(found);
        return found;
    }

    /// <summary>The names of the dictionary that the member looks into, and of the key.</summary>
    private static (string Pages, string Key)? LookUpIn(SyntaxNode declaration)
    {
        var answer = declaration.Result;
        if (answer is ConditionalExpressionSyntax { WhenTrue: IdentifierNameSyntax, WhenFalse: LiteralExpressionSyntax { RawKind: (int)SyntaxKind.NullLiteralExpression or (int)SyntaxKind.DefaultLiteralExpression } } either)
            answer = either.Condition;
        return answer is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: var asked } access, ArgumentList.Arguments: { Count: var count } and [{ Expression: IdentifierNameSyntax key }, ..] } &&
               (asked == "TryGetValue" && count == 2 || asked == "GetValueOrDefault" && count == 1) && MemberNames.WrittenIn(access.Expression) is { } pages
            ? (pages, key.Identifier.ValueText)
            : null;
    }
}
