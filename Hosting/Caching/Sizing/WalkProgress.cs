namespace MemTrace.Hosting;

/// <summary>What the present run of an <see cref="ObjectWalk"/> has counted, and how much of its budget it has used.</summary>
internal sealed class WalkProgress
{
    public WalkBudget Budget { get; private set; }

    public SizeSource Source { get; set; }

    /// <summary>The bytes of the entry, and of the shared objects that are being measured.</summary>
    public long Bytes { get; set; }

    /// <summary>The bytes of the shared objects whose records it holds.</summary>
    public long HeldBytes { get; set; }

    public int Steps { get; set; }

    /// <summary>How many arrays are being read, one inside the other.</summary>
    public int ArrayDepth { get; set; }

    public bool IsSampled { get; set; }

    public bool IsCutOff { get; private set; }

    /// <summary>With the shared objects. An element outside of a sample holds no record, so it must be paid in full.</summary>
    public long ReachedBytes => Bytes + HeldBytes;

    public bool IsOutOfSteps => Steps >= Budget.MaxSteps;

    public Confidence Confidence =>
        Budget.IsLong ? Confidence.Final
        : IsCutOff ? Confidence.Doubtful
        : IsSampled ? Confidence.Sampled
        : Confidence.Final;

    public void Restart(SizeSource source, WalkBudget budget) =>
        (Source, Budget, Bytes, HeldBytes, Steps, IsSampled, IsCutOff) = (source, budget, 0, 0, 0, false, false);

    public void NoteCutOff() => (Source, IsCutOff) = (SizeSource.Incomplete, true);
}
