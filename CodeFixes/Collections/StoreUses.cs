using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Models;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Collections;

/// <summary>Decides whether a fix sees every element that enters or leaves a field. Only then can it start to count them.</summary>
internal static class StoreUses
{
    /// <summary>The methods of collections that change no element, and that the models do not call pure.</summary>
    private static readonly string[] s_readers =
    [
        "TryGetValue",
        "GetValueOrDefault",
        "Peek",
        "TryPeek",
        "ToArray",
        "CopyTo",
        "GetEnumerator",
        "Find",
        "FindIndex",
        "Exists",
        "ForEach",
        "Sort",
        "WaitToReadAsync",
        "WaitToWriteAsync",
        "Complete",
        "TryComplete",
        "CompleteAdding",
        "Dispose",
    ];

    /// <summary>Why the fix does not see them all, and what to do. Null if it does.</summary>
    /// <param name="fault">The finding.</param>
    /// <param name="store">The field.</param>
    /// <param name="canResize">Whether code that gets an element can change its size.</param>
    public static string? Obstacle(Fault fault, ISymbol store, bool canResize)
    {
        var isCollection = CollectionChanges.IsCollection(store.HeldType());
        var writer = !isCollection && !canResize && store is IPropertySymbol { SetMethod: { } setter } ? setter : store;
        if (writer.DeclaredAccessibility != Accessibility.Private)
            return $"other classes can change '{store.Name}'. Make it private.";
        if (store.ContainingType.DeclaringSyntaxReferences.Length > 1)
            return $"another part of the partial class may change '{store.Name}'. Count it by hand.";
        if (fault.NodeAt(store.Locations[0]) is not { } declaration || !fault.Type.Contains(declaration))
            return $"another class declares '{store.Name}'. Change it only through methods of that class.";
        var changes = fault.ChangesOf(store).ToList();
        var startsEmpty = declaration
            .ChildNodes()
            .OfType<EqualsValueClauseSyntax>()
            .All(first => IsNewAndEmpty(fault, first.Value));
        if (!startsEmpty)
            return $"'{store.Name}' may start with elements, or drop some by itself. Count it by hand.";

        return
            Expressions.UsesOf(fault, store).FirstOrDefault(use => !IsKnownChange(use) && !KeepsEachSize(use))
                is { } unknown
            ? $"'{OneLine.Of(unknown.Parent?.FirstAncestorOrSelf<ExpressionSyntax>() ?? unknown)}' may change what '{store.Name}' holds in a way that the fix cannot count. Count it by hand."
            : InactiveCode.Obstacle(fault.Type, store.Name);

        bool IsKnownChange(ExpressionSyntax use) =>
            IsInitialization(fault, use)
            || changes.Exists(change => change.Receiver.Contains(use) || IsSavedBefore(use, change));

        bool KeepsEachSize(ExpressionSyntax use) =>
            (isCollection ? OnlyReads(fault, use) : !Expressions.IsWritten(use))
            && (!canResize || LocalUses.IsTransient(fault, use));
    }

    /// <summary>Two borrows of the same bytes are equal, but two copies are not.</summary>
    public static bool ComparesElements(Fault fault, CollectionChange insertion) =>
        insertion
            .Store.HeldType()
            .AllInterfaces.Prepend(insertion.Store.HeldType())
            .Any(type => type.MetadataName == "ISet`1")
        || Expressions
            .UsesOf(fault, insertion.Store)
            .Select(use => use.Parent?.Parent)
            .OfType<InvocationExpressionSyntax>()
            .Where(call => !fault.Changes.Exists(change => change.Inserts && change.Node.Contains(call)))
            .SelectMany(call => call.ArgumentList.Arguments.Where(argument => argument.RefKindKeyword.RawKind == 0))
            .Any(argument =>
                SymbolEqualityComparer.Default.Equals(
                    fault.Source.Model.GetTypeInfo(argument.Expression, fault.CancellationToken).ConvertedType,
                    insertion.ValueType
                )
            );

    /// <summary>Whether a variable takes the collection right before the field gets a new one.</summary>
    private static bool IsSavedBefore(ExpressionSyntax use, CollectionChange change) =>
        change is { Form: ChangeForm.Clear, Node: AssignmentExpressionSyntax swap }
        && use.Parent is EqualsValueClauseSyntax or AssignmentExpressionSyntax
        && !Expressions.IsWritten(use)
        && use.FirstAncestorOrSelf<StatementSyntax>() is { } statement
        && EarlyRelease.Following(statement).FirstOrDefault() == swap.Parent;

    private static bool IsInitialization(Fault fault, ExpressionSyntax use) =>
        use.Parent is AssignmentExpressionSyntax assignment
        && Bodies.Around(use) is ConstructorDeclarationSyntax
        && IsNewAndEmpty(fault, assignment.Right);

    public static bool IsNewAndEmpty(Fault fault, ExpressionSyntax value) =>
        value switch
        {
            CollectionExpressionSyntax list => list.Elements.Count == 0,
            LiteralExpressionSyntax literal => !literal.IsKind(SyntaxKind.StringLiteralExpression)
                || literal.Token.ValueText.Length == 0,
            BaseObjectCreationExpressionSyntax { Initializer: null, ArgumentList: { } list } => list.Arguments.All(
                argument => fault.TypeOf(argument.Expression) is { } type && TypeShapes.SequenceElement(type) is null
            ),
            _ => fault.SymbolOf(value) is { } member
                && member.IsLibrary()
                && (member.Name == "Empty" || (member.ContainingType.Name == "Channel" && !MayDrop(fault, value))),
        };

    /// <summary>A channel drops elements by itself if its options say so. Options that are made elsewhere may.</summary>
    private static bool MayDrop(Fault fault, ExpressionSyntax channel) =>
        channel
            .DescendantNodes()
            .Any(node =>
                node switch
                {
                    ArgumentSyntax { Expression: not BaseObjectCreationExpressionSyntax } argument => fault
                        .TypeOf(argument.Expression)
                        ?.Name == "BoundedChannelOptions",
                    AssignmentExpressionSyntax option => fault.SymbolOf(option.Left)?.Name == "FullMode"
                        && fault.SymbolOf(option.Right)?.Name != "Wait",
                    _ => false,
                }
            );

    public static bool OnlyReads(Fault fault, ExpressionSyntax use) =>
        use.Parent switch
        {
            MemberAccessExpressionSyntax view when CollectionChanges.IsView(fault, view) => OnlyReads(fault, view),
            MemberAccessExpressionSyntax access => fault.SymbolOf(access) is { } member
                && member.IsLibrary()
                && (
                    member is IPropertySymbol
                    || s_readers.Contains(member.Name)
                    || ModelTable.Shipped.HasTag("pure", member.ContainingType.Name, member.Name)
                ),
            ElementAccessExpressionSyntax element => !Expressions.IsWritten(element),
            CommonForEachStatementSyntax or LockStatementSyntax or SpreadElementSyntax => true,
            _ => fault.Source.Model.GetTypeInfo(use, fault.CancellationToken).ConvertedType is { } type
                && ModelTable.Shipped.HasTag("readonly", type.Name, "*"),
        };
}
