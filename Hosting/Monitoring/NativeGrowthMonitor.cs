namespace MemTrace.Hosting;

/// <summary>Notices that the memory outside the managed heap keeps growing, beside a steady heap. Not thread-safe.</summary>
/// <remarks>
/// It looks after full collections, which free what dead objects own. One step may be a library that starts, so it takes two.
/// A step may span many collections, so a slow leak is found too.
/// </remarks>
internal sealed class NativeGrowthMonitor(ProcessProbe process, GuardedLogger logger)
{
    private const long StepBytes = 32_000_000;
    private const int StepsToLog = 2;

    // The heap is steady if it has grown by less than this part of a step.
    private const int StepToHeapRatio = 4;

    // The figures after the last step, and the steps that have led there.
    private ProcessFigures _level = process.Read();
    private long _lastCollection;
    private int _steps;
    private long _growthBytes;

    public void LogOnce()
    {
        if (_steps == StepsToLog)
            return;

        ProcessFigures now = process.Read();
        if (now.Collection > Math.Max(_lastCollection, _level.Collection))
            Note(now);
        _lastCollection = now.Collection;
        if (_steps == StepsToLog)
            logger.NativeMemoryGrowing(_growthBytes, _level.NativeBytes);
    }

    private void Note(ProcessFigures now)
    {
        long growth = now.NativeBytes - _level.NativeBytes;
        bool hasHeapGrown = now.LiveBytes - _level.LiveBytes > Math.Max(growth, StepBytes) / StepToHeapRatio;
        if (hasHeapGrown || growth < -StepBytes / 2)
        {
            // Pages of the heap that were never touched lower the native figure for a while, so the level never falls.
            _level = now with { NativeBytes = Math.Max(now.NativeBytes, _level.NativeBytes) };
            (_steps, _growthBytes) = (0, 0);
        }
        else if (growth > StepBytes)
        {
            (_level, _steps, _growthBytes) = (now, _steps + 1, _growthBytes + growth);
        }
    }
}
