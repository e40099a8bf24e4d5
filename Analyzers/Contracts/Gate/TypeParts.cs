using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>All declarations of a type. Only of a partial one is the compiler asked. Thread-safe.</summary>
internal sealed class TypeParts(Compilation compilation)
{
    private readonly ConcurrentDictionary<TypeDeclarationSyntax, ImmutableArray<TypeDeclarationSyntax>> _parts = new();

    public ImmutableArray<TypeDeclarationSyntax> Of(TypeDeclarationSyntax type) => !type.Modifiers.Any(SyntaxKind.PartialKeyword) ? [type] : _parts.GetOrAdd(type, part =>
        compilation.GetSemanticModel(part.SyntaxTree).GetDeclaredSymbol(part) is { } whole ? [.. whole.DeclaringSyntaxReferences.Select(static reference => reference.GetSyntax()).OfType<TypeDeclarationSyntax>()] : [part]);

    /// <summary>The members of the type that declares this one.</summary>
    public IEnumerable<MemberDeclarationSyntax> Beside(MemberDeclarationSyntax member) => member.Parent is TypeDeclarationSyntax type ? Of(type).SelectMany(static part => part.Members) : [];
}
