namespace MemTrace;

/// <summary>How long a growth test without a number of runs goes on while something grows. Not thread-safe.</summary>
/// <remarks>A busy machine makes most runs slower, but hardly the fastest one. So that stands for the time of each.</remarks>
internal sealed class RunBudget
{
    private const int MaxRuns = 16_384;
    private const long MaxBytes = 64_000_000;

    private static readonly TimeSpan s_maxTime = TimeSpan.FromSeconds(10);

    private TimeSpan _fastestRun = TimeSpan.MaxValue;

    public void NoteRun(TimeSpan time) => _fastestRun = time < _fastestRun ? time : _fastestRun;

    /// <summary>Whether so many runs use it up, if each adds so many bytes.</summary>
    public bool IsUsedUpBy(int runs, double bytesPerRun) =>
        runs >= MaxRuns || runs * bytesPerRun >= MaxBytes || _fastestRun >= s_maxTime / runs;
}
