namespace MemTrace.Packages.Tests.Builds;

[LongTest]
public sealed class BuildPropertyTests
{
    [Theory]
    [InlineData("MemTraceAnalysisMode", "Enforced", "MEMTRACE01", "None, Default, Enforce, Strict or All")]
    [InlineData("MemTraceGenerateAttributes", "no", "MEMTRACE04", "true or false")]
    [InlineData("MemTracePools", "yes", "MEMTRACE04", "true or false")]
    [InlineData("MemTraceFollowReferences", "yes", "MEMTRACE04", "true or false")]
    [InlineData("MemTraceRequiresCache", "yes", "MEMTRACE04", "true or false")]
    [InlineData("MemTraceFixes", "Attribute", "MEMTRACE04", "All or Attributes")]
    public async Task InvalidValue_IsAnErrorThatListsTheValues(
        string property,
        string value,
        string code,
        string values
    )
    {
        BuildMessage message = Assert.Single(await BareProject.BuildAsync($"<{property}>{value}</{property}>"));

        Assert.Equal("error " + code, message.Code);
        Assert.Equal($"{property} is '{value}'. Set it to {values}.", message.Text);
    }
}
