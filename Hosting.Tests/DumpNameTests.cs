using System.Reflection;

namespace MemTrace.Hosting.Tests;

public sealed class DumpNameTests
{
    [Theory]
    [InlineData("MemTrace.Hosting.RootTrace", "<Trace>k__BackingField")]
    [InlineData("MemTrace.Hosting.HolderReader", "_own")]
    public void FieldThatTheToolReadsInADump_HasATrace(string type, string field) =>
        Assert.Equal(
            typeof(MemoryTrace),
            typeof(MemTraceOptions)
                .Assembly.GetType(type)
                ?.GetField(field, BindingFlags.Instance | BindingFlags.NonPublic)
                ?.FieldType
        );
}
