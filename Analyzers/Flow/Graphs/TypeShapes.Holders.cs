using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Objects that an owned field holds for the copies in their members.</summary>
internal sealed partial class TypeShapes
{
    private readonly ConcurrentDictionary<ITypeSymbol, bool> _chains = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ITypeSymbol, ImmutableArray<ISymbol>> _heldMembers = new(SymbolEqualityComparer.Default);

    private readonly ConcurrentDictionary<ITypeSymbol, ImmutableArray<(ISymbol, MemoryPortion)>> _keptSizes = new(SymbolEqualityComparer.Default);

    private TypeShapes Owned => field ??= new(contracts, plain: this);

    /// <summary>
    /// The shape of what an owned field holds. A node that leads to others of its kind is followed in a collection, which has them all; the first of a chain stands for the chain.
    /// A collection of what is only known to be disposable holds copies.
    /// </summary>
    public Shape OfOwned(ITypeSymbol type) =>
        (!Of(type).HasCopies || (Of(type).Kind != ShapeKind.Copy && IsOwner(type))) && Owned.Of(type) is { HasCopies: true } shape && !IsChain(type) ? shape
        : !Of(type).HasCopies && IsSystem(type) && SequenceElement(type) is { Name: nameof(System.IDisposable) or "IAsyncDisposable" } disposed ? new Shape(ShapeKind.Collection, type, OfMarked(disposed), [])
        : OfMarked(type);

    /// <summary>A holder that leads to others of its kind.</summary>
    public bool IsChain(ITypeSymbol type) => _chains.GetOrAdd(type, node => Owned.Of(node).Kind == ShapeKind.Holder && StoredIn(node).Any(member => IsLink(member, node)));

    /// <summary>The fields, properties and captured parameters in which an object of the type has copies that it does not own itself.</summary>
    public ImmutableArray<ISymbol> HeldMembers(ITypeSymbol? type) => type is null ? [] : _heldMembers.GetOrAdd(
        type, holder => Owned.Of(holder) is { Kind: ShapeKind.Holder } shape ? [.. StoredIn(holder).Where(member => shape.Parts.Any(part => part.Name == member.Name))] : []);

    /// <summary>The numbers that a holder of one copy reads from it as it is made, <c>Size = batch.TotalBytes</c>, where neither of them is ever another.</summary>
    public ImmutableArray<(ISymbol Number, MemoryPortion Portion)> SizesKeptIn(ITypeSymbol type) => _keptSizes.GetOrAdd(type, _ =>
        HeldMembers(type) is [var held] && ValueOf(held) is IdentifierNameSyntax { Identifier.ValueText: var passed }
            ? [
                .. from number in StoredIn(type)
                   let read = ValueOf(number) as MemberAccessExpressionSyntax
                   where MemberNames.WrittenIn(read?.Expression) is { } name && (name == passed || name == held.Name)
                   from size in held.HeldType().SelfAndBases().SelectMany(part => part.GetMembers(read!.Name.Identifier.ValueText)).Take(1)
                   where contracts.For(size).Bytes is not (null or MemoryPortion.None)
                   select (number, contracts.For(size).Bytes!.Value),
            ]
            : []);

    /// <summary>The one thing that is ever stored in a read-only member; null of any other.</summary>
    private static ExpressionSyntax? ValueOf(ISymbol member) =>
        member.Field is { IsReadOnly: true } && Writes.Of(member.ContainingType, member.Name, CancellationToken.None).Where(write => write.Value is not null).ToArray() is [var only] ? only.Value : null;

    private Shape OfHolder(INamedTypeSymbol type, int depth)
    {
        if (type is { MetadataName: "LinkedListNode`1", TypeArguments: [var element] })
            return Around(ShapeKind.Node, type, Find(element, depth + 1));
        if (type.InstanceConstructors.Any(constructor => contracts.For(constructor).Tracks is not null))
            return Empty(type);
        var stored = StoredIn(type).ToLookup(member => contracts.For(member).Owns is not null);
        var parts = stored[false].Where(member => !IsLink(member, type)).Select(member => (member.Name, Shape: plain!.Find(member.HeldType(), depth + 1))).Where(part => part.Shape.HasCopies).ToImmutableArray();
        return parts.IsEmpty && !stored[true].Any() ? Empty(type) : new Shape(ShapeKind.Holder, type, null, parts);
    }

    /// <summary>It answers for its copies itself, also where it shows them as a sequence.</summary>
    private bool IsOwner(ITypeSymbol type) => !type.IsRecord && StoredIn(type).Any(member => contracts.For(member).Owns is not null);

    private static bool IsLink(ISymbol member, ITypeSymbol type) => SymbolEqualityComparer.Default.Equals(member.HeldType(), type);

    /// <summary>Where an object of a type with source keeps something.</summary>
    private IEnumerable<ISymbol> StoredIn(ITypeSymbol type) => type.SelfAndBases().Where(part => !part.DeclaringSyntaxReferences.IsEmpty)
        .SelectMany(part => part.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic).Select(field => field.AssociatedSymbol ?? (contracts.For(field).Owns is null ? CapturedParameters.In(field) : null) ?? (ISymbol)field))
        .Where(member => member is not IEventSymbol);
}
