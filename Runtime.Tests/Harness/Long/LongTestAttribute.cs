using System.Reflection;
using Xunit.v3;

namespace MemTrace.Testing;

/// <summary>The test, or each test of the class or collection, runs only if <c>MEMTRACE_LONG_TESTS</c> is <c>true</c> or <c>sample</c>.</summary>
/// <remarks>
/// <c>dotnet test</c> leaves it out by its trait, because it prints three lines for each skipped test. Other runners skip it.
/// They still create its fixtures, so those must skip their own work.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class LongTestAttribute : BeforeAfterTestAttribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Category", "Long")];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        Assert.SkipUnless(LongTests.AreEnabled, "Set MEMTRACE_LONG_TESTS=true to run it.");
}
