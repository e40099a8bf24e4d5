namespace MemTrace.Testing;

/// <summary>Surveys and large tables run at full size only with <c>MEMTRACE_LONG_TESTS=true</c>, which <c>.ci/run</c> sets.</summary>
internal static class LongTests
{
    public static bool AreEnabled { get; } = Environment.GetEnvironmentVariable("MEMTRACE_LONG_TESTS") == "true";

    /// <summary>One in this many cases of a large table runs.</summary>
    public static int Stride => AreEnabled ? 1 : 10;

    /// <summary>All cases of a large table, or else every tenth one.</summary>
    public static IEnumerable<T> Sample<T>(IEnumerable<T> cases) => cases.Where((_, index) => index % Stride == 0);

    /// <summary>The full size, or a twentieth of it.</summary>
    public static int Scale(int full) => AreEnabled ? full : full / 20;
}
