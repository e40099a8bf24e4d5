using MemTrace.Analyzers.Tests.Holders;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A count that each cancellation leaves behind is a warning.</summary>
[LongTest]
public sealed class CanceledAwaitTests
{
    /// <summary>Each way to count, with the code that ends the count.</summary>
    private static readonly (string Begin, string End)[] s_counts =
    [
        ("var batch = log.CopyRange(1, 2); trace.Report(batch);", "batch.Dispose();"),
        ("var room = await trace.ReserveAsync(100);", "room.Dispose();"),
        ("var frame = _frames.Dequeue();", "_bytes -= frame.Length;"),
        ("var copy = cache.Bytes(1).ToArray(); trace.Add(copy.Length);", "trace.Subtract(copy.Length);"),
    ];

    private static readonly string[] s_waits =
    [
        "await peer.FlushAsync(TOKEN);",
        "await peer.FlushAsync(TOKEN).ConfigureAwait(false);",
        "await Task.Delay(10, TOKEN);",
        "await gate.WaitAsync(TOKEN);",
        "await gate.WaitAsync().WaitAsync(TOKEN);",
        "await Task.WhenAll(peer.FlushAsync(TOKEN), Task.Delay(1));",
        "var flush = peer.FlushAsync(TOKEN); await flush;",
        "await PauseAsync(TOKEN);",
        "await foreach (var tick in ticks.WithCancellation(TOKEN)) { }",
    ];

    private static readonly (string Code, bool CanCancel)[] s_tokens =
    [
        ("token", true),
        ("_stop.Token", true),
        ("CancellationToken.None", false),
        ("default(CancellationToken)", false),
    ];

    private static readonly (string Code, bool IsSafe)[] s_guards =
    [
        ("WAIT END", false),
        ("WAIT END", false),
        ("try { WAIT } catch (IOException) { END throw; } END", false),
        (
            "try { WAIT } catch (Exception error) when (error is not OperationCanceledException) { END throw; } END",
            false
        ),
        ("try { WAIT } finally { END }", true),
        ("try { WAIT } catch (OperationCanceledException) { END throw; } END", true),
        ("try { WAIT } catch { END throw; } END", true),
        ("try { WAIT } catch (OperationCanceledException) when (token.IsCancellationRequested) { } END", true),
    ];

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 300))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task AnyCountAcrossAnyAwait_Warns_ExactlyIfACancellationSkipsItsEnd(int seed)
    {
        var random = new Random(seed);
        var (count, wait, token, guard) = (Pick(s_counts), Pick(s_waits), Pick(s_tokens), Pick(s_guards));
        var body =
            $"{count.Begin} {guard.Code.Replace("WAIT", wait.Replace("TOKEN", token.Code)).Replace("END", count.End)}";

        var rules = await RulesAsync($"public async Task RunAsync(CancellationToken token) {{ {body} }}");

        Assert.True((token.CanCancel && !guard.IsSafe) == rules.Contains("MT200"), $"[{rules}] for {body}");

        T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
    }

    [Theory]
    [InlineData(
        "var batch = log.CopyRange(1, 2); trace.Report(batch); var flush = peer.FlushAsync(token); batch.Dispose(); await flush;"
    )]
    [InlineData(
        "var room = await trace.ReserveAsync(9); await Task.Delay(10, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); room.Dispose();"
    )]
    [InlineData(
        "var room = await trace.ReserveAsync(9); await Task.WhenAny(Task.Delay(10, token), Task.Delay(1)); room.Dispose();"
    )]
    [InlineData(
        "var none = CancellationToken.None; var room = await trace.ReserveAsync(9); await Task.Delay(10, none); room.Dispose();"
    )]
    [InlineData("var room = await trace.ReserveAsync(9, token); room.Dispose();")]
    [InlineData(
        "var frame = _frames.Dequeue(); try { await SendAsync(frame, token); } catch (OperationCanceledException) { _bytes -= frame.Length; throw; }"
    )]
    public async Task AwaitThatLeavesNoCount_HasNoWarning(string body) =>
        Assert.DoesNotContain(
            "MT200",
            await RulesAsync(
                $$"""
                public async Task RunAsync(CancellationToken token) { {{body}} }
                {{(
                    body.Contains("SendAsync")
                        ? "async Task SendAsync(byte[] frame, CancellationToken token) { await peer.WriteAsync(frame, token); _bytes -= frame.Length; }"
                        : ""
                )}}
                """
            )
        );

    [Theory]
    [InlineData("await peer.WriteAsync(page, token); trace.Subtract(page.Length);", "MT2001")]
    [InlineData("await peer.WriteAsync(page, default); trace.Subtract(page.Length);", "")]
    [InlineData("try { await peer.WriteAsync(page, token); } finally { trace.Subtract(page.Length); }", "")]
    [InlineData(
        "try { await peer.WriteAsync(page, token); } catch (OperationCanceledException) { } trace.Subtract(page.Length);",
        ""
    )]
    public async Task CountOfAnAwait_IsCheckedUnderGrowingOnlyToo(string rest, string rules) =>
        Assert.Equal(
            rules,
            await HolderRun.RulesInAsync(
                $$"""
                public interface IPages { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
                public class Sender(IPages pages, MemoryTrace trace, Stream peer)
                {
                    public async Task SendAsync(CancellationToken token) { var page = pages.Get(1); trace.Add(page.Length); {{rest}} }
                }
                """
            )
        );

    [Fact]
    public async Task RentedBuffer_KeepsItsSuggestion()
    {
        var workspace = await FixWorkspace.CreateAsync([
            """
            public class Reader
            {
                public async Task ReadAsync(Stream peer, CancellationToken token)
                {
                    var buffer = System.Buffers.ArrayPool<byte>.Shared.Rent(100);
                    await peer.ReadExactlyAsync(buffer, token);
                    System.Buffers.ArrayPool<byte>.Shared.Return(buffer);
                }
            }
            """,
        ]);

        Assert.Equal("MT2002", Assert.Single(await workspace.FindingsAsync()).Id);
    }

    private static Task<string> RulesAsync(string members) =>
        HolderRun.RulesInAsync(
            $$"""
            {{HolderRun.Cache}}
            public class Worker(MemTrace.EntryCache log, ICache cache, MemTrace.MemoryTrace trace, Stream peer, SemaphoreSlim gate, IAsyncEnumerable<int> ticks)
            {
                readonly CancellationTokenSource _stop = new();
                readonly Queue<byte[]> _frames = [];
                [CountsMemory] long _bytes;
                public void Post(byte[] frame) { _frames.Enqueue(frame); _bytes += frame.Length; }
                public void Drop() => _bytes -= _frames.Dequeue().Length;
                static async Task PauseAsync(CancellationToken token) => await Task.Delay(10, token);
                {{members}}
            }
            """
        );
}
