using System.Reflection;
using Xunit.v3;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Makes all tests of a collection <see cref="LongTests"/>. Its fixtures are still created, so they must skip their own work.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class LongTestsAttribute : BeforeAfterTestAttribute
{
    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => LongTests.SkipUnlessEnabled();
}
