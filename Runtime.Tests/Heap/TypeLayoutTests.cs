namespace MemTrace.Tests.Heap;

public sealed class TypeLayoutTests
{
    [Theory]
    [InlineData(typeof(string), true, false)]
    [InlineData(typeof(long[]), true, false)]
    [InlineData(typeof(Guid), true, false)]
    [InlineData(typeof(TimeSpan), true, false)]
    [InlineData(typeof(string[]), false, true)]
    [InlineData(typeof(List<int>), false, false)]
    public void WithoutACompiler_OnlyScalarsAndArraysAreKnown(Type type, bool isLeaf, bool hasReader)
    {
        var layout = new TypeLayout(type, mayCompile: false);

        Assert.Equal((isLeaf, hasReader), (layout.IsLeaf, layout.Reader is not null));
    }
}
