namespace MemTrace.Analyzers.Tests.Holders.Forms;

public sealed class AsyncQueryTests
{
    private const string Rows = """
        public sealed record Row(int Key, byte[] Image);
        public interface IRows { [LendsMemory(GrowingOnly = true)] Row Get(int key); }
        """;

    [Theory]
    [InlineData("OfType<Row>()")]
    [InlineData("Cast<Row>()")]
    public async Task AsynchronousCast_PassesPayloadOn(string cast) =>
        Assert.Equal(
            "MT1010",
            await HolderRun.RulesInAsync(
                $$"""
                {{Rows}}
                public class Snapshot(IRows rows)
                {
                    readonly List<Row> _kept = [];
                    public async Task TakeAsync(IAsyncEnumerable<int> keys) => _kept.AddRange(await keys.Select(rows.Get).{{cast}}.ToListAsync());
                }
                """
            )
        );
}
