using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Findings.Driver;

/// <summary>A member whose steps run out is explored again without its callees. That neither stops nor passes a fault.</summary>
[LongTest]
public sealed class NarrowRetryTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData("if (log.Next() is { } extra) peer.Write(extra);", "MT1001")]
    [InlineData("if (Extra() is { } extra) peer.Write(extra);", "MT1001")]
    public async Task LoopOverAStatefulCallee_GetsOnlyTheWarningsOfItsOwnFaults(string statement, string rules)
    {
        var source = $$"""
            public interface ILog { [TracksMemory] byte[]? Next(); }
            public sealed record Delivery(long Id, byte[] Body, int Tries);
            public sealed class Window(ILog log, MemoryTrace trace)
            {
                private readonly SortedDictionary<long, Delivery> _open = [];
                private readonly Queue<Delivery> _again = [];
                private readonly Queue<Delivery> _failed = [];
                private long _last;

                public Delivery? Take()
                {
                    if (_again.TryDequeue(out var old))
                        return Open(old with { Tries = old.Tries + 1 });
                    if (log.Next() is not { } body)
                        return null;
                    trace.Add(body.Length);
                    return Open(new(++_last, body, 1));
                }

                public void Confirm(long id) { if (_open.Remove(id, out var done)) trace.Subtract(done.Body.Length); }

                public void Reject(long id)
                {
                    if (!_open.Remove(id, out var delivery))
                        return;
                    if (delivery.Tries < 5) { _again.Enqueue(delivery); return; }
                    _failed.Enqueue(delivery);
                    if (_failed.Count > 50)
                        trace.Subtract(_failed.Dequeue().Body.Length);
                }

                private Delivery Open(Delivery delivery) { _open.Add(delivery.Id, delivery); return delivery; }
            }
            public sealed class Pump(Window window, ILog log, MemoryTrace trace, Stream peer)
            {
                public async Task RunAsync(CancellationToken token)
                {
                    while (window.Take() is { } next && await SendAsync(next, token))
                    {
                        {{statement}}
                    }
                }

                private byte[]? Extra() => log.Next();

                private async Task<bool> SendAsync(Delivery delivery, CancellationToken token)
                {
                    var frame = new byte[delivery.Body.Length + 4];
                    delivery.Body.CopyTo(frame, 4);
                    trace.Add(frame.Length);
                    try { await peer.WriteAsync(frame, token); return true; }
                    catch (OperationCanceledException) when (!token.IsCancellationRequested) { window.Reject(delivery.Id); return false; }
                    finally { trace.Subtract(frame.Length); }
                }
            }
            """;

        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));

        var warnings = findings.Where(finding => finding.DefaultSeverity >= DiagnosticSeverity.Warning);
        Assert.Equal(rules, string.Join(' ', warnings.Select(finding => finding.Id)));
        Assert.Contains(findings, finding =>
            finding.Id == "MT5001" && $"{finding}".Contains("'Pump.RunAsync'", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("ArrayPool<byte>.Shared.Return(buffer);", false)]
    public async Task LoopThatMaySwapARentedBufferAtManyCalls_HidesNoMissingReturn(string release, bool warns)
    {
        var appends = Enumerable
            .Range(0, 12)
            .Select(flag => $"if (flags[{flag}]) Append(ref buffer, ref length, value);");
        var source = $$"""
            using System.Buffers;
            public static class Packer
            {
                public static int Pack(byte[] values, bool[] flags)
                {
                    var buffer = ArrayPool<byte>.Shared.Rent(values.Length);
                    var length = 0;
                    foreach (var value in values) { {{string.Concat(appends)}} }
                    Append(ref buffer, ref length, 0);
                    {{release}}
                    return length;
                }

                private static void Append(ref byte[] buffer, ref int length, byte value)
                {
                    if (length == buffer.Length)
                    {
                        var next = ArrayPool<byte>.Shared.Rent(2 * length + 1);
                        buffer.CopyTo(next, 0);
                        ArrayPool<byte>.Shared.Return(buffer);
                        buffer = next;
                    }
                    buffer[length++] = value;
                }
            }
            """;
        var pools = new TestOptions(new Dictionary<string, string> { [BuildProperties.Pools] = "true" });

        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([], pools));

        Assert.Equal(warns, findings.Any(finding => finding.Id == "MT2001"));
    }
}
