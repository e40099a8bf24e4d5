using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Lowering;

/// <summary>The types, fields and callees of one group of files. Not thread-safe.</summary>
internal sealed class LoweringContext(
    Compilation compilation,
    MemoryContracts contracts,
    TypeShapes shapes,
    CancellationToken cancellation
)
{
    private readonly Dictionary<ITypeSymbol, SourceType> _types = new(SymbolEqualityComparer.IncludeNullability);
    private readonly Dictionary<SyntaxTree, SemanticModel> _models = [];
    private readonly Dictionary<ISymbol, NameIndex> _names = new(SymbolEqualityComparer.Default);

    public Compilation Compilation => compilation;

    public MemoryContracts Contracts => contracts;

    public TypeShapes Shapes => shapes;

    public CancellationToken Cancellation => cancellation;

    public FieldTable Fields => field ??= new(this);

    public CalleeTable Callees => field ??= new(this);

    public Layouts Layouts => field ??= new(this);

    [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(type))]
    public SourceType? TypeOf(ITypeSymbol? type) =>
        type is null ? null
        : _types.TryGetValue(type, out var known) ? known
        : _types[type] = new(type, this);

    /// <summary>Reuses a model of the host, which may have bound some bodies already.</summary>
    public void Use(SemanticModel model) => _models[model.SyntaxTree] = model;

    public SemanticModel ModelOf(SyntaxTree tree) =>
        _models.TryGetValue(tree, out var model) ? model : _models[tree] = compilation.GetSemanticModel(tree);

    /// <summary>The names in the outermost type around a member.</summary>
    public NameIndex NamesAround(ISymbol member)
    {
        while (member.ContainingType is { } outer)
            member = outer.OriginalDefinition;
        return _names.TryGetValue(member, out var index) ? index : _names[member] = new(member);
    }
}
