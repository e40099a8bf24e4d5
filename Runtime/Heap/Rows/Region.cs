namespace MemTrace;

/// <summary>The objects that a recount has reached from one place, such as one field of one object. Not thread-safe.</summary>
/// <param name="name">The name of its row. Null if that is the parent's.</param>
/// <param name="parent">The region in which that place was found.</param>
/// <param name="kind">Who keeps its objects.</param>
internal sealed class Region(string? name, Region? parent, RegionKind kind)
{
    private Dictionary<RowType, TypeTally>? _tallies;
    private BufferSums _buffers;
    private BufferSums _smallArrays;

    public string? Name => name;

    public Region? Parent => parent;

    public RegionKind Kind => kind;

    /// <summary>The class that has the field. Only the end of the walk tells whether it is long-lived.</summary>
    public RowType? Owner { get; init; }

    public HolderField? Field { get; init; }

    /// <summary>Whether it is a service that the program refers to. Its name then holds only if a container has that service too.</summary>
    public bool IsBehindField { get; init; }

    /// <inheritdoc cref="CensusKey.IsShared"/>
    public bool IsShared { get; init; }

    /// <summary>The turn of a field.</summary>
    public Turn Turn { get; init; } = Turn.Fields;

    public IEnumerable<TypeTally> Tallies => _tallies?.Values ?? Enumerable.Empty<TypeTally>();

    public long Bytes => Tallies.Sum(tally => tally.Bytes);

    public BufferSums Buffers => _buffers;

    /// <summary>The arrays of bytes that are buffers only if their row has a pile of them.</summary>
    public BufferSums SmallArrays => _smallArrays;

    /// <summary>Adds the content of a buffer or a small array.</summary>
    public void AddBuffer(object value, long bytes, CoveredBuffers? covered)
    {
        ref BufferSums sums = ref bytes < TypeFacts.SmallestBuffer ? ref _smallArrays : ref _buffers;
        if (covered is null)
            sums += new BufferSums(bytes);
        else
            sums += covered.Classify(value, bytes);
    }

    /// <summary>Charges an object's own bytes.</summary>
    public TypeTally Charge(RowType type, object value, long bytes)
    {
        // A region is walked in long runs, so a type rarely needs a lookup.
        if (type.LastTally is not { } tally || tally.Region != this)
            type.LastTally = tally = TallyOf(type);
        tally.Count++;
        tally.Bytes += bytes;
        if (type.Spare is { } spare)
            tally.SpareBytes += spare.BytesOf(value);
        if (type.IsSampled)
            (tally.Sample ??= new()).Add(value, bytes);
        return tally;
    }

    public void Clear()
    {
        _buffers = _smallArrays = default;
        foreach (TypeTally tally in Tallies)
        {
            (tally.Count, tally.Bytes, tally.WatchedBytes) = (0, 0, 0);
            (tally.SpareBytes, tally.EmptyTailBytes, tally.Sample) = (0, 0, null);
        }
    }

    private TypeTally TallyOf(RowType type)
    {
        if (!(_tallies ??= []).TryGetValue(type, out TypeTally? tally))
            _tallies.Add(type, tally = new TypeTally(this, type.Facts));
        return tally;
    }
}

/// <summary>The objects of one type in one region.</summary>
internal sealed class TypeTally(Region region, TypeFacts type)
{
    public Region Region => region;

    public TypeFacts Type => type;

    public long Count { get; set; }

    public long Bytes { get; set; }

    /// <summary>The content of the buffers that only a watch counts.</summary>
    public long WatchedBytes { get; set; }

    /// <summary>The <see cref="SpareCapacity"/> of these objects. Only a census reads it.</summary>
    public long SpareBytes { get; set; }

    /// <summary>The <see cref="ArrayTail"/> of these arrays. Only a <see cref="ProcessSearch"/> reads it.</summary>
    public long EmptyTailBytes { get; set; }

    /// <summary>Null unless the type <see cref="RowType.IsSampled"/>.</summary>
    public ObjectSample? Sample { get; set; }
}
