namespace MemTrace;

/// <summary>What has grown while the same work was repeated. Immutable, and it refers to none of the program's objects.</summary>
public sealed class MemoryGrowth
{
    private readonly int _runs;
    private readonly Drift _drift;
    private readonly string[] _gaugeFaults;
    private readonly HeldMemory _walk;
    private readonly AcceptedHolders _accepted;

    internal MemoryGrowth(
        int runs,
        IEnumerable<GrowingHolder> holders,
        Drift drift,
        string[] gaugeFaults,
        HeldMemory walk,
        AcceptedHolders? accepted = null
    )
    {
        (_runs, _drift, _gaugeFaults, _walk) = (runs, drift, gaugeFaults, walk);
        _accepted = accepted ?? AcceptedHolders.None;
        Holders = [.. holders];
    }

    /// <summary>The rows that grow steadily, fastest first. What only test doubles keep is left out.</summary>
    public IReadOnlyList<GrowingHolder> Holders { get; }

    /// <summary>By how many bytes the count changes with each run, beyond what the rows explain.</summary>
    /// <remarks>It is positive if a release is lost, negative if one is repeated, and otherwise zero.</remarks>
    public double DriftBytesPerRun => _drift.BytesPerRun;

    private GrowingHolder[] Unaccepted => [.. Holders.Where(row => !_accepted.Includes(row.Name, row.Fields))];

    /// <summary>Accepts holders that are still filling up: <see cref="ThrowIfGrowing"/> of the result leaves them out.</summary>
    /// <remarks>A name may match nothing.</remarks>
    /// <inheritdoc cref="MemoryRecount.Without"/>
    public MemoryGrowth Without(params string[] holders) =>
        new(_runs, Holders, _drift, _gaugeFaults, _walk, _accepted.With(holders));

    /// <summary>Asserts that no row grows, and that the count does not drift.</summary>
    /// <exception cref="MemoryMismatchException">
    /// A row grows, the count drifts, a gauge of the roots is negative or cannot be read, or a walk is incomplete.
    /// </exception>
    public void ThrowIfGrowing()
    {
        if (Unaccepted.Length > 0 || DriftBytesPerRun != 0 || _gaugeFaults.Length > 0 || _walk.Failure is not null)
            throw new MemoryMismatchException(ToString());
    }

    /// <summary>The message of <see cref="ThrowIfGrowing"/>, or a sentence which says that nothing grows.</summary>
    public override string ToString()
    {
        string[] lines =
        [
            .. GrowthMessage.ForRows(Unaccepted, _runs),
            .. GrowthMessage.ForDrift(_drift),
            .. _gaugeFaults,
            .. MismatchMessage.ListGaps(_walk),
        ];
        return lines is [] ? $"Nothing grows in {MismatchMessage.Format(_runs)} runs." : string.Join('\n', lines);
    }
}
