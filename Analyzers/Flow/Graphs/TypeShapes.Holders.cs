using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Objects that an owned field holds for the copies in their members.</summary>
internal sealed partial class TypeShapes
{
    private readonly ConcurrentDictionary<ITypeSymbol, ImmutableArray<ISymbol>> _heldMembers = new(SymbolEqualityComparer.Default);

    private TypeShapes Owned => field ??= new(contracts, plain: this);

    /// <summary>
    /// The shape of what an owned field holds. A node that leads to others of its kind is followed in a collection, which has them all; the first of a chain stands for the chain.
    /// A collection of what is only known to be disposable holds copies.
    /// </summary>
    public Shape OfOwned(ITypeSymbol type) =>
        (!Of(type).HasCopies || (Of(type).Kind != ShapeKind.Copy && IsOwner(type))) && Owned.Of(type) is { HasCopies: true } shape && !(shape.Kind == ShapeKind.Holder && StoredIn(type).Any(member => IsLink(member, type))) ? shape
        : !Of(type).HasCopies && IsSystem(type) && SequenceElement(type) is { Name: nameof(System.IDisposable) or "IAsyncDisposable" } disposed ? new Shape(ShapeKind.Collection, type, OfMarked(disposed), [])
        : OfMarked(type);

    /// <summary>The fields, properties and captured parameters in which an object of the type has copies that it does not own itself.</summary>
    public ImmutableArray<ISymbol> HeldMembers(ITypeSymbol? type) => type is null ? [] : _heldMembers.GetOrAdd(
        type, holder => Owned.Of(holder) is { Kind: ShapeKind.Holder } shape ? [.. StoredIn(holder).Where(member => shape.Parts.Any(part => part.Name == member.Name))] : []);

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
