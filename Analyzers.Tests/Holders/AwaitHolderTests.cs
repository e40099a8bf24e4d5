using MemTrace.Analyzers.Holders.States;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>What an <c>await</c> or a task holds, and which count covers it.</summary>
[LongTest]
public sealed class AwaitHolderTests
{
    [Theory]
    [InlineData("switch (id) { case 0: await Task.Yield(); break; } peer.Write(copy);")]
    [InlineData("for (int i = 0; i < 2; i++) { peer.Write(copy); await Task.Yield(); }")]
    [InlineData("try { await Task.Yield(); } catch (IOException) { peer.Write(copy); }")]
    [InlineData("await peer.WriteAsync(page.Data);")]
    [InlineData("var send = peer.WriteAsync(page.Data); await send.ConfigureAwait(false);")]
    [InlineData("await tree.Open(id).CopyToAsync(peer);")]
    [InlineData("await NextAndSendAsync(copy);")]
    [InlineData("await Task.WhenAll(NextAsync(copy), SendAsync(copy));")]
    [InlineData("if (id > 1) trace.Add(copy.Length); await SendAsync(copy);")]
    [InlineData("await Task.Yield(); peer.Write(page.Data);")]
    [InlineData("Task Send() => SendAsync(tree.ReadAsync(2).Result.Data.ToArray()); await Send();")]
    public void LiveCopyOrBorrow_IsAHolder(string body) => Assert.Equal(HolderState.Uncounted, StateOf(body));

    [Theory]
    [InlineData("await Task.Yield(); copy = []; peer.Write(copy);")]
    [InlineData(
        "while (id-- > 0) { var next = (await tree.ReadAsync(id)).Data.ToArray(); peer.Write(next); await Task.Yield(); }"
    )]
    [InlineData("await tree.ReadAsync(id + 1); peer.Write(copy);")]
    [InlineData("await NextAsync(copy).ConfigureAwait(false);")]
    [InlineData(
        "var all = tree.Scan().GetAsyncEnumerator(); while (await all.MoveNextAsync()) { } await all.DisposeAsync();"
    )]
    [InlineData("await NextAsync(page.Data);")]
    [InlineData("var next = tree.ReadAsync(id + 1); await Task.Yield(); peer.Write((await next).Data);")]
    [InlineData("var all = tree.Scan(); await Task.Yield(); await foreach (var one in all) { }")]
    public void DeadCopyPendingBorrowOrWaitForTheCache_IsMinor(string body) =>
        Assert.Equal(HolderState.Minor, StateOf(body));

    [Theory]
    [InlineData("_ = SendAsync(copy).ConfigureAwait(false);")]
    [InlineData("Task ignored = SendAsync(copy);")]
    [InlineData(
        "trace.Add(copy.Length); var send = SendAsync(copy); await Task.WhenAny(send, timeout); trace.Subtract(copy.Length);"
    )]
    [InlineData("trace.Add(copy.Length); _ = SubtractAndSendAsync(copy);")]
    public void TaskThatNothingWaitsFor_IsAHolder(string body) => Assert.Equal(HolderState.Uncounted, StateOf(body));

    [Theory]
    [InlineData("trace.Add(copy.Length); _ = SendAndSubtractAsync(copy);")]
    [InlineData("trace.Add(copy.Length); await SendAndSubtractAsync(copy);")]
    [InlineData(
        "trace.Add(copy.Length); if (id > 1) _ = SendAndSubtractAsync(copy); else trace.Subtract(copy.Length);"
    )]
    [InlineData("using var room = await trace.ReserveAsync(page.Data.Length); await SendAsync(copy);")]
    [InlineData("using var room = await trace.ReserveAsync(page.Data.Length); await SendAsync(page.Data);")]
    public void CountThatLastsAsLong_CoversIt(string body) => Assert.Equal(HolderState.Counted, StateOf(body));

    [Theory]
    [InlineData("trace.Add(copy.Length); await SendAsync(copy.ToArray()); trace.Subtract(copy.Length);")]
    [InlineData("trace.Add(page.Data.Length); await SendAsync(page.Data.ToArray()); peer.Write(copy);")]
    [InlineData(
        "trace.Add(copy.Length); var send = SendAsync(copy); if (await Task.WhenAny(send, timeout) == send) await send; trace.Subtract(copy.Length);"
    )]
    public void FurtherCopyOrRaceThatOthersKnow_IsUndecided(string body) =>
        Assert.Equal(HolderState.Undecided, StateOf(body));

    [Fact]
    public Task CounterThatCoversOnlyAnAwait_IsNotIdle() =>
        HolderRun.CheckAsync(
            """
            readonly List<byte[]> _pages = [];
            [CountsMemory] long _bytes;
            public void Add() { var data = cache.Get(1).Data; _pages.Add(data); _bytes += data.Length; }
            public byte[] Image() => _pages[0].ToArray();

            public class Saver(Reader reader)
            {
                [CountsMemory] long _inFlight;
                [CountsMemory] long _unused; // MT5001
                public async Task SaveAsync(Stream file)
                {
                    byte[] image = reader.Image();
                    _inFlight += image.Length;
                    try { await file.WriteAsync(image); }
                    finally { _inFlight -= image.Length; }
                }
            }
            """
        );

    private static HolderState StateOf(string body) =>
        HolderRun.WorstStateIn(
            $$"""
            public interface ITree { [LendsMemory] Task<Page> ReadAsync(int id); [LendsMemory] IAsyncEnumerable<Page> Scan(); [LendsMemory(GrowingOnly = true)] Stream Open(int id); }

            public class Service(ITree tree, MemoryTrace trace, Stream peer)
            {
                public async Task RunAsync(int id, Task timeout)
                {
                    Page page = await tree.ReadAsync(id);
                    byte[] copy = page.Data.ToArray();
                    {{body}}
                }

                async Task SendAsync(byte[] bytes) => await peer.WriteAsync(bytes);
                async Task NextAsync(byte[] key) => await tree.ReadAsync(key[0]);
                async Task NextAndSendAsync(byte[] key) { await NextAsync(key); await SendAsync(key); }
                async Task SubtractAndSendAsync(byte[] bytes) { trace.Subtract(bytes.Length); await SendAsync(bytes); }
                async Task SendAndSubtractAsync(byte[] bytes)
                {
                    try { await SendAsync(bytes); }
                    finally { trace.Subtract(bytes.Length); }
                }
            }
            """
        );
}
