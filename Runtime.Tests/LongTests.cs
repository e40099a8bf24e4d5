namespace MemTrace.Tests;

/// <summary>Long surveys run at full size only if the environment variable MEMTRACE_LONG_TESTS is true.</summary>
internal static class LongTests
{
    public const string SkipReason = "Set MEMTRACE_LONG_TESTS=true to run it.";

    public static bool AreEnabled { get; } = Environment.GetEnvironmentVariable("MEMTRACE_LONG_TESTS") == "true";

    /// <summary>The full size, or a twentieth of it.</summary>
    public static int Scale(int full) => AreEnabled ? full : full / 20;
}
