using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

/// <summary>What a type says about the size of its values. A later one is better evidence of bulk data.</summary>
internal enum Payload
{
    None,

    /// <summary>A string, an <c>object</c>, a type parameter, or an object with a list of numbers.</summary>
    Possible,

    /// <summary>A buffer that is some objects away, or that only a derived class has. Or a stream, which may be a file.</summary>
    Indirect,

    /// <summary>A buffer, or an object that has one.</summary>
    Buffer,
}

/// <summary>Tells bulk data from small objects. It is stricter than the holder analysis, which trusts the user's annotation.</summary>
internal sealed class Payloads(SolutionCode code)
{
    /// <summary>Beyond that, nearly every object leads to some buffer.</summary>
    private const int MaxDepth = 3;

    /// <summary>An entry may know its cache, its lock and its neighbors.</summary>
    private const int MaxCollaborators = 3;

    private readonly Dictionary<(ValueShape, int), ISymbol?> _buffers = [];
    private readonly Dictionary<ValueShape, bool> _hasAny = [];

    public Payload In(ITypeSymbol type) => Of(type).Payload;

    public CachedValue Of(ITypeSymbol type)
    {
        // Of equal parts the last one is named, because a value comes after its key.
        var (payload, evidence) = ContentsOf(type).Reverse().Select(Of).DefaultIfEmpty().MaxBy(part => part.Payload);
        return new(type, payload, evidence ?? type);
    }

    /// <summary>Whether the holder analysis finds payload in the value. Of an image whose pixels are out of sight, it would follow only names.</summary>
    public bool IsFollowed(CachedValue value)
    {
        var shape = code.Shapes.Of(value.Type);
        var evidence = value.Evidence as ITypeSymbol ?? AccessSlot.TypeOf(value.Evidence)!;
        var hidesPixels = ContentsOf(evidence).Any(IsPicture) && !code.Shapes.Has(shape, ShapeKind.Bytes);
        return !hidesPixels && new PayloadTypes(code.Shapes).In(shape, new()).Any();
    }

    /// <summary>Whether the type is known to have no buffer, however deep. A member that reads it then makes its buffers itself.</summary>
    public bool LacksBuffers(ITypeSymbol storage) =>
        In(storage) < Payload.Indirect
        && code.Shapes.Of(storage) is { Kind: ShapeKind.Container } shape
        && !((ShapeKind[])[ShapeKind.Bytes, ShapeKind.Any, ShapeKind.Library, ShapeKind.Delegate]).Any(kind =>
            code.Shapes.Has(shape, kind)
        )
        && !ContentsOf(storage).Any(part => part.Type.IsAbstract);

    /// <summary>Whether a value leads to a buffer, a string or an open type, however deep. Hashes are no payload.</summary>
    public bool HasAny(ITypeSymbol value) =>
        _hasAny.GetOrCompute(code.Shapes.Of(value), _ =>
            Graphs
                .Closure(ContentsOf(value), part => IsHash(part) ? [] : PartsOf(part))
                .Exists(part => part.Kind is ShapeKind.Bytes or ShapeKind.Text or ShapeKind.Any && !IsHash(part))
        );

    /// <summary>Whether each object with payload in the value does work, as a connection does, so that its buffers are only tools.</summary>
    public bool IsService(ITypeSymbol value) =>
        ContentsOf(value).Where(part => Of(part).Payload >= Payload.Indirect).ToList() is [_, ..] parts
        && parts.TrueForAll(part => CollaboratorsOf(part).Count() > MaxCollaborators);

    /// <summary>Whether it has only methods, as a decoder does. What it returns is then new.</summary>
    public bool IsStateless(ValueShape value) =>
        value is { Kind: ShapeKind.Object, Parts: [], Type: INamedTypeSymbol { IsGenericType: false } }
        && !DataOf(value.Type).Any()
        && In(value.Type) == Payload.None;

    private (Payload Payload, ISymbol? Evidence) Of(ValueShape value) =>
        value switch
        {
            _ when IsHash(value) => default,
            _ when (BufferIn(value, depth: 1) ?? BufferInContentOf(value)) is { } buffer => (Payload.Buffer, buffer),
            { Kind: ShapeKind.Bytes, Type.Name: nameof(FileStream) } => default,
            { Kind: ShapeKind.Bytes, Type: IArrayTypeSymbol or { Name: nameof(Stream) } } => (
                Payload.Indirect,
                value.Type
            ),
            _ when BufferIn(value, MaxDepth) is { } buffer => (Payload.Indirect, buffer),
            { Kind: ShapeKind.Any or ShapeKind.Text } => (Payload.Possible, value.Type),
            _ when code.Shapes.Has(value, ShapeKind.Bytes, depth: 1) => (Payload.Possible, value.Type),
            _ => default,
        };

    /// <summary>The type of a buffer, or the member that has one. Null if there is none.</summary>
    private ISymbol? BufferIn(ValueShape value, int depth) => _buffers.GetOrCompute((value, depth), _ => IsBuffer(value)
            || IsPicture(value)
                ? value.Type
            : depth > 0 && !IsHash(value) ? BufferIn(value, depth - 1) ?? BufferInside(value.Type, depth - 1)
            : null);

    private ISymbol? BufferInside(ITypeSymbol type, int depth)
    {
        var data = DataOf(type).ToList();
        var subtypes = type.IsAbstract && code.Shapes.HasSource(type) ? code.Shapes.SubtypesOf(type) : [];
        return data.Find(IsNamedBuffer) ?? MainBuffer(data.Concat(subtypes), depth);
    }

    /// <summary>A record around a <c>Body</c> stands for that object, however it keeps its bytes.</summary>
    private ISymbol? BufferInContentOf(ValueShape value) =>
        MainBuffer(DataOf(value.Type).Where(member => Vocabulary.Content.Is(member.Name)), MaxDepth - 1);

    private ISymbol? MainBuffer(IEnumerable<ISymbol> membersOrTypes, int depth) =>
        (
            from outer in membersOrTypes
            from part in ContentsOf(outer as ITypeSymbol ?? AccessSlot.TypeOf(outer)!)
            let buffer = BufferIn(part, depth)
            where buffer is not null
            select buffer is ITypeSymbol ? outer : buffer
        ).MaxBy(member => Vocabulary.Content.IsIn(member.Name) || Vocabulary.Value.IsIn(member.Name));

    private IEnumerable<ValueShape> PartsOf(ValueShape value) =>
        from form in value.Kind == ShapeKind.Object ? value.SelfAndSubtypes : [value]
        from member in DataOf(form.Type.OriginalDefinition)
        from part in ContentsOf(AccessSlot.TypeOf(member)!)
        select part;

    /// <summary>The kinds of objects that it keeps to itself. A record exposes its parts.</summary>
    private IEnumerable<ValueShape> CollaboratorsOf(ValueShape value) =>
        value
            .Type.SelfAndBases()
            .Where(code.Shapes.HasSource)
            .SelectMany(type => type.GetMembers())
            .OfType<IFieldSymbol>()
            .Where(field =>
                field
                    is {
                        DeclaredAccessibility: not Accessibility.Public,
                        IsStatic: false,
                        AssociatedSymbol: null,
                        Type.IsReferenceType: true
                    }
            )
            .Select(field => code.Shapes.Of(field.Type))
            .Where(other => other.Kind is ShapeKind.Object or ShapeKind.Library)
            .Distinct();

    private IEnumerable<ValueShape> ContentsOf(ITypeSymbol type) =>
        code.Shapes.Of(type).Contents().Select(part => part.Shape);

    /// <summary><c>Stream Body</c> or <c>T[] Data</c>: the name says what the type leaves open.</summary>
    private bool IsNamedBuffer(ISymbol member) =>
        code.Shapes.Of(AccessSlot.TypeOf(member)!)
            is { Kind: ShapeKind.Bytes }
                or { Type: IArrayTypeSymbol { ElementType: ITypeParameterSymbol } }
        && Vocabulary.Content.IsIn(member.Name);

    private static bool IsHash(ValueShape value) => Vocabulary.Hashes.IsIn(value.Type.Name);

    /// <summary>A graphics library keeps the pixels behind a handle, so no member shows them.</summary>
    private static bool IsPicture(ValueShape value) =>
        value.Kind == ShapeKind.Library && Vocabulary.Picture.IsIn(value.Type.Name);

    /// <summary>Bytes, samples and vectors are bulk data. A list of integers is more often a list of ids.</summary>
    private static bool IsBuffer(ValueShape value) =>
        value
            is { Kind: ShapeKind.Bytes }
                and (
                    {
                        Parts: [
                            {
                                Type.SpecialType: SpecialType.System_Byte
                                    or SpecialType.System_Single
                                    or SpecialType.System_Double
                            },
                        ]
                    }
                    or { Type.Name: nameof(MemoryStream) }
                    or { IsOutput: false, Parts: [] }
                );

    private IEnumerable<ISymbol> DataOf(ITypeSymbol value) =>
        from type in value.SelfAndBases()
        where code.Shapes.HasSource(type) || !FrameworkTypes.IsSystem(type)
        from member in type.GetMembers()
        where member is IFieldSymbol or IPropertySymbol && !member.IsStatic && !Vocabulary.Identifier.IsIn(member.Name)
        select member;
}
