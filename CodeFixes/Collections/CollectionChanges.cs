using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Models;
using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Counters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Collections;

/// <summary>Recognizes the changes of the .NET collections, and of single values, in the fields of a type.</summary>
internal static class CollectionChanges
{
    private static readonly (ChangeForm Form, string[] Methods)[] s_forms =
    [
        (
            ChangeForm.Insert,
            ["Add", "TryAdd", "Insert", "Enqueue", "Push", "AddFirst", "AddLast", "TryWrite", "WriteAsync"]
        ),
        (ChangeForm.Remove, ["Remove", "TryRemove", "TryDequeue", "TryPop", "TryTake", "TryRead"]),
        (ChangeForm.InsertRange, ["AddRange"]),
        (ChangeForm.GetOrAdd, ["GetOrAdd"]),
        (ChangeForm.RemoveRange, ["RemoveRange"]),
        (ChangeForm.RemoveWhere, ["RemoveAll", "RemoveWhere"]),
        (ChangeForm.RemoveAt, ["RemoveAt"]),
        (ChangeForm.RemoveFirst, ["RemoveFirst"]),
        (ChangeForm.RemoveLast, ["RemoveLast"]),
        (ChangeForm.Take, ["Dequeue", "Pop", "Take", "ReadAsync"]),
        (ChangeForm.Drain, ["ReadAllAsync", "GetConsumingEnumerable"]),
        (ChangeForm.Clear, ["Clear"]),
    ];

    /// <summary>The changes in the type around a finding, in the order of the text.</summary>
    public static List<CollectionChange> AllIn(Fault fault) =>
        [
            .. fault
                .Type.DescendantNodes()
                .Select(node =>
                    node switch
                    {
                        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member } call => OfCall(
                            fault,
                            call,
                            member.Expression
                        ),
                        AssignmentExpressionSyntax
                        {
                            OperatorToken.Text: "=",
                            Parent: not InitializerExpressionSyntax
                        } assignment => OfAssignment(fault, assignment),
                        AssignmentExpressionSyntax { OperatorToken.Text: "??=" } lazy => OfSingleValue(
                            fault,
                            ChangeForm.AssignIfNull,
                            lazy
                        ),
                        _ => null,
                    }
                )
                .OfType<CollectionChange>(),
        ];

    /// <summary>The change that a finding points at, or null.</summary>
    public static CollectionChange? At(Fault fault) =>
        fault
            .Changes.Where(change => change.Node.Contains(fault.Node))
            .OrderBy(change => change.Node.Span.Length)
            .FirstOrDefault()
        ?? OfOwnCollection(fault);

    /// <summary>The method with which a concurrent collection removes one element.</summary>
    public static string? RemovalOf(ITypeSymbol type) =>
        Array
            .Find(s_forms, row => row.Form == ChangeForm.Remove)
            .Methods.FirstOrDefault(name => !type.GetMembers(name).IsEmpty);

    public static bool IsConcurrent(ITypeSymbol type) => type.ContainingNamespace?.Name is "Concurrent" or "Channels";

    /// <summary>A list of bytes is one value, and no collection of copies.</summary>
    public static bool IsCollection(ITypeSymbol type) =>
        !type.IsInSource() && ModelTable.Shipped.HasTag("counts", type.Name, "*") && !PlainSizes.Has(type);

    /// <summary>Whether the expression is another way to the collection before its dot, as a channel's reader is.</summary>
    public static bool IsView(Fault fault, MemberAccessExpressionSyntax access) =>
        fault.SymbolOf(access) is IPropertySymbol view
        && view.IsLibrary()
        && ModelTable.Shipped.HasTag("views", view.Type.Name, "*");

    /// <summary>Only the finding tells what a method of the project's own collection class does.</summary>
    private static CollectionChange? OfOwnCollection(Fault fault)
    {
        if (
            fault.Node is not InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member } call
            || FieldOf(fault, member.Expression) is not { } store
            || !store.HeldType().IsInSource()
        )
            return null;
        var (form, element) = (fault.Property(FindingProperties.Uncounted), call.ArgumentList.Arguments) switch
        {
            (nameof(ChangeKind.Inserted), [var item]) => (ChangeForm.Insert, item.Expression),
            (nameof(ChangeKind.Removed), [var item]) => (ChangeForm.Remove, item.Expression),
            _ => default((ChangeForm, ExpressionSyntax?)),
        };
        return element is not null && fault.TypeOf(element) is { } type
            ? new(form, call, store, member.Expression, type) { Value = element, MayRefuse = form == ChangeForm.Insert }
            : null;
    }

    private static CollectionChange? OfCall(Fault fault, InvocationExpressionSyntax call, ExpressionSyntax receiver)
    {
        if (
            fault.SymbolOf(call) is not IMethodSymbol { ContainingNamespace.Name: not "Linq" } method
            || !method.IsLibrary()
            || Array.Find(s_forms, row => row.Methods.Contains(method.Name)) is not (var form, not null)
            || call.ArgumentList.Arguments.Any(argument => argument.NameColon is not null)
        )
            return null;
        var node = ValueOf.Outermost(call, fault.Source.Model, fault.Source.Contracts, fault.CancellationToken);
        node = call.Ancestors().OfType<AwaitExpressionSyntax>().FirstOrDefault(node.Contains)
            ?? (form == ChangeForm.Drain ? node : call);
        var isPending = method.ReturnType.Name == nameof(ValueTask) && node == call;
        if (isPending || OfCollection(fault, form, node, receiver) is not { } change)
            return null;

        var arguments = call.ArgumentList.Arguments.Select(argument => argument.Expression).ToList();
        var canNameElements = form switch
        {
            ChangeForm.InsertRange => arguments is [var items]
                && fault.TypeOf(items) is { } type
                && (type is IArrayTypeSymbol || IsCollection(type)),
            ChangeForm.RemoveWhere => arguments is [SimpleLambdaExpressionSyntax { ExpressionBody: not null }],
            ChangeForm.GetOrAdd => arguments is [_, var element]
                && (
                    element is SimpleLambdaExpressionSyntax { ExpressionBody: not null }
                    || method.Parameters[1].Type.TypeKind != TypeKind.Delegate
                ),
            _ => true,
        };
        if (!canNameElements)
            return null;

        // A position or key comes first, and the element next.
        var hasKey = change.HasKeys || method.Parameters is [{ Name: "index" }, ..];
        return change with
        {
            Key = hasKey ? arguments.FirstOrDefault() : null,
            Value = form switch
            {
                ChangeForm.Take => node,
                ChangeForm.GetOrAdd when arguments[1] is SimpleLambdaExpressionSyntax factory => factory.ExpressionBody,
                ChangeForm.Drain => node.Parent is ForEachStatementSyntax loop
                    ? SyntaxFactory.IdentifierName(loop.Identifier.Text)
                    : null,
                ChangeForm.RemoveAt => SyntaxFactory.ParseExpression($"{receiver}[{arguments[0]}]"),
                _ => arguments.ElementAtOrDefault(hasKey ? 1 : 0),
            },
            MayRefuse = method.ReturnType.SpecialType == SpecialType.System_Boolean,
        };
    }

    private static CollectionChange? OfAssignment(Fault fault, AssignmentExpressionSyntax assignment)
    {
        if (assignment.Left is ElementAccessExpressionSyntax { ArgumentList.Arguments: [var key] } element)
            return OfCollection(fault, ChangeForm.Replace, assignment, element.Expression) is { } change
                ? change with
                {
                    Key = key.Expression,
                    Value = assignment.Right,
                    HasNewKey = MissingKeys.IsKnown(fault, change with { Key = key.Expression }),
                }
                : null;
        if (OfCollection(fault, ChangeForm.Clear, assignment, assignment.Left) is { IsShared: false } swap)
            return IsSwap(fault, swap.Store, assignment) ? swap : null;
        return OfSingleValue(fault, ChangeForm.Assign, assignment);
    }

    private static CollectionChange? OfSingleValue(Fault fault, ChangeForm form, AssignmentExpressionSyntax assignment)
    {
        var isEmpty =
            assignment.Right.Kind() is SyntaxKind.NullLiteralExpression or SyntaxKind.DefaultLiteralExpression
            || assignment.Right is CollectionExpressionSyntax { Elements: [] };

        // The default value of an immutable array has no length.
        return
            FieldOf(fault, assignment.Left) is { } store
            && (PlainSizes.Has(store.HeldType()) || HoldsOneEntry(fault, store))
            && store.HeldType().Name != "ImmutableArray"
            ? new(form, assignment, store, assignment.Left, store.HeldType())
            {
                Value = isEmpty ? null : assignment.Right,
            }
            : null;
    }

    /// <summary>A struct is left out, because the buffers of its default value are null.</summary>
    private static bool HoldsOneEntry(Fault fault, ISymbol store) =>
        SymbolFacts.Same(store, fault.Holder)
        && store.HeldType() is { IsReferenceType: true } type
        && !IsCollection(type);

    /// <summary>Whether an empty collection takes the place of another. A field without an initializer may have had none.</summary>
    private static bool IsSwap(Fault fault, ISymbol store, AssignmentExpressionSyntax assignment) =>
        assignment.Right is not LiteralExpressionSyntax
        && StoreUses.IsNewAndEmpty(fault, assignment.Right)
        && store.Locations.Any(declared =>
            fault.NodeAt(declared)
                is VariableDeclaratorSyntax
                {
                    Initializer.Value: BaseObjectCreationExpressionSyntax or CollectionExpressionSyntax
                }
        );

    private static CollectionChange? OfCollection(
        Fault fault,
        ChangeForm form,
        ExpressionSyntax node,
        ExpressionSyntax receiver
    )
    {
        if (
            FieldOf(fault, receiver) is not { } store
            || store.HeldType() is not INamedTypeSymbol { TypeArguments: [var first, ..] } type
            || !IsCollection(type)
        )
            return null;
        var hasKeys = type.TypeArguments.Length == 2 && TypeShapes.SequenceElement(type) is not null;
        return new(form, node, store, receiver, hasKeys ? type.TypeArguments[1] : first)
        {
            KeyType = hasKeys ? first : null,
        };
    }

    private static ISymbol? FieldOf(Fault fault, ExpressionSyntax receiver) =>
        receiver switch
        {
            MemberAccessExpressionSyntax view when IsView(fault, view) => FieldOf(fault, view.Expression),
            IdentifierNameSyntax
            or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax }
                when fault.SymbolOf(receiver) is { Kind: SymbolKind.Field or SymbolKind.Property } member => member,
            _ => null,
        };
}
