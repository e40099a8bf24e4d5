namespace MemTrace;

/// <summary>Runs the readings of one tree's gauges or watched fields. Thread-safe.</summary>
/// <remarks>Readings may overlap: they call user code, so they hold no lock and never wait for each other.</remarks>
internal abstract class Sampler<TValue> : ITimedSampler
{
    private const string OutOfMemory = "The reading has run out of memory.";

    // A function that calls Measure would otherwise overflow the stack.
    [ThreadStatic]
    private static bool t_isReading;

    private volatile Reading<TValue>? _timedReading;

    protected Sampler(MemoryTrace root, ReadingClock clock) =>
        (Root, Clock, Timer) = (root, clock, new ReadingTimer(this, clock));

    public ReadingClock Clock { get; }

    public ReadingTimer Timer { get; }

    /// <inheritdoc cref="RegistrationList{TValue}.Nodes"/>
    public MemoryTrace[] Nodes => Registrations.Nodes;

    public bool HasRegistrations => !Registrations.IsEmpty;

    // A tree has two samplers, and may take 2% of a core.
    public virtual int CorePercent => 1;

    public virtual int CorePercentInABurst => CorePercent;

    public RegistrationList<TValue> Registrations { get; } = new();

    protected MemoryTrace Root { get; }

    public IDisposable Add(SampledRegistration<TValue> registration)
    {
        Registrations.Add(registration);
        Timer.EnsureRunning();
        return registration;
    }

    /// <inheritdoc cref="RegistrationList{TValue}.AddOnce"/>
    public void AddOnce(MemoryTrace node, object owner, Func<object, TValue> function, WatchKind kind)
    {
        Registrations.AddOnce(node, owner, function, kind);
        Timer.EnsureRunning();
    }

    /// <summary>The registrations at a node and below, without the roots of <see cref="MemoryTrace.WatchAll"/>.</summary>
    public IEnumerable<SampledRegistration<TValue>> Below(MemoryTrace node) =>
        Registrations.ToArray().Where(one => !one.IsRoot && node.Contains(one.Node));

    /// <summary>Why a registration of this very node is incomplete, or null.</summary>
    public string? FindFailure(MemoryTrace node) =>
        Registrations
            .ToArray()
            .Where(one => one.Node == node)
            .Select(one => one.Failure)
            .FirstOrDefault(one => one is not null);

    /// <param name="isExact">Whether it is a part of a recount, and so never gives up.</param>
    /// <param name="followsFullCollection">Whether the heap has no garbage.</param>
    public void Read(bool isExact = false, bool followsFullCollection = false) =>
        Read(isExact, followsFullCollection, isTimed: false);

    void ITimedSampler.ReadOnTimer() => Read(isExact: false, followsFullCollection: false, isTimed: true);

    void ITimedSampler.NoteOverdue() => _timedReading?.MarkIfHeldUp();

    /// <returns>One sample for each registration.</returns>
    protected abstract Sample[] TakeSamples(Reading<TValue> reading);

    /// <summary>Called when the trace has the samples of a reading.</summary>
    protected virtual void NotePublished(Reading<TValue> reading) { }

    /// <summary>Called when an exception has ended a reading. It must allocate nothing.</summary>
    protected virtual void NoteFailure(string reason) { }

    /// <summary>Runs something that calls the registered functions, unless one of those is the caller.</summary>
    protected static void RunUnlessNested(Action action)
    {
        if (t_isReading)
            return;

        t_isReading = true;
        try
        {
            action();
        }
        finally
        {
            t_isReading = false;
        }
    }

    private static string Describe(Exception exception)
    {
        try
        {
            return exception is OutOfMemoryException
                ? OutOfMemory
                : $"The reading has failed with {exception.GetType().Name}: {exception.Message}";
        }
        catch (OutOfMemoryException)
        {
            return OutOfMemory;
        }
    }

    // No exception may leave this. On a thread of the system's timer, it would end the process.
    private void Read(bool isExact, bool followsFullCollection, bool isTimed)
    {
        try
        {
            TakeAndPublish(isExact, followsFullCollection, isTimed);
        }
        catch (Exception exception)
        {
            string reason = Describe(exception);
            Registrations.FailAll(reason);
            NoteFailure(reason);
        }
        finally
        {
            if (isTimed)
                _timedReading = null;
        }
    }

    private void TakeAndPublish(bool isExact, bool followsFullCollection, bool isTimed) =>
        RunUnlessNested(() =>
        {
            Root.EnsureTree().Mirror?.CatchUp();
            Reading<TValue> reading = Registrations.BeginReading();
            (reading.IsExact, reading.FollowsFullCollection) = (isExact, followsFullCollection);
            if (isTimed)
                _timedReading = reading;
            reading.Publish(TakeSamples(reading));
            Registrations.Sweep();
            NotePublished(reading);
        });
}
