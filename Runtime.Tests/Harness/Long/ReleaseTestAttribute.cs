using System.Reflection;
using Xunit.v3;

namespace MemTrace.Testing;

/// <summary>A long test that restores and builds projects of its own. <c>MEMTRACE_LONG_TESTS=sample</c> leaves it out.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class ReleaseTestAttribute : BeforeAfterTestAttribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() =>
        [new("Category", "Long"), new("Category", "Release")];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        Assert.SkipUnless(LongTests.AreWhole, "Set MEMTRACE_LONG_TESTS=true to run it.");
}
