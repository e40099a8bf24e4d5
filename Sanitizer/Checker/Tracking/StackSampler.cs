using System.Diagnostics;

namespace MemTrace.Sanitizer.Tracking;

/// <summary>Takes the stacks of some rentals. A stack costs many times more than the rest of a rental. Thread-safe.</summary>
internal sealed class StackSampler
{
    public const int AlwaysPerSite = 32;

    // A run of one test usually stays below this, so that even its rarest leak has a stack.
    private const int AlwaysPerRun = 4096;
    private const int DensePerTest = 64;
    private const double ShareOfTime = 0.03;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private long _spentTicks;
    private long _projectRentals;

    /// <param name="inRun">The one-based number of the rental at its site.</param>
    /// <param name="inTest">The same within the current test, or null outside of tests.</param>
    /// <param name="isByLibrary">Nearly every test has such a rental, so it gets a stack only if time allows.</param>
    public StackTrace? Sample(long inRun, long? inTest, bool isByLibrary)
    {
        bool isEarly = !isByLibrary && (inTest == 1 || Interlocked.Increment(ref _projectRentals) <= AlwaysPerRun);
        if (inRun <= AlwaysPerSite || isEarly)
            return new StackTrace();

        // One test with a hot loop must not use up the time of the tests after it.
        bool isCandidate = inTest is not { } number || number <= DensePerTest || IsPowerOfTwo(number);
        long start = _clock.ElapsedTicks;
        if (!isCandidate || Interlocked.Read(ref _spentTicks) > start * ShareOfTime)
            return null;

        var stack = new StackTrace();
        Interlocked.Add(ref _spentTicks, _clock.ElapsedTicks - start);
        return stack;
    }

    private static bool IsPowerOfTwo(long number) => (number & (number - 1)) == 0;
}
