using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Code that puts an element into a field, or takes one out.</summary>
/// <param name="Form">What it does, and where its element is.</param>
/// <param name="Node">The call or assignment, with its <c>await</c>.</param>
/// <param name="Store">The field.</param>
/// <param name="Receiver">The field as the code writes it.</param>
/// <param name="ValueType">The type of the elements, or of a dictionary's values.</param>
internal sealed record CollectionChange(
    ChangeForm Form,
    ExpressionSyntax Node,
    ISymbol Store,
    ExpressionSyntax Receiver,
    ITypeSymbol ValueType
)
{
    /// <summary>What the code computes for the change, in the order in which it does.</summary>
    public List<ExpressionSyntax> Operands { get; init; } = [];

    /// <summary>The key of a dictionary, or the index of a list, if there is one.</summary>
    public ExpressionSyntax? Key { get; init; }

    /// <summary>The element, if the code names it.</summary>
    public ExpressionSyntax? Value { get; init; }

    /// <summary>Whether the call may refuse the change, or another operand than the element may keep it from happening.</summary>
    public bool MayRefuse { get; init; }

    /// <summary>Whether <see cref="Value"/> is the node of a linked list.</summary>
    public bool IsOfNode { get; init; }

    /// <summary>Whether <see cref="Value"/> only has to equal the element that leaves.</summary>
    public bool IsOfProbe { get; init; }

    /// <summary>Whether the field is a dictionary.</summary>
    public bool HasKeys => KeyType is not null;

    public ITypeSymbol? KeyType { get; init; }

    /// <summary>Whether the key of an assignment is known to be missing.</summary>
    public bool HasNewKey { get; init; }

    public bool IsOfSingleValue => Form is ChangeForm.Assign or ChangeForm.AssignIfNull;

    /// <summary>Whether correct code may see an insertion fail, for a key that is taken or a collection that is full or closed.</summary>
    public bool MayFail =>
        MayRefuse
        || Node is AwaitExpressionSyntax
        || (Form == ChangeForm.Insert && Key is not null)
        || Store.HeldType().Name == "BlockingCollection";

    /// <summary>Whether other threads may change the collection at the same time.</summary>
    public bool IsShared =>
        CollectionChanges.IsConcurrent(Store.HeldType()) && !Node.Ancestors().OfType<LockStatementSyntax>().Any();

    /// <summary>Whether <see cref="Value"/> is a collection, a count or a predicate, and no element.</summary>
    public bool IsBulk => Form is ChangeForm.InsertRange or ChangeForm.RemoveRange or ChangeForm.RemoveWhere;

    public bool Inserts =>
        Form
            is ChangeForm.Insert
                or ChangeForm.InsertRange
                or ChangeForm.Replace
                or ChangeForm.Assign
                or ChangeForm.AssignIfNull
        && Value is not null;

    public bool Removes =>
        !HasNewKey && Form is not (ChangeForm.Insert or ChangeForm.InsertRange or ChangeForm.AssignIfNull);
}

internal enum ChangeForm
{
    Insert,
    InsertRange,

    /// <summary>An assignment to an indexer.</summary>
    Replace,

    /// <summary>An assignment to a field that holds one value.</summary>
    Assign,

    /// <summary>The same with <c>??=</c>, which replaces nothing.</summary>
    AssignIfNull,

    /// <summary>An argument has the element, its node or its key.</summary>
    Remove,
    RemoveAt,
    RemoveFirst,
    RemoveLast,
    RemoveRange,
    RemoveWhere,

    /// <summary>The call returns the element.</summary>
    Take,

    /// <summary>The call returns a sequence that removes each element.</summary>
    Drain,

    /// <summary>A call of <c>Clear</c>, or the assignment of an empty collection.</summary>
    Clear,
}
