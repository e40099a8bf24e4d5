namespace MemTrace.Analyzers.Tests.Holders.Forms;

public sealed class DelegateParameterTests
{
    private const string Types = """
        public delegate byte[] Reader(ICache from, out byte[] head, ref byte[] body);

        public static class Readers
        {
            public static byte[] Head(ICache from, out byte[] head, ref byte[] body) { head = from.Get(1); return []; }
            public static byte[] Body(this string name, ICache from, out byte[] head, ref byte[] body) { body = from.Get(1); return head = []; }
        }
        """;

    [Theory]
    [InlineData("(from, out a, ref b) => { a = from.Get(1).ToArray(); return []; }", "_heads")]
    [InlineData("(from, out a, ref b) => { b = from.Get(1).ToArray(); return a = []; }", "_bodies")]
    [InlineData("(from, out a, ref b) => { a = []; return from.Get(1); }", "_kept")]
    [InlineData("Readers.Head", "_heads")]
    [InlineData("string.Empty.Body", "_bodies")]
    public async Task Payload_LeavesAStoredDelegateOnlyWhereItIsAssigned(string reader, string holder)
    {
        var project = FormRun.Project(
            "byte[] body = []; _kept.Add(_readers[0](cache, out var head, ref body)); _heads.Add(head); _bodies.Add(body);",
            Types,
            $"List<byte[]> _heads = [], _bodies = []; List<Reader> _readers = [{reader}];"
        );

        Assert.Equal("MT1010 " + holder, await project.FindingsAsync());
    }
}
