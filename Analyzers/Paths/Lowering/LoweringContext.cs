using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Flows;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>The types, fields and callees that one analysis has lowered. Not thread-safe.</summary>
internal sealed class LoweringContext(Project project, InferredContracts inferred, CancellationToken cancellation)
{
    private readonly Dictionary<ITypeSymbol, SourceType> _types = new(SymbolEqualityComparer.IncludeNullability);
    private readonly Dictionary<ISymbol, NameIndex> _names = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, SizeFlows> _sizeFlows = new(SymbolEqualityComparer.Default);

    private FlowTable? _flows;

    public Project Project => project;

    public Compilation Compilation => project.Compilation;

    public MemoryContracts Contracts => project.Contracts;

    public InferredContracts Inferred { get; private set; } = inferred;

    /// <summary>The code is lowered for the check of a counter, with the models of <c>Weighed.models</c>.</summary>
    public bool IsForCounter { get; init; }

    public TypeShapes Shapes => project.Shapes;

    public CancellationToken Cancellation { get; set; } = cancellation;

    public FieldTable Fields => field ??= new(this);

    public CalleeTable Callees => field ??= new(this);

    public Layouts Layouts => field ??= new(this);

    public Leases Leases => field ??= new(this);

    public Refunds Refunds => field ??= new(this);

    public MemberIndex Index => field ??= new(this);

    public FlowTable Flows => _flows ??= new(new FlowFacts(this, Inferred));

    /// <summary>Takes over new inferred facts. The lowered code stays, because it reads them from its fields, callees and types.</summary>
    public void Adopt(InferredContracts facts)
    {
        (Inferred, _flows) = (facts, null);
        _sizeFlows.Clear();
        foreach (var type in _types.Values)
            type.ForgetOwnership();
        Index.ForgetInferred();
        Fields.UpdateOwnership();
        Callees.UpdateInferredTraits();
    }

    [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(type))]
    public SourceType? TypeOf(ITypeSymbol? type) =>
        type is null ? null
        : _types.TryGetValue(type, out var known) ? known
        : _types[type] = new(type, this);

    /// <summary>A number that a gauge returns is a counter only for its own check. It reports no copy.</summary>
    public bool IsCounter(ISymbol? member) =>
        Contracts.For(member).Counts
        || (IsForCounter && member is not null && project.GaugedCounters.Contains(member.OriginalDefinition));

    /// <summary>A written attribute wins.</summary>
    public PortionContract? OwnershipOf(ISymbol member) =>
        Contracts.For(member).Owns
        ?? (Inferred.OwnedFields.TryGetValue(member.StorageDefinition(), out var portion) ? new(portion) : null);

    public SizeFlows SizeFlowsOf(INamedTypeSymbol type) =>
        type.ContainingType is { } outer ? SizeFlowsOf(outer)
        : _sizeFlows.TryGetValue(type, out var flows) ? flows
        : _sizeFlows[type] = new(this, type);

    public SemanticModel ModelOf(SyntaxTree tree) => project.ModelOf(tree);

    /// <summary>The names in the outermost type around a member.</summary>
    public NameIndex NamesAround(ISymbol member)
    {
        var type = member.OutermostType();
        return _names.TryGetValue(type, out var index) ? index : _names[type] = new(type.DeclaringSyntaxReferences);
    }
}
