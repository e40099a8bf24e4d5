using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;

namespace MemTrace.Hosting;

/// <summary>Notices allocations that fail, also where the figures show room. It leaves the exceptions alone. Thread-safe.</summary>
internal sealed class OutOfMemoryMonitor : IDisposable
{
    private const int RecentMilliseconds = 30_000;

    private readonly HostPlatform _platform;
    private long _failedAt = long.MinValue / 2;

    public OutOfMemoryMonitor(HostPlatform platform)
    {
        _platform = platform;
        RuntimeHelpers.RunClassConstructor(typeof(AllocationMeter).TypeHandle);
        AppDomain.CurrentDomain.FirstChanceException += Note;
    }

    public bool HasFailedRecently => _platform.ReadClock() - Volatile.Read(ref _failedAt) < RecentMilliseconds;

    public void Dispose() => AppDomain.CurrentDomain.FirstChanceException -= Note;

    // It must not allocate: an exception in here would call it again.
    private void Note(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (thrown.Exception is not OutOfMemoryException)
            return;

        Volatile.Write(ref _failedAt, _platform.ReadClock());
        AllocationMeter.NoteFailure();
    }
}
