using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>A server's totals since its start.</summary>
internal sealed record ServerFigures(TimeSpan Elapsed, TimeSpan Cpu, TimeSpan Paused, int OutOfMemory)
{
    public static ServerFigures Read(int outOfMemory) =>
        new(Stopwatch.GetElapsedTime(0), Environment.CpuUsage.TotalTime, GC.GetTotalPauseDuration(), outOfMemory);
}
