namespace MemTrace.Analyzers.Tests.Holders.Forms;

[LongTest]
public sealed class AwaitForEachTests
{
    private const string Copy = "var copy = cache.Get(1).ToArray(); ";

    private const string Types = """
        using System.IO;

        public static class Net
        {
            public static IAsyncEnumerable<Stream> Peers;

            public static async IAsyncEnumerable<byte[]> Ask(byte[] request) { await Task.Delay(9); yield return [request[0]]; }

            public static async IAsyncEnumerable<byte[]> Copies(ICache cache) { await Task.Delay(9); yield return cache.Get(1).ToArray(); }
        }
        """;

    [Theory]
    [InlineData("await foreach (var peer in Net.Peers) peer.Write(copy);", "MT1010 await")]
    [InlineData(
        "await foreach (var peer in Net.Peers.ConfigureAwait(false)) { } Console.Write(copy[0]);",
        "MT1010 await"
    )]
    [InlineData(
        "await foreach (var peer in Net.Peers) await peer.WriteAsync(copy);",
        "MT1010 await peer.WriteAsync(copy)"
    )]
    [InlineData("await foreach (var reply in Net.Ask(copy)) { }", "MT5001 await")]
    [InlineData(
        "var all = Net.Copies(cache).Take(3); while (true) await foreach (var next in all) { }",
        "MT5001 await"
    )]
    public async Task CopyThatOutlivesAWait_IsHeld(string statements, string expected) =>
        Assert.Equal(expected, await FormRun.Project(Copy + statements, Types).FindingsAsync());

    [Theory]
    [InlineData("var data = cache.Get(2); await foreach (var peer in Net.Peers) peer.Write(data);")]
    [InlineData(
        "if (trace.TryReserve(copy.Length, out var room)) using (room) await foreach (var peer in Net.Peers) peer.Write(copy);"
    )]
    [InlineData("await foreach (var peer in Net.Peers) { copy = cache.Get(2).ToArray(); peer.Write(copy); }")]
    [InlineData("await foreach (var next in Net.Copies(cache)) Console.Write(next[0]);")]
    [InlineData(
        "await foreach (var id in cache.ListAsync().WithCancellation(default).ConfigureAwait(false)) Console.Write(copy[id]);"
    )]
    public async Task CountedOrShortLivedCopy_GetsNoFinding(string statements) =>
        Assert.Empty(await FormRun.Project(Copy + statements, Types).FindingsAsync());
}
