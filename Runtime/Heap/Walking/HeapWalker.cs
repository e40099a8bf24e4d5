namespace MemTrace;

/// <summary>A depth-first search of the heap, beside a running program. It runs none of the objects' code. Not thread-safe.</summary>
/// <remarks>
/// <para>
/// A policy decides where the search starts and stops, and who is charged. For each reference, it calls <see cref="Mark"/> and
/// <see cref="Enter"/>. It then takes objects from <see cref="Pop"/>, and has <see cref="Read"/> pass it their references.
/// </para>
/// <para>
/// A collection can make the marks stale, which voids the attempt. A walk with a budget gives up after a few attempts, or when
/// the budget is used up. It stays so, and each later <see cref="TryRun"/> fails at once.
/// </para>
/// </remarks>
internal sealed class HeapWalker(WalkOptions options, WalkScratch scratch)
{
    /// <summary>So many objects are marked by identity in any case.</summary>
    public const int FirstByIdentity = 1 << 15;

    // The attempts after these mark by identity as far as the budget allows, which no collection voids.
    private const int AttemptsByAddress = 2;
    private const int MaxAttempts = 4;

    private const int StepsBetweenChecks = 256;

    private readonly VisitedSet _visited = scratch.Visited;
    private readonly WalkStack _pending = scratch.Pending;
    private readonly int _maxObjects = options.MaxObjects;
    private int _stepsToCheck = StepsBetweenChecks;
    private long _seenBytes;
    private bool _isStale;

    public HeapWalker(WalkOptions options)
        : this(options, new WalkScratch()) { }

    public WalkOptions Options => options;

    /// <summary>Why the walk has given up, as a sentence. Null if it has not.</summary>
    public string? GiveUpReason { get; private set; }

    /// <summary>The objects that were marked since <see cref="BeginPart"/>.</summary>
    public int Objects { get; private set; }

    /// <summary>The objects that were left out since <see cref="TryBeginPass"/>, because their type cannot be read.</summary>
    public int SkippedObjects { get; private set; }

    public bool HasTooManyObjects => Objects > _maxObjects;

    /// <summary>Whether it is of any use to go on with the present part.</summary>
    public bool MayGoOn => !_isStale && GiveUpReason is null && !HasTooManyObjects;

    /// <summary>Repeats an attempt until no collection has voided it. Afterwards, the walk refers to none of the objects.</summary>
    /// <returns>False if the walk has given up. The last attempt is then void.</returns>
    public bool TryRun(Action attempt)
    {
        try
        {
            int maxByIdentity = options.Budget?.MaxByIdentity ?? int.MaxValue;
            for (int number = 0; number < MaxAttempts && GiveUpReason is null; number++)
            {
                _visited.Reset(number < AttemptsByAddress ? FirstByIdentity : maxByIdentity, maxByIdentity);
                _isStale = false;
                TryBeginPass();
                attempt();
                if (!_isStale && !_visited.IsStale())
                    return GiveUpReason is null;
            }

            GiveUpReason ??= "The reading gave up, because garbage collections kept moving the objects.";
            return false;
        }
        finally
        {
            _visited.Clear();
            _pending.Clear();
        }
    }

    /// <summary>Forgets all marks, so that the same objects can be walked again. Returns false if the attempt is void.</summary>
    public bool TryBeginPass()
    {
        _isStale |= _visited.IsStale();
        _visited.Clear();
        (_seenBytes, SkippedObjects) = (0, 0);
        BeginPart();
        return MayGoOn;
    }

    /// <summary>Drops what is pending, and gives the next objects their own <see cref="WalkOptions.MaxObjects"/>.</summary>
    public void BeginPart()
    {
        _pending.Clear();
        Objects = 0;
    }

    /// <returns>False if the object is marked already.</returns>
    public bool Mark(object value)
    {
        if (!_visited.Add(value))
            return false;

        Objects++;
        return true;
    }

    /// <summary>Notes an object whose type cannot be read.</summary>
    public void Skip(object value) => SkippedObjects += Mark(value) ? 1 : 0;

    /// <summary>Makes the references of a marked object pending, and returns its own bytes.</summary>
    public long Enter(object value, TypeFacts type)
    {
        long bytes = type.BytesOf(value);
        _seenBytes += bytes;
        _pending.Push(value, type);
        return bytes;
    }

    /// <summary>Null if nothing is pending, or the walk may not go on.</summary>
    public object? Pop() => TryStep() && !_pending.IsEmpty ? _pending.Pop() : null;

    /// <summary>Whether the walk may read one more object. A policy with a queue of its own asks in place of <see cref="Pop"/>.</summary>
    public bool TryStep()
    {
        if (--_stepsToCheck == 0)
            Check();
        return MayGoOn;
    }

    /// <inheritdoc cref="WalkStack.Read"/>
    public void Read(object popped, TypeFacts type, IReferenceVisitor visitor) => _pending.Read(popped, type, visitor);

    private void Check()
    {
        _stepsToCheck = StepsBetweenChecks;
        _isStale |= _visited.IsStale();
        GiveUpReason ??= options.Budget?.FindExcess(_seenBytes);
    }
}
