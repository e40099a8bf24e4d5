using System.Reflection;

namespace MemTrace;

/// <summary>The objects of one walk by row and type, apart from those that only test doubles keep. Not thread-safe.</summary>
internal sealed class Census
{
    public Dictionary<CensusKey, CensusFigures> Figures { get; } = [];

    /// <summary>For a container's service or the event of an inner class, the fields through which the walk has reached that row.</summary>
    public HashSet<(string Row, string Field)> Fields { get; } = [];

    /// <summary>Some objects of the types that were asked for. It keeps them alive.</summary>
    public List<(CensusKey Key, ObjectSample Sample)> Samples { get; } = [];

    /// <summary>The bytes of all objects that the walk has read, also those of doubles.</summary>
    public long WalkedBytes { get; init; }

    /// <summary>The part of those that the growth test keeps for itself.</summary>
    public long RecordBytes { get; init; }

    public CensusFigures this[CensusKey key] => Figures.GetValueOrDefault(key);

    /// <summary>The bytes that some objects have gained since an earlier census, with or without their spare capacity.</summary>
    public long GainOf(CensusKey key, Census earlier) =>
        Math.Max(this[key].Bytes - earlier[key].Bytes, this[key].UsedBytes - earlier[key].UsedBytes);

    public void Add(CensusKey key, CensusFigures figures) => Figures[key] = this[key] + figures;
}

/// <summary>The objects of one type in one row.</summary>
/// <param name="Row">The name of the row. A service of the framework has its own, however small it is.</param>
/// <param name="Type">Their type.</param>
/// <param name="IsShared">Whether the test's own roots do not reach them. They may then be another test's.</param>
internal readonly record struct CensusKey(string Row, ObjectKind Type, bool IsShared)
{
    /// <summary>The live bytes that no walk reads.</summary>
    public static CensusKey Rest { get; } = new(HolderNames.RestOfHeap, new(typeof(object)), IsShared: true);

    /// <summary>Only the runtime's own tables keep them.</summary>
    public static CensusKey Assemblies { get; } =
        new(HolderNames.LoadedAssemblies, new(typeof(Assembly)), IsShared: true);
}

/// <param name="Count">How many objects there are.</param>
/// <param name="Bytes">Their own heap bytes.</param>
/// <param name="WatchedBytes">The part of those that is the content of buffers which only a watch counts.</param>
/// <param name="SpareBytes">The unused capacity that the row's collections have in arrays of this type.</param>
/// <param name="EmptyTailBytes">The zeros at the ends of those arrays that the test's own roots do not reach.</param>
internal readonly record struct CensusFigures(
    long Count = 0,
    long Bytes = 0,
    long WatchedBytes = 0,
    long SpareBytes = 0,
    long EmptyTailBytes = 0
)
{
    public long UsedBytes => Bytes - SpareBytes;

    public static CensusFigures operator +(CensusFigures left, CensusFigures right) =>
        new(
            left.Count + right.Count,
            left.Bytes + right.Bytes,
            left.WatchedBytes + right.WatchedBytes,
            left.SpareBytes + right.SpareBytes,
            left.EmptyTailBytes + right.EmptyTailBytes
        );
}

/// <summary>What a growth test wants from a walk, in place of rows.</summary>
/// <param name="Scope">Null to read only the roots. Otherwise the walk goes on through the whole process.</param>
/// <param name="SampledTypes">The types of which it keeps some objects.</param>
internal sealed record CensusRequest(ProcessScope? Scope, IReadOnlySet<ObjectKind>? SampledTypes = null)
{
    public RowType Describe(TypeFacts facts, bool isSkipped) =>
        new(facts, isSkipped)
        {
            Spare = SpareCapacity.Of(facts.Type),
            IsSampled = SampledTypes?.Contains(facts.Kind) == true,
        };
}
