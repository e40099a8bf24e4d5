using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Rules.Contracts;

/// <summary>Finds the array and memory fields that a size does not depend on.</summary>
internal sealed class LeftOutBuffers
{
    private readonly TypeValues _values;
    private readonly List<ISymbol> _buffers;

    /// <summary>All that the size reads, through the members that it calls and the numbers that the type stores.</summary>
    private readonly HashSet<ISymbol> _inputs;

    private LeftOutBuffers(ISymbol size, List<ISymbol> buffers, TypeValues values)
    {
        (_values, _buffers) = (values, buffers);
        _inputs = new(
            Graphs.Closure([size], input => SourcesOf(input).SelectMany(TypeValues.SymbolsIn)),
            SymbolEqualityComparer.Default
        );
    }

    /// <summary>Empty also for a size that reads no buffer, because that one is computed in another way.</summary>
    public static List<ISymbol> Of(ISymbol size, SemanticModel file, CancellationToken cancellation)
    {
        var measured = size.IsStatic
            ? (size as IMethodSymbol)?.Parameters.FirstOrDefault()?.Type
            : ExtensionBlocks.Receiver(size)?.Type ?? size.ContainingType;
        if (
            measured?.OriginalDefinition is not INamedTypeSymbol type
            || !SymbolFacts.Same(type.ContainingAssembly, size.ContainingAssembly)
        )
            return [];
        var buffers = type.GetMembers()
            .OfType<IFieldSymbol>()
            .Where(field =>
                !field.IsStatic && (field.Type is IArrayTypeSymbol || BufferTypes.IsView(field.Type.WithoutNullable()))
            )
            .Select(field => field.AssociatedSymbol ?? (ISymbol?)CapturedParameters.In(field) ?? field)
            .ToList();
        return buffers.Count < 2 ? [] : new LeftOutBuffers(size, buffers, new(type, file, cancellation)).Find(type);
    }

    /// <summary>The buffer that an expression is a view of, or else the expression.</summary>
    private static IOperation WholeOf(IOperation value)
    {
        var inner = value switch
        {
            IConversionOperation conversion => conversion.Operand,
            ICoalesceOperation choice => choice.Value,
            _ when !BufferTypes.IsView(value.Type?.WithoutNullable()) => null,
            IImplicitIndexerReferenceOperation slice => slice.Instance,
            IInvocationOperation call when call.TargetMethod.IsLibrary() => call.Instance
                ?? call.Arguments.FirstOrDefault()?.Value,
            IObjectCreationOperation { Arguments: [var array, ..] } => array.Value,
            _ => null,
        };
        return inner is null ? value : WholeOf(inner);
    }

    private static bool IsEmptyOrShared(IOperation value) =>
        value
            is IDefaultValueOperation
                or ILiteralOperation
                or ICollectionExpressionOperation { Elements: [] }
                or IMemberReferenceOperation { Member.IsStatic: true }
        || (value is IInvocationOperation { TargetMethod: { Name: nameof(Array.Empty) } method } && method.IsLibrary());

    private static bool IsSetFromOutside(ISymbol buffer) =>
        buffer
            is IParameterSymbol
                or IPropertySymbol { SetMethod.DeclaredAccessibility: not Accessibility.Private }
                or IFieldSymbol { IsReadOnly: false, DeclaredAccessibility: not Accessibility.Private };

    private List<ISymbol> Find(INamedTypeSymbol type)
    {
        // An abstract member of the type may read any buffer.
        var isOpen = _inputs.Any(input => input.IsAbstract && SymbolFacts.Same(input.ContainingType, type));
        return isOpen || !_buffers.Exists(_inputs.Contains) ? [] : _buffers.FindAll(IsLeftOut);
    }

    /// <summary>A buffer's own length is all that counts of it. Two arrays that were made with one length are still two.</summary>
    private IEnumerable<IOperation> SourcesOf(ISymbol input) =>
        IsBuffer(input) ? [] : _values.CodeOf(input).Concat(_values.AssignedTo(input));

    private bool IsBuffer(ISymbol? symbol) => _buffers.Contains(symbol, SymbolEqualityComparer.Default);

    private bool IsLeftOut(ISymbol buffer)
    {
        var values = _values.AssignedTo(buffer).Select(WholeOf).Where(value => !IsEmptyOrShared(value)).ToList();
        if (_inputs.Contains(buffer) || IsBehindInput(buffer))
            return false;
        return values is [] ? IsSetFromOutside(buffer) : !values.TrueForAll(IsCovered);
    }

    /// <summary>The value is another name for a buffer of the type, or the size has its length from the same variable.</summary>
    private bool IsCovered(IOperation value) =>
        (TypeValues.SymbolOf(value) is { } whole and not IMethodSymbol && (IsBuffer(whole) || IsBehindInput(whole)))
        || TypeValues
            .SymbolsIn(value)
            .Any(symbol =>
                _inputs.Contains(symbol) && symbol is not IMethodSymbol && symbol.IsInSource() && !IsBuffer(symbol)
            );

    /// <summary>The size reads a buffer that is this variable, or a view of it.</summary>
    private bool IsBehindInput(ISymbol variable) =>
        _buffers
            .Where(_inputs.Contains)
            .SelectMany(_values.AssignedTo)
            .Any(value => SymbolFacts.Same(TypeValues.SymbolOf(WholeOf(value)), variable));
}
