using System.Collections.Immutable;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>The member of an annotation line, written as a documentation ID or as C#.</summary>
/// <param name="Text">The member as it is written.</param>
/// <param name="Path">The namespaces, the types and the member's name. Only the compilation can tell them apart.</param>
/// <param name="Parameters">Null if there is no parameter list.</param>
/// <param name="ReturnType">Null if none is written.</param>
internal sealed record MemberPattern(
    string Text,
    ImmutableArray<NamePattern> Path,
    IReadOnlyList<ParameterPattern>? Parameters,
    TypeSyntax? ReturnType
)
{
    /// <summary>Whether the member starts like a documentation ID, such as <c>M:</c>.</summary>
    public bool HasPrefix => Text is [_, ':', not ':', ..];
}

/// <summary>One part of a dotted name.</summary>
/// <param name="Name">The name without type parameters.</param>
/// <param name="Arity">The number of type parameters. Zero if none are written.</param>
/// <param name="TypeParameters">The names between the angle brackets, if there are any.</param>
internal sealed record NamePattern(string Name, int Arity, ImmutableArray<string> TypeParameters)
{
    public NamePattern(string name)
        : this(name, 0, []) { }
}

/// <summary>One parameter of a parameter list.</summary>
/// <param name="Type">Null if the text is not a type.</param>
/// <param name="IsByReference">It has <c>ref</c>, <c>out</c>, <c>in</c> or the <c>@</c> of a documentation ID.</param>
internal sealed record ParameterPattern(TypeSyntax? Type, bool IsByReference);
