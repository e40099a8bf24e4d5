using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

internal enum ShapeKind
{
    /// <summary>Nothing inside is a copy.</summary>
    None,

    /// <summary>The value itself is a copy.</summary>
    Copy,

    /// <summary>A task whose result has the inner shape.</summary>
    Task,

    /// <summary>Holds any number of the inner shape: array, collection, channel, <c>Lazy</c>.</summary>
    Collection,

    /// <summary>Makes its elements as it is enumerated: <c>IEnumerable&lt;T&gt;</c>, <c>IAsyncEnumerable&lt;T&gt;</c>.</summary>
    Sequence,

    /// <summary>Tuple, record or anonymous type: named parts.</summary>
    Tuple,

    /// <summary>An object of a class or struct with copies in its members, or an owner; only what is owned has this shape.</summary>
    Holder,

    /// <summary>A node of a linked list with the inner shape; only what is owned has this shape.</summary>
    Node,
}

/// <summary>Where the copies are inside values of a type.</summary>
internal sealed record Shape(ShapeKind Kind, ITypeSymbol Type, Shape? Inner, ImmutableArray<(string Name, Shape Shape)> Parts)
{
    public bool HasCopies => Kind != ShapeKind.None;

    /// <summary>What is in all the collections and tasks.</summary>
    public Shape Innermost => Inner?.Innermost ?? this;
}

/// <summary>Finds the shape of types: which part of a value is the copy.</summary>
/// <param name="isReleased">What can only be released is a copy as well: <c>[TracksMemory(None)] List&lt;Session&gt; Open()</c>, where no report takes a session.</param>
/// <param name="plain">
/// Given where what an owned field holds is looked into, <c>[OwnsMemory] List&lt;Node&gt; _nodes</c>: it tells the shapes of a node's members, since what a holder refers to, its parent or its store, is no part of it.
/// </param>
internal sealed class TypeShapes(MemoryContracts contracts, bool isReleased = false, TypeShapes? plain = null)
{
    private const int MaximumDepth = 4;

    private readonly Dictionary<ITypeSymbol, Shape> _shapes = new(SymbolEqualityComparer.Default);

    /// <summary>The shapes that types have for members to which a type argument is a copy.</summary>
    private readonly ConcurrentDictionary<ITypeSymbol, TypeShapes> _byArgument = new(SymbolEqualityComparer.Default);

    private readonly ConcurrentDictionary<ITypeSymbol, ITypeSymbol?> _wrapped = new(SymbolEqualityComparer.Default);

    /// <summary>For types in which nothing can be reported.</summary>
    private readonly TypeShapes? _released = isReleased ? null : new(contracts, isReleased: true, plain?._released);

    /// <summary>The shape of the type; where nothing inside qualifies, nothing.</summary>
    public Shape Of(ITypeSymbol? type)
    {
        if (type is null)
            return Empty(null!);
        lock (_shapes)
        {
            if (!_shapes.TryGetValue(type, out var shape))
            {
                shape = Find(type, 0);
                _shapes[type] = shape = shape.HasCopies || _released is null ? shape : _released.Of(type);
            }

            return shape;
        }
    }

    /// <summary>A value of the type can hold a copy or count bytes: all that a report takes.</summary>
    public bool HoldsOrCounts(ITypeSymbol? type) => NumericTypes.IsNumeric(type) || Of(type).HasCopies;

    /// <summary>Whether what the parameter is passed may come to a report, as it is or by a cast: <c>trace.Report((Batch)state)</c>.</summary>
    public bool MayBeReported(IParameterSymbol parameter) => HoldsOrCounts(parameter.Type) || parameter.Type.SpecialType == SpecialType.System_Object;

    /// <summary>The shape of what a marked member hands out: where nothing inside qualifies, the innermost value itself.</summary>
    /// <param name="type">What it hands out.</param>
    /// <param name="argument">A type that is a copy for this member, whatever it is elsewhere.</param>
    public Shape OfMarked(ITypeSymbol type, ITypeSymbol? argument = null)
    {
        var shape = Of(type);

        // Of a list that no report takes, as it takes nothing in it, the elements can still be cast or handed over one by one.
        argument ??= (shape.HasCopies || TaskResult(type) is not null ? null : CopyKeyOf(type)) ?? OnlyOwnOf(type) ?? (shape.HasCopies || TaskResult(type) is not null ? null : BufferTypes.In(type));
        if (argument is not null && (!shape.HasCopies || (SymbolEqualityComparer.Default.Equals(argument, type) && !HasSingleCopies(shape))))
            shape = _byArgument.GetOrAdd(argument, copy => new(contracts, isReleased: true) { Argument = copy }).Of(type);
        if (shape.HasCopies)
            return shape;
        if (TaskResult(type) is { } result)
            return new Shape(ShapeKind.Task, type, OfMarked(result), ImmutableArray<(string, Shape)>.Empty);
        return new Shape(ShapeKind.Copy, WrappedIn(type) ?? type, null, ImmutableArray<(string, Shape)>.Empty);
    }

    private static ITypeSymbol? OnlyOwnOf(ITypeSymbol type) => IsSystem(type) && TaskResult(type) is null && BufferTypes.In(type) is null ? OnlyOwnIn(type) : null;

    /// <summary>The copies that are the keys of a dictionary, or of a list of pairs: <c>Dictionary&lt;Batch, long&gt;</c>.</summary>
    private ITypeSymbol? CopyKeyOf(ITypeSymbol type) =>
        IsSystem(type) && SequenceElement(type) is INamedTypeSymbol { MetadataName: "KeyValuePair`2", TypeArguments: [var key, _] } && !IsSystem(key) && Of(key).Kind == ShapeKind.Copy ? key : null;

    /// <summary>The shape of what an owned field holds, which includes the copies in the members of its objects.</summary>
    public Shape OfOwned(ITypeSymbol type) =>
        (!Of(type).HasCopies || (Of(type).Kind != ShapeKind.Copy && IsOwner(type))) && Holders.Of(type) is { HasCopies: true } shape && !StoredIn(type).Any(member => IsLink(member, type)) ? shape
        : !Of(type).HasCopies && IsSystem(type) && SequenceElement(type) is { Name: nameof(IDisposable) or "IAsyncDisposable" } disposed ? new Shape(ShapeKind.Collection, type, OfMarked(disposed), [])
        : OfMarked(type);

    /// <summary>Adds the parts of tuples and records that cannot be reported and have a release, such as a reservation beside a copy.</summary>
    public Shape WithReleasedParts(Shape shape) =>
        shape.Inner is { } inner ? shape with { Inner = WithReleasedParts(inner) }
        : shape.Kind == ShapeKind.Tuple && _released?.Of(shape.Type) is { Kind: ShapeKind.Tuple } all && all.Parts.Length == shape.Parts.Length
            ? shape with { Parts = [.. shape.Parts.Zip(all.Parts, (known, other) => !known.Shape.HasCopies && IsOnlyReleased(other.Shape) ? other : known)] }
            : shape;

    private bool IsOnlyReleased(Shape part) =>
        part.Kind == ShapeKind.Copy && (contracts.IsLease(part.Type) || (!IsSystem(part.Type) && contracts.HasReleaseHalf(part.Type)));

    /// <summary>Whether a value of the type is a copy, or has one in its elements or members.</summary>
    public bool MayHold(ITypeSymbol type) => Of(type).HasCopies || Holders.Of(type).HasCopies;

    private TypeShapes Holders => field ??= new(contracts, plain: this);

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

    private bool IsOwner(ITypeSymbol type) => !type.IsRecord && StoredIn(type).Any(member => contracts.For(member).Owns is not null);

    private static bool IsLink(ISymbol member, ITypeSymbol type) => SymbolEqualityComparer.Default.Equals(member.HeldType(), type);

    /// <summary>The fields, automatic properties and captured parameters of a type with source.</summary>
    private IEnumerable<ISymbol> StoredIn(ITypeSymbol type) => type.SelfAndBases().Where(part => !part.DeclaringSyntaxReferences.IsEmpty)
        .SelectMany(part => part.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic).Select(field => field.AssociatedSymbol ?? (contracts.For(field).Owns is null ? CapturedParameters.In(field) : null) ?? (ISymbol)field))
        .Where(member => member is not IEventSymbol);

    private ITypeSymbol? Argument { get; init; }

    /// <summary>The one copy that a type shows which is none itself, and owns none: the value of a <c>Result&lt;Batch&gt;</c>. The wrapper is another name for it.</summary>
    public ITypeSymbol? WrappedIn(ITypeSymbol type) => IsSystem(type) ? null : _wrapped.GetOrAdd(type, FindWrapped);

    private ITypeSymbol? FindWrapped(ITypeSymbol type)
    {
        var members = type.SelfAndBases().SelectMany(part => part.GetMembers()).Where(member => member is IFieldSymbol or IPropertySymbol { IsIndexer: false } && !member.IsStatic).ToArray();
        return !members.Any(member => contracts.For(member) != MemberContract.None) &&
               members.Where(member => member.DeclaredAccessibility != Accessibility.Private).Where(member => Of(member.HeldType()).HasCopies).OrderBy(member => member.Name.Length).ToArray() is [var first, ..] shown &&
               Of(first.HeldType()) is { Kind: ShapeKind.Copy } only && shown.Skip(1).All(other => other.Name == first.Name + "OrDefault" || other.Name == first.Name + "OrNull")
            ? only.Type
            : null;
    }

    private static Shape Empty(ITypeSymbol type) => new(ShapeKind.None, type, null, ImmutableArray<(string, Shape)>.Empty);

    private Shape Find(ITypeSymbol type, int depth)
    {
        if (SymbolEqualityComparer.Default.Equals(type, Argument) && !PlainTypes.IsScalar(type))
            return new Shape(ShapeKind.Copy, type, null, []);
        if (depth > MaximumDepth || type.TypeKind is TypeKind.Error or TypeKind.Dynamic || type.SpecialType is SpecialType.System_String or SpecialType.System_Object)
            return Empty(type);
        if (contracts.IsReportable(type) || (isReleased && (contracts.HasReleaseHalf(type) || contracts.IsRented(type) || contracts.IsLease(type))))
            return OnlyCarries(type) && Inside(type, depth) is var inside && HasSingleCopies(inside) ? inside : new Shape(ShapeKind.Copy, type, null, ImmutableArray<(string, Shape)>.Empty);
        return Inside(type, depth);
    }

    /// <summary>A collection, task or tuple of the framework, or a record without a release of its own: who reports it reports the copies in it.</summary>
    private bool OnlyCarries(ITypeSymbol type) =>
        IsSystem(type) || (type.IsRecord && !contracts.HasReleaseHalf(type));

    private bool HasSingleCopies(Shape shape) =>
        shape.Innermost is var inner && (inner.Kind == ShapeKind.Copy ? contracts.IsSingleCopy(inner.Type) : inner.Parts.Any(part => HasSingleCopies(part.Shape)));

    /// <summary>The shape that the type has by what is in it.</summary>
    private Shape Inside(ITypeSymbol type, int depth)
    {
        if (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
            return Find(nullable.TypeArguments[0], depth + 1);
        if (type.IsUnion)
            return Unions.CasesOf(type).Select(one => Find(one, depth + 1)).FirstOrDefault(shape => shape.HasCopies) ?? Empty(type);
        if ((TaskResult(type) ?? ConfiguredResult(type)) is { } result)
            return Around(ShapeKind.Task, type, Find(result, depth + 1));
        if (type.IsTupleType && type is INamedTypeSymbol tuple)
            return OfParts(type, tuple.TupleElements.Select(e => (e.CorrespondingTupleField?.Name ?? e.Name, e.Type)), depth);
        if (type is IArrayTypeSymbol array)
            return Around(ShapeKind.Collection, type, Find(array.ElementType, depth + 1));
        if (type is ITypeParameterSymbol generic)
            return generic.ConstraintTypes.Select(constraint => Find(constraint, depth + 1)).FirstOrDefault(shape => shape.HasCopies) ?? Empty(type);
        if (type is not INamedTypeSymbol named)
            return Empty(type);
        if (InlineArray(named) is { } slots)
            return Around(ShapeKind.Collection, type, Find(slots.Element, depth + 1));
        if (named.IsAnonymousType)
            return OfParts(type, named.GetMembers().OfType<IPropertySymbol>().Select(p => (p.Name, p.Type)), depth);
        if (named.OriginalDefinition.MetadataName == "PriorityQueue`2")
            return Around(ShapeKind.Collection, type, Find(named.TypeArguments[0], depth + 1));
        if (named is { MetadataName: "KeyValuePair`2", TypeArguments: [var key, var held] })
            return Find(held, depth + 1) is { HasCopies: true } value ? new Shape(ShapeKind.Tuple, type, null, [("Key", Empty(key)), ("Value", value)]) : Empty(type);
        if (named is { Name: "Tuple", ContainingNamespace.Name: "System" })
            return OfParts(type, named.TypeArguments.Select((item, i) => ("Item" + (i + 1), item)), depth);
        if (IsHolder(named))
            return Around(ShapeKind.Collection, type, Find(ElementOf(named)!, depth + 1));
        if ((SequenceElement(named) ?? (IsSystem(named) || (plain is null && IsOwner(named)) ? null : EnumerationOf(named).Current?.Type)) is { } element && !(plain is not null && IsOwner(named)))
        {
            var inner = element is INamedTypeSymbol { MetadataName: "KeyValuePair`2" } pair ? InPair(pair, depth + 1) : Find(element, depth + 1);
            return Around(IsLazy(named) ? ShapeKind.Sequence : ShapeKind.Collection, type, inner);
        }

        if (named.IsRecord)
        {
            // What a property owns is the object's, not a part that goes where the record goes; what one computes, or copies anew, is no part at all.
            return OfParts(
                type,
                PropertiesOf(named)
                    .Where(p => !p.IsStatic && !p.IsIndexer && IsStored(p) && contracts.For(p) is { Owns: null, Tracks: null }).Select(p => (p.Name, p.Type))
                    .Concat(named.GetMembers().OfType<IFieldSymbol>().Where(f => f is { IsStatic: false, DeclaredAccessibility: not Accessibility.Private } && contracts.For(f).Owns is null).Select(f => (f.Name, f.Type))),
                depth);
        }

        return plain is not null ? OfHolder(named, depth) : Empty(type);
    }

    /// <summary>What a dictionary holds: its values; where these have no copies and it is handed out as a whole, the copies that are its keys.</summary>
    private Shape InPair(INamedTypeSymbol pair, int depth) =>
        Find(pair.TypeArguments[1], depth) is var value && (value.HasCopies || !SymbolEqualityComparer.Default.Equals(pair.TypeArguments[0], Argument)) ? value : Find(Argument!, depth);

    /// <summary>The record's properties and those of the records that it derives from; a name counts once.</summary>
    private static IEnumerable<IPropertySymbol> PropertiesOf(INamedTypeSymbol record)
    {
        var properties = new List<IPropertySymbol>();
        for (var type = record; type is { IsRecord: true }; type = type.BaseType)
            properties.AddRange(type.GetMembers().OfType<IPropertySymbol>().Where(p => properties.All(known => known.Name != p.Name)));
        return properties;
    }

    /// <summary>The property has a field of its own; of one that is not in source nobody knows.</summary>
    private static bool IsStored(IPropertySymbol property) => property.Name != "EqualityContract" &&
        (property.DeclaringSyntaxReferences.IsEmpty || property.BackingField() is not null);

    private Shape OfParts(ITypeSymbol type, IEnumerable<(string Name, ITypeSymbol Type)> parts, int depth)
    {
        // Nothing comes out of a writer, a weak reference keeps nothing, and texts or numbers beside a copy only say something of it, whatever report would take them.
        var shapes = parts.Select(p => (p.Name, Shape: p.Type.MetadataName is "ChannelWriter`1" or "WeakReference`1" ? Empty(p.Type) : Find(p.Type, depth + 1))).ToImmutableArray();
        if (shapes.Any(p => p.Shape.HasCopies && !PlainTypes.IsPlain(p.Shape.Type)))
            shapes = [.. shapes.Select(p => PlainTypes.IsPlain(p.Shape.Type) ? (p.Name, Empty(p.Shape.Type)) : p)];
        return shapes.Any(p => p.Shape.HasCopies) ? new Shape(ShapeKind.Tuple, type, null, shapes) : Empty(type);
    }

    private static Shape Around(ShapeKind kind, ITypeSymbol type, Shape inner) =>
        inner.HasCopies ? new Shape(kind, type, inner, ImmutableArray<(string, Shape)>.Empty) : Empty(type);

    /// <summary>The result type of <c>Task&lt;T&gt;</c> and <c>ValueTask&lt;T&gt;</c>.</summary>
    public static ITypeSymbol? TaskResult(ITypeSymbol type) =>
        type is INamedTypeSymbol { OriginalDefinition: { MetadataName: "Task`1" or "ValueTask`1", ContainingNamespace.Name: "Tasks" } } task
            ? task.TypeArguments[0]
            : null;

    private static ITypeSymbol? ConfiguredResult(ITypeSymbol type) =>
        type is INamedTypeSymbol { MetadataName: "ConfiguredTaskAwaitable`1" or "ConfiguredValueTaskAwaitable`1", TypeArguments: [var result] } ? result : null;

    /// <summary>The type is a BCL container that is not itself enumerable: a channel, <c>Lazy</c>, a completion source, memory.</summary>
    private static bool IsHolder(INamedTypeSymbol type) =>
        HoldsOne(type) || IsSpanOrMemory(type) || (type.MetadataName is "Channel`1" or "Channel`2" or "ChannelWriter`1" or "ChannelReader`1" or "ThreadLocal`1" && IsSystem(type));

    /// <summary>Of the containers, those that hold one value at most.</summary>
    public static bool HoldsOne(ITypeSymbol type) =>
        type.OriginalDefinition.MetadataName is "Lazy`1" or "TaskCompletionSource`1" or "StrongBox`1" or "AsyncLocal`1" or "WeakReference`1" && IsSystem(type);

    public static bool IsLazy(ITypeSymbol type) =>
        type.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T ||
        type.OriginalDefinition.MetadataName is "IAsyncEnumerable`1" or "IQueryable`1" or "ParallelQuery`1" or "ConfiguredCancelableAsyncEnumerable`1" || IsEnumerator(type) ||
        (type.AllInterfaces.Any(parent => parent.MetadataName == "IAsyncEnumerable`1") && !type.AllInterfaces.Any(parent => parent.MetadataName is "ICollection`1" or "IReadOnlyCollection`1"));

    /// <summary>An enumerator that is known by its interface alone, or is somebody's own and nothing else.</summary>
    public static bool IsEnumerator(ITypeSymbol type) => (type.TypeKind == TypeKind.Interface || (!IsSystem(type) && EnumerationOf(type).Start is null)) && type.SelfAndBases().Any(part => part.MetadataName is "IEnumerator`1" or "IAsyncEnumerator`1");

    /// <summary>What the slots of an inline array hold, and how many there are.</summary>
    public static (ITypeSymbol Element, long Length)? InlineArray(ITypeSymbol? type) =>
        type is { TypeKind: TypeKind.Struct } &&
        type.GetAttributes().FirstOrDefault(a => a.AttributeClass?.Name == "InlineArrayAttribute") is { ConstructorArguments: [{ Value: int length }] } &&
        type.GetMembers().OfType<IFieldSymbol>().FirstOrDefault(f => !f.IsStatic) is { } slot
            ? (slot.Type, length)
            : null;

    /// <summary>The element type of an enumerable, a span or another of the framework's containers.</summary>
    public static ITypeSymbol? ElementOf(ITypeSymbol type) => type is INamedTypeSymbol named && IsHolder(named) ? HeldIn(named) : SequenceElement(type);

    /// <summary>The members by which the compiler goes through a value of the type, whether that implements an interface for it or not.</summary>
    public static (IMethodSymbol? Start, IPropertySymbol? Current) EnumerationOf(ITypeSymbol? type)
    {
        var start = type?.SelfAndBases().SelectMany(part => part.GetMembers("GetEnumerator")).OfType<IMethodSymbol>().FirstOrDefault(method => method.Parameters.IsEmpty);
        return (start, start?.ReturnType.SelfAndBases().SelectMany(part => part.GetMembers("Current")).OfType<IPropertySymbol>().FirstOrDefault());
    }

    /// <summary>The element type of an enumerable.</summary>
    public static ITypeSymbol? SequenceElement(ITypeSymbol type)
    {
        if (type is IArrayTypeSymbol array)
            return array.ElementType;
        if (InlineArray(type) is { } slots)
            return slots.Element;
        if (type is not INamedTypeSymbol named || PlainTypes.IsScalar(type))
            return null;
        foreach (var candidate in named.AllInterfaces.Insert(0, named))
        {
            if (candidate.OriginalDefinition.SpecialType is SpecialType.System_Collections_Generic_IEnumerable_T ||
                candidate is { Arity: 1, Name: "IAsyncEnumerable" or "ConfiguredCancelableAsyncEnumerable" or "IEnumerator" or "IAsyncEnumerator" })
            {
                return candidate.TypeArguments[0];
            }
        }

        return null;
    }
}
