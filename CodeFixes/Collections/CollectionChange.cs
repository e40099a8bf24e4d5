using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Collections;

/// <summary>Code that puts an element into a field, or takes one out.</summary>
/// <param name="Form">What it does, and where its element is.</param>
/// <param name="Node">The call or assignment, with its <c>await</c>.</param>
/// <param name="Store">The field.</param>
/// <param name="Receiver">The field as the code writes it.</param>
/// <param name="ValueType">The type of the elements, or of a dictionary's values.</param>
internal sealed record CollectionChange(ChangeForm Form, ExpressionSyntax Node, ISymbol Store, ExpressionSyntax Receiver, ITypeSymbol ValueType)
{
    /// <summary>The key or index, if there is one.</summary>
    public ExpressionSyntax? Key { get; init; }

    /// <summary>The element, if the code names it.</summary>
    public ExpressionSyntax? Value { get; init; }

    /// <summary>Whether the change happens only if the call returns true.</summary>
    public bool MayRefuse { get; init; }

    /// <summary>Whether the field is a dictionary.</summary>
    public bool HasKeys { get; init; }

    public bool Inserts => Form is ChangeForm.Insert or ChangeForm.Replace or ChangeForm.Assign && Value is not null;

    public bool Removes => Form != ChangeForm.Insert;
}

internal enum ChangeForm
{
    Insert,

    /// <summary>An assignment to an indexer.</summary>
    Replace,

    /// <summary>An assignment to a field that holds one value.</summary>
    Assign,

    /// <summary>An argument has the element, its node or its key.</summary>
    Remove,
    RemoveAt,
    RemoveFirst,
    RemoveLast,

    /// <summary>The call returns the element.</summary>
    Take,

    /// <summary>The call returns a sequence that removes each element.</summary>
    Drain,
    Clear,
}
