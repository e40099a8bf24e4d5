using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Takes the censuses of one measurement. Not thread-safe.</summary>
/// <param name="node">The measured node.</param>
/// <param name="roots">The test's own roots.</param>
/// <param name="scope">Null to read only those roots, and to collect no garbage.</param>
internal sealed class CensusTaker(MemoryTrace node, object[] roots, ProcessScope? scope)
{
    // A finalizer that is stuck must not stop the test.
    private static readonly TimeSpan s_maxFinalizerTime = TimeSpan.FromSeconds(2);

    private static readonly long s_bytesOfAssembly = HeapLayout.OfObject(4 * nint.Size);

    private HeldMemory? _firstIncomplete;

    public ExactRecount Last { get; private set; } = null!;

    /// <summary>The first walk of the roots that has missed a part, or else the last one.</summary>
    public HeldMemory WorstWalk => _firstIncomplete ?? Last.Held;

    private ProcessScope? Scope => RuntimeFeature.IsDynamicCodeSupported ? scope : null;

    /// <summary>The first walk of a process fills static caches, which a comparison with the next census would take for the work's.</summary>
    public void WarmUp()
    {
        if (Last is null)
            Take();
    }

    public Census Take()
    {
        if (Scope is null)
            return Walk(sampledTypes: null);

        long liveBytes = CollectGarbage();
        Census census = Walk(sampledTypes: null);
        int assemblies = AppDomain.CurrentDomain.GetAssemblies().Length;
        census.Add(CensusKey.Assemblies, new(assemblies, assemblies * s_bytesOfAssembly));
        census.Add(CensusKey.Rest, new(Bytes: liveBytes - census.WalkedBytes));
        return census;
    }

    /// <summary>Finds the paths to the objects that grow, and the callbacks among them.</summary>
    public LeakTrails FindTrails(IEnumerable<CensusKey> growing)
    {
        Census census = Walk(growing.Select(key => key.Type).ToHashSet());
        return new(census, new HeapWalker(node.EnsureTree().WalkOptions), roots, Scope);
    }

    // What waits for a finalizer survives one collection. A weak table has the values of dead keys until one.
    private static long CollectGarbage()
    {
        GC.Collect();
        var waiter = new Thread(GC.WaitForPendingFinalizers) { IsBackground = true };
        waiter.UnsafeStart();
        waiter.Join(s_maxFinalizerTime);
        GC.Collect();
        return GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes;
    }

    private Census Walk(HashSet<ObjectKind>? sampledTypes)
    {
        ExactRecount recount = ExactRecount.Take(node, roots, new(Scope, sampledTypes));
        _firstIncomplete ??= recount.Held.Failure is null ? null : recount.Held;
        Last = recount;
        return recount.Census;
    }
}
