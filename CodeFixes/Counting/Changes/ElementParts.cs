using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Finds the expressions that stand for the element of a change, or for a part of it.</summary>
internal static class ElementParts
{
    /// <summary>The outer ones first.</summary>
    public static IEnumerable<ElementPart> Of(Fault fault, CollectionChange change)
    {
        if (change.IsBulk)
            return [];
        var value = change.Value is DeclarationExpressionSyntax declared
            ? SyntaxFactory.IdentifierName(declared.Designation.ToString())
            : change.Value;
        return Within(fault, change.Key, ElementSize.Key)
            .Concat(
                change.Inserts ? Within(fault, value, ElementSize.Value)
                : value is null ? []
                : [new(value, ElementSize.Value)]
            );
    }

    private static IEnumerable<ElementPart> Within(Fault fault, ExpressionSyntax? code, string path)
    {
        // A literal that is stored in the element is not the same value as an equal literal in an amount.
        if (code is null or LiteralExpressionSyntax)
            return [];
        var inner = Substitution.ValueOf(fault, code) is { } value
            ? Within(fault, value, path)
            : MembersOf(fault, code).SelectMany(member => Within(fault, member.Code, $"{path}.{member.Name}"));
        return inner.Prepend(new(code, path));
    }

    private static IEnumerable<(string Name, ExpressionSyntax? Code)> MembersOf(Fault fault, ExpressionSyntax code) =>
        (code, fault.Source.Model.GetTypeInfo(code, fault.CancellationToken).ConvertedType) switch
        {
            (TupleExpressionSyntax tuple, INamedTypeSymbol { IsTupleType: true } type) => type.TupleElements.Zip(
                tuple.Arguments,
                (element, argument) => (element.Name, (ExpressionSyntax?)argument.Expression)
            ),
            (WithExpressionSyntax changed, _) => MembersOf(changed.Initializer),
            (BaseObjectCreationExpressionSyntax creation, { } type) => MembersOf(fault, creation, type),
            (
                InvocationExpressionSyntax { ArgumentList.Arguments: [.., var item] },
                { MetadataName: "LinkedListNode`1" }
            ) => [("Value", item.Expression)],
            _ => [],
        };

    /// <summary>A constructor is presumed to store an argument in the member of that name. The check of the fix follows the constructor.</summary>
    private static IEnumerable<(string, ExpressionSyntax?)> MembersOf(
        Fault fault,
        BaseObjectCreationExpressionSyntax creation,
        ITypeSymbol type
    )
    {
        var members = fault
            .Source.Model.LookupSymbols(creation.SpanStart, type)
            .Where(member => member is IFieldSymbol or IPropertySymbol);
        foreach (
            var argument in (
                fault.Source.Model.GetOperation(creation, fault.CancellationToken) as IObjectCreationOperation
            )?.Arguments
                ?? []
        )
        {
            foreach (
                var member in members.Where(member =>
                    member.Name.Equals(argument.Parameter?.Name, StringComparison.OrdinalIgnoreCase)
                )
            )
                yield return (member.Name, (argument.Syntax as ArgumentSyntax)?.Expression);
        }

        foreach (var member in MembersOf(creation.Initializer))
            yield return member;
    }

    private static IEnumerable<(string, ExpressionSyntax?)> MembersOf(InitializerExpressionSyntax? initializer) =>
        from assignment in initializer?.Expressions.OfType<AssignmentExpressionSyntax>() ?? []
        select (assignment.Left.ToString(), (ExpressionSyntax?)assignment.Right);
}

/// <param name="Code">An expression in the source.</param>
/// <param name="Path">The same value, read from <see cref="ElementSize.Key"/> or <see cref="ElementSize.Value"/>.</param>
internal sealed record ElementPart(ExpressionSyntax Code, string Path);
