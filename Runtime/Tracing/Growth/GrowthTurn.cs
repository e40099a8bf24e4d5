namespace MemTrace;

/// <summary>Lets the growth tests of a process run one after another, because each would see the leaks of the others. Thread-safe.</summary>
internal sealed class GrowthTurn : IDisposable
{
    /// <summary>After so many pauses without progress, the test that has the turn hangs, or waits for the one that wants it.</summary>
    public const int PausesUntilStalled = 600;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(50);
    private static GrowthTurn? s_current;

    private volatile int _progress;

    /// <summary>Waits until no other test has the turn, or that one has stalled.</summary>
    public static async Task<GrowthTurn> TakeAsync(Func<TimeSpan, Task> pause)
    {
        var turn = new GrowthTurn();
        (GrowthTurn? Holder, int Progress) seen = default;
        for (int idlePauses = 0; ; idlePauses++)
        {
            GrowthTurn? expected = idlePauses >= PausesUntilStalled ? seen.Holder : null;
            GrowthTurn? holder = Interlocked.CompareExchange(ref s_current, turn, expected);
            if (holder == expected)
                return turn;

            if (seen != (holder, holder?._progress ?? 0))
                (seen, idlePauses) = ((holder, holder?._progress ?? 0), 0);
            await pause(s_pause).ConfigureAwait(true);
        }
    }

    public void NoteProgress() => _progress++;

    public void Dispose() => Interlocked.CompareExchange(ref s_current, null, this);
}
