using System.Diagnostics;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>The processor time of the calling thread, for which .NET has no API. Waiting adds none.</summary>
/// <remarks>The time of the process would not do: in a busy server, it rises while this thread waits.</remarks>
internal static class ThreadTime
{
    // The values of CLOCK_THREAD_CPUTIME_ID.
    private const int LinuxClock = 3;
    private const int MacClock = 16;

    // What GetCurrentThread returns.
    private const nint CurrentWindowsThread = -2;

    private static readonly bool s_isAvailable = IsAvailable();

    /// <summary>Where the system does not tell, this is the elapsed time, which is never less.</summary>
    public static TimeSpan Read() => (s_isAvailable ? ReadFromSystem() : null) ?? Stopwatch.GetElapsedTime(0);

    private static bool IsAvailable()
    {
        try
        {
            return ReadFromSystem() is not null;
        }
        catch (TypeLoadException)
        {
            // The library or the function is missing.
            return false;
        }
    }

    private static TimeSpan? ReadFromSystem() =>
        OperatingSystem.IsLinux() ? ReadClock(LinuxClock)
        : OperatingSystem.IsMacOS() ? ReadClock(MacClock)
        : OperatingSystem.IsWindows() ? ReadWindowsThread()
        : null;

    // In a 32-bit process, the size of the seconds depends on the C library.
    private static TimeSpan? ReadClock(int clock) =>
        Environment.Is64BitProcess && GetClockTime(clock, out ClockTime time) == 0
            ? new TimeSpan(time.Seconds * TimeSpan.TicksPerSecond + time.Nanoseconds / TimeSpan.NanosecondsPerTick)
            : null;

    private static TimeSpan? ReadWindowsThread() =>
        GetThreadTimes(CurrentWindowsThread, out _, out _, out long kernelTicks, out long userTicks) != 0
            ? new TimeSpan(kernelTicks + userTicks)
            : null;

    [DllImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetClockTime(int clock, out ClockTime time);

    [DllImport("kernel32.dll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int GetThreadTimes(
        nint thread,
        out long created,
        out long exited,
        out long kernel,
        out long user
    );

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct ClockTime(long Seconds, long Nanoseconds);
}
