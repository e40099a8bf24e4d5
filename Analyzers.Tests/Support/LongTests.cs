namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Tests that take long run only with <c>MEMTRACE_LONG_TESTS=true</c>, which <c>.ci/run</c> sets.</summary>
internal static class LongTests
{
    public static bool AreEnabled { get; } = Environment.GetEnvironmentVariable("MEMTRACE_LONG_TESTS") == "true";

    /// <summary>One in this many cases of a large table runs.</summary>
    public static int Stride => AreEnabled ? 1 : 10;

    /// <summary>All cases of a large table, or else every tenth one. For stored programs, see <see cref="Programs.ProgramSample"/>.</summary>
    public static IEnumerable<T> Sample<T>(IEnumerable<T> cases) => cases.Where((_, index) => index % Stride == 0);

    public static void SkipUnlessEnabled() => Assert.SkipUnless(AreEnabled, "Set MEMTRACE_LONG_TESTS=true to run it.");
}
