using System.ComponentModel;
using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Running;
using MemTrace.Sanitizer.Testing;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer;

/// <summary>The entry points for generated code. They are thread-safe, and may change in any version.</summary>
/// <remarks>A pool is passed as an object, because .NET Standard 2.0 has no <c>ArrayPool</c>.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Checker
{
    private static readonly Ledger s_ledger = new();
    private static readonly PoolEventListener s_events = new(s_ledger);

    // Runners also load an assembly only to list its tests. Such a process starts no run and writes no report.
    private static readonly Lazy<Run> s_run = new(() => ProcessLifetime.StartRun(s_ledger));

    /// <summary>Adds the sites of one assembly.</summary>
    /// <param name="sites">Its intercepted calls.</param>
    /// <param name="atModuleStart">Whether a module initializer calls this.</param>
    public static void Register(Site[] sites, bool atModuleStart) => s_ledger.Register(sites, atModuleStart);

    /// <summary>Starts the run unless it has started. From then on, a report is due.</summary>
    /// <exception cref="InvalidOperationException">The running program was built without the sanitizer.</exception>
    public static void Start() => _ = s_run.Value;

    /// <summary>Replaces <c>ArrayPool.Rent</c>.</summary>
    public static T[] Rent<T>(object pool, int minimumLength, Site site)
    {
        Start();
        return s_ledger.Rent(RealPool<T>.Of(pool), minimumLength, site);
    }

    /// <summary>Replaces <c>ArrayPool.Return</c>.</summary>
    public static void Return<T>(object pool, T[] array, bool clearArray, Site site)
    {
        Run run = s_run.Value;
        s_ledger.Return(RealPool<T>.Of(pool), array, clearArray, site);
        run.PrintNewFaults();
    }

    /// <summary>The number of elements that the shared memory pool rents by default: enough for 4,096 bytes.</summary>
    public static int DefaultLength<T>() => 1 + 4095 / Poison<T>.ElementBytes;

    /// <summary>Attributes the pool calls of this asynchronous flow to a test.</summary>
    public static void BeginTest(Type? type, string method)
    {
        Start();
        var test = new TestScope($"{type?.FullName}.{method}", OptOutCategories.Of(type, method));
        s_ledger.BeginTest(test);
        if (test.OptOut == OptOut.NoAllocation)
            s_events.Pause();
    }

    /// <summary>Ends the test that <see cref="BeginTest" /> began.</summary>
    /// <param name="type">The class of the test.</param>
    /// <param name="method">The name of its method.</param>
    /// <param name="failed">Whether it failed; null for xunit, whose hooks do not get the outcome.</param>
    /// <exception cref="PoolFaultException">The test caused a fault.</exception>
    public static void EndTest(Type? type, string method, bool? failed)
    {
        // The category is read again, because some frameworks lose the current test between their hooks.
        if (OptOutCategories.Of(type, method) == OptOut.NoAllocation)
            s_events.Resume();

        if (s_ledger.EndTest(failed) is { } fault)
            throw new PoolFaultException(RunSummary.DescribeWithStack(fault));
    }

    /// <summary>Writes the summary to a file and returns its path, or null if no run has started.</summary>
    public static string? WriteSummary() => s_run.IsValueCreated ? s_run.Value.WriteSummary() : null;
}
