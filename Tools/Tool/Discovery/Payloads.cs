using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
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

    private readonly Dictionary<(Shape, int), bool> _hasBuffer = [];

    public Payload In(ITypeSymbol type) =>
        code.Shapes.Of(type).Contents().Select(part => Of(part.Shape)).DefaultIfEmpty().Max();

    private Payload Of(Shape value) =>
        value switch
        {
            _ when HasBuffer(value, depth: 1) => Payload.Buffer,
            { Kind: ShapeKind.Bytes, Type.Name: nameof(FileStream) } => Payload.None,
            { Kind: ShapeKind.Bytes, Type: IArrayTypeSymbol or { Name: nameof(Stream) } } => Payload.Indirect,
            _ when HasBuffer(value, MaxDepth) => Payload.Indirect,
            { Kind: ShapeKind.Any or ShapeKind.Text } => Payload.Possible,
            _ when code.Shapes.Has(value, ShapeKind.Bytes, depth: 1) => Payload.Possible,
            _ => Payload.None,
        };

    private bool HasBuffer(Shape value, int depth) =>
        _hasBuffer.GetOrCompute((value, depth), _ =>
            IsBuffer(value) || IsPicture(value) || (depth > 0 && HasBufferInside(value.Type, depth - 1))
        );

    private bool HasBufferInside(ITypeSymbol type, int depth)
    {
        var data = DataOf(type).ToList();
        var parts = data.Select(member => Slot.TypeOf(member)!)
            .Concat(type.IsAbstract && code.Shapes.HasSource(type) ? code.Shapes.SubtypesOf(type) : []);
        return data.Exists(IsNamedBuffer)
            || parts.SelectMany(part => code.Shapes.Of(part).Contents()).Any(part => HasBuffer(part.Shape, depth));
    }

    /// <summary><c>Stream Body</c> or <c>T[] Data</c>: the name says what the type leaves open.</summary>
    private bool IsNamedBuffer(ISymbol member) =>
        code.Shapes.Of(Slot.TypeOf(member)!)
            is { Kind: ShapeKind.Bytes }
                or { Type: IArrayTypeSymbol { ElementType: ITypeParameterSymbol } }
        && Vocabulary.Content.IsIn(member.Name);

    /// <summary>A graphics library keeps the pixels behind a handle, so no member shows them.</summary>
    private static bool IsPicture(Shape value) =>
        value.Kind == ShapeKind.Library && Vocabulary.Picture.IsIn(value.Type.Name);

    /// <summary>Bytes, samples and vectors are bulk data. A list of integers is more often a list of ids.</summary>
    private static bool IsBuffer(Shape value) =>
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
