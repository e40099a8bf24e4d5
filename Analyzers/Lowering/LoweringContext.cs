using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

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

    private readonly Dictionary<ISymbol, SizeFlows> _sizeFlows = new(SymbolEqualityComparer.Default);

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

    /// <summary>The private fields that are treated as owned although they have no attribute.</summary>
    public Dictionary<ISymbol, MemoryPortion> Inferred { get; private init; } = new(SymbolEqualityComparer.Default);

    /// <summary>A new context in which more fields are owned.</summary>
    public LoweringContext Owning(IEnumerable<KeyValuePair<ISymbol, MemoryPortion>> fields)
    {
        var next = new LoweringContext(compilation, contracts, shapes, cancellation)
        {
            Inferred = Inferred.Concat(fields).ToDictionary(pair => pair.Key, pair => pair.Value, Inferred.Comparer),
        };
        foreach (var model in _models.Values)
            next.Use(model);
        return next;
    }

    public PortionContract? OwnershipOf(ISymbol member) =>
        contracts.For(member).Owns
        ?? (
            Inferred.TryGetValue(
                ((member as IFieldSymbol)?.AssociatedSymbol ?? member).OriginalDefinition,
                out var portion
            )
                ? new(portion)
                : null
        );

    public bool MayMatter(SyntaxNode node) => contracts.MayMatter(node) || UsesInferred(node);

    public bool MayAcquire(SyntaxNode node) => contracts.MayAcquire(node) || UsesInferred(node);

    private bool UsesInferred(SyntaxNode node) =>
        Inferred.Keys.Any(field =>
            node is CompilationUnitSyntax || NamesAround(field).Reaches(node, CapturedParameters.NameOf(field))
        );

    public SizeFlows SizeFlowsOf(INamedTypeSymbol type) =>
        type.ContainingType is { } outer ? SizeFlowsOf(outer)
        : _sizeFlows.TryGetValue(type, out var flows) ? flows
        : _sizeFlows[type] = new(this, type);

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
