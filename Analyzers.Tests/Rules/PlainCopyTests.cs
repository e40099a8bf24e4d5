using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>The same uses get the same findings for every plain type and every way to compute its size.</summary>
[LongTest]
public sealed class PlainCopyTests
{
    private static readonly (string Type, string Size)[] s_sizes =
    [
        ("byte[]", "copy.Length"),
        ("byte[]", "copy.LongLength + 24"),
        ("byte[]", "(copy.Length + 7) / 8 * 8"),
        ("byte[]", "Sizes.Of(copy)"),
        ("byte[]", "Sizes.Aligned(copy.Length)"),
        ("float[]", "copy.Length * sizeof(float)"),
        ("ReadOnlyMemory<byte>", "copy.Length"),
        ("Memory<byte>", "copy.Span.Length"),
        ("ArraySegment<byte>", "copy.Count"),
        ("System.Buffers.ReadOnlySequence<byte>", "copy.Length"),
        ("List<byte>", "copy.Count"),
        ("List<byte>", "copy.Capacity"),
        ("string", "2L * copy.Length"),
        ("string", "System.Text.Encoding.UTF8.GetByteCount(copy)"),
        ("MemoryStream", "(int)copy.Length"),
        ("MemoryStream", "copy.Capacity"),
        ("System.Buffers.ArrayBufferWriter<byte>", "copy.WrittenCount"),
    ];

    public static IEnumerable<TheoryDataRow<string, string, bool>> Cases =>
        from size in s_sizes
        from checksPools in (bool[])[false, true]
        where !checksPools || size.Type.EndsWith(']')
        select new TheoryDataRow<string, string, bool>(size.Type, size.Size, checksPools);

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task PlainCopy_IsCountedByItsSize(string type, string size, bool checksPools)
    {
        string source = Program(type, size);
        Dictionary<string, string> options = new() { ["build_property.MemTracePools"] = $"{checksPools}" };

        var findings = await AllAnalyzers.RunAsync(
            TestCompilation.Create(source).Compilation,
            new AnalyzerOptions([], new TestOptions(options))
        );

        ExpectedFindings.AssertMatch(source, findings);
    }

    private static string Program(string type, string size) =>
        $$"""
            public interface IStore
            {
                [TracksMemory] {{type}} Read();
                [TracksMemory] Task<{{type}}> ReadAsync();
                [TracksMemory] List<{{type}}> ReadAll();
                bool TryRead([TracksMemory] out {{type}} copy);
                bool TrySend({{type}} copy);
            }

            public static class Sizes
            {
                public static long Of(byte[] bytes) => bytes.Length + 24;
                public static long Aligned(int length) => (length + 7) & ~7;
            }

            public sealed class Sender(IStore store, MemoryTrace trace)
            {
                public async Task Balanced()
                {
                    var copy = await store.ReadAsync();
                    long size = {{size}};
                    trace.Add(size);
                    try { store.TrySend(copy); }
                    finally { trace.Subtract(size); }
                }

                public void ThroughHelpers()
                {
                    if (!store.TryRead(out var copy))
                        return;
                    Count(copy);
                    Uncount(copy);
                }

                public void Reserved()
                {
                    var copy = store.Read();
                    if (trace.TryReserve({{size}}, out var room))
                        room.Dispose();
                }

                public void Summed()
                {
                    long total = store.ReadAll().Sum(copy => {{size}});
                    trace.Add(total);
                    trace.Subtract(total);
                }

                public void Never() => store.TrySend(store.Read()); // MT1001

                public long OnlyMeasured() => Measure();

                public async Task Sometimes(bool urgent)
                {
                    var copy = await store.ReadAsync(); // MT1002
                    if (!urgent)
                        return;
                    Count(copy);
                    Uncount(copy);
                }

                public void NotSubtracted()
                {
                    var copy = store.Read(); // MT2001
                    trace.Add({{size}});
                    if (store.TrySend(copy))
                        trace.Subtract({{size}});
                }

                public void AddedTwice()
                {
                    var copy = store.Read();
                    trace.Add({{size}});
                    trace.Add({{size}}); // MT1004
                    trace.Subtract({{size}});
                }

                public void SubtractedTwice()
                {
                    var copy = store.Read();
                    trace.Add({{size}});
                    trace.Subtract({{size}});
                    trace.Subtract({{size}}); // MT2003
                }

                private long Measure()
                {
                    var copy = store.Read(); // MT1001
                    return {{size}};
                }

                private void Count({{type}} copy) => trace.Add({{size}});

                private void Uncount({{type}} copy) => trace.Subtract({{size}});
            }

            public sealed class Outbox(IStore store)
            {
                [OwnsMemory(MemoryPortion.None)] private readonly Queue<{{type}}> _queue = [];
                [CountsMemory] private long _bytes;

                public void Post()
                {
                    var copy = store.Read();
                    _bytes += {{size}};
                    _queue.Enqueue(copy);
                }

                public void PostUncounted() => _queue.Enqueue(store.Read()); // MT1001

                public void Send()
                {
                    while (_queue.TryDequeue(out var copy))
                    {
                        store.TrySend(copy);
                        _bytes -= {{size}};
                    }
                }

                public void Drop() => _queue.Dequeue(); // MT2001
            }
            """;
}
