namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Tests that take long run only with <c>MEMTRACE_LONG_TESTS=true</c>, which <c>.ci/run</c> sets.</summary>
internal static class LongTests
{
    public static bool AreEnabled { get; } = Environment.GetEnvironmentVariable("MEMTRACE_LONG_TESTS") == "true";

    public static void SkipUnlessEnabled() => Assert.SkipUnless(AreEnabled, "Set MEMTRACE_LONG_TESTS=true to run it.");
}
