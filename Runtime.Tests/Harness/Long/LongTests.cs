namespace MemTrace.Testing;

/// <summary>What <c>MEMTRACE_LONG_TESTS</c> asks for: <c>true</c> is everything, and <c>sample</c> the share that <c>.ci/run</c> has time for.</summary>
public static class LongTests
{
    private static readonly string? s_setting = Environment.GetEnvironmentVariable("MEMTRACE_LONG_TESTS");

    public static bool AreEnabled => s_setting is "true" or "sample";

    public static bool AreWhole => s_setting is "true";

    /// <summary>One in this many cases of a large stored table runs.</summary>
    public static int Stride => AreEnabled ? 1 : 10;

    private static int GeneratedCasesInTen =>
        AreWhole ? 10
        : AreEnabled ? 2
        : 1;

    /// <summary>All cases of a large stored table, or else every tenth one.</summary>
    public static IEnumerable<T> Sample<T>(IEnumerable<T> cases) => cases.Where((_, index) => index % Stride == 0);

    /// <summary>All generated cases, a fifth of them, or a tenth.</summary>
    public static IEnumerable<T> Thin<T>(IEnumerable<T> cases) =>
        cases.Where((_, index) => index % 10 < GeneratedCasesInTen);

    /// <summary>The full size, a fifth of it, or a twentieth.</summary>
    public static int Scale(int full) =>
        AreWhole ? full
        : AreEnabled ? full / 5
        : full / 20;
}
