using System.Collections.Concurrent;
using System.Reflection;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Tests.Support;
using Xunit.v3;

[assembly: FailOnDefect]

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Fails every test during which the analysis has caught an exception of its own, whatever became of that verdict.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class FailOnDefectAttribute : BeforeAfterTestAttribute
{
    private static readonly ConcurrentDictionary<string, Exception> s_defects = new();

    static FailOnDefectAttribute() => Failures.DefectCaught += defect => s_defects.TryAdd(CurrentTest, defect);

    /// <summary>Empty for work outside a test, such as that of a fixture. The next test that ends answers for that.</summary>
    private static string CurrentTest => TestContext.Current.Test?.UniqueID ?? "";

    /// <summary>The exception that would fail the running test. It no longer does.</summary>
    public static Exception? TakeDefect() => s_defects.TryRemove(CurrentTest, out Exception? defect) ? defect : null;

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (s_defects.TryRemove(test.UniqueID, out Exception? defect) || s_defects.TryRemove("", out defect))
            Assert.Fail($"The analysis has thrown {defect}");
    }
}
