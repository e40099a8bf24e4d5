namespace MemTrace.Analyzers.Tests.Support;

/// <summary>One fault a rule that has a fix, each in a file of its own.</summary>
internal static class FaultySources
{
    /// <summary>Lets any call throw in the one file whose rule is about that.</summary>
    public const string EditorConfiguration = """
        root = true

        [MT2002.cs]
        memtrace.exceptions = all
        """;

    /// <summary>The file by the rule's id.</summary>
    public static IReadOnlyDictionary<string, string> ByRule { get; } = new Dictionary<string, string>
    {
        ["MT1001"] = """
            using MemTrace;

            public sealed class Forgets(EntryCache cache, MemoryTrace trace)
            {
                public string Name => trace.Name;

                public int Run(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    return batch.Count;
                }
            }
            """,
        ["MT1002"] = """
            using MemTrace;

            public sealed class ForgetsOnAPath(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end, bool applied)
                {
                    using var batch = cache.CopyRange(first, end);
                    if (applied)
                        return 0;

                    // What is not applied yet.
                    trace.Report(batch);
                    return batch.Count;
                }
            }
            """,
        ["MT1003"] = """
            using MemTrace;

            public sealed class ReportsPart(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    trace.Add(batch.DanglingBytes);
                    return batch.Count;
                }
            }
            """,
        ["MT1004"] = """
            using MemTrace;

            public sealed class ReportsTwice(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    trace.Report(batch);
                    trace.Report(batch);
                    return batch.Count;
                }
            }
            """,
        ["MT1005"] = """
            using MemTrace;

            public sealed class ReportsCount(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    trace.Add(batch.Count);
                    return batch.Count;
                }
            }
            """,
        ["MT1006"] = """
            using MemTrace;

            public sealed class ReportsLate(EntryCache cache, MemoryTrace trace)
            {
                public async Task<int> RunAsync(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    await Task.Yield();
                    trace.Report(batch);
                    return batch.Count;
                }
            }
            """,
        ["MT1007"] = """
            using MemTrace;

            public sealed class Lends(EntryCache cache)
            {
                public LogEntry Run(long index)
                {
                    return cache.TryGetEntry(index, out var entry) ? entry : default;
                }
            }
            """,
        ["MT1008"] = """
            using MemTrace;

            public sealed class CopiesPayload(EntryCache cache)
            {
                public void Run(long index, MemoryTrace trace, System.IO.Stream peer)
                {
                    if (!cache.TryGetEntry(index, out var entry))
                        return;
                    byte[] payload = entry.Data.ToArray();
                    peer.Write(payload);
                }
            }
            """,
        ["MT1009"] = """
            using MemTrace;

            public sealed class CountsBytes(EntryCache cache, MemoryTrace trace)
            {
                public void Run(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    long bytes = batch.TotalBytes;
                    trace.Add(bytes);
                    trace.Subtract(bytes);
                }
            }
            """,
        ["MT1010"] = """
            using MemTrace;

            public sealed record StoredPage(long Version, byte[] Data);

            public interface IStoredPages
            {
                [LendsMemory]
                StoredPage Get(int id);
            }

            public sealed class QueuesPages(IStoredPages cache)
            {
                private readonly Queue<byte[]> _queue = new();

                public void Add(int id) => _queue.Enqueue(cache.Get(id).Data.ToArray());

                public void Drop() => _queue.Dequeue();
            }
            """,
        ["MT1011"] = """
            public sealed class QueuesFrames
            {
                private readonly Queue<byte[]> _frames = new();

                public void Add(byte[] frame) => _frames.Enqueue(frame);

                public void Drop() => _frames.Dequeue();
            }
            """,
        ["MT2001"] = """
            using MemTrace;

            public sealed class KeepsForever(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end)
                {
                    var batch = cache.CopyRange(first, end);
                    trace.Report(batch);
                    return batch.Count;
                }
            }
            """,
        ["MT2002"] = """
            using MemTrace;

            public sealed class KeepsWhenItThrows(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end)
                {
                    var batch = cache.CopyRange(first, end);
                    trace.Report(batch);
                    Console.WriteLine(first);
                    var count = batch.Count;
                    batch.Dispose();
                    return count;
                }
            }
            """,
        ["MT2003"] = """
            using MemTrace;

            public sealed class ReleasesTwice(EntryCache cache, MemoryTrace trace)
            {
                public int Run(long first, long end)
                {
                    using var batch = cache.CopyRange(first, end);
                    trace.Report(batch);
                    var count = batch.Count;
                    batch.Dispose();
                    return count;
                }
            }
            """,
        ["MT2007"] = """
            using MemTrace;

            public interface IPagePool
            {
                [TracksMemory(MemoryPortion.None)]
                byte[] Take();

                void Give([ReleasesMemory] byte[] page);
            }

            public sealed class DisposesAgain(IPagePool pool) : System.IDisposable
            {
                private readonly byte[] _page = pool.Take();

                public void Dispose()
                {
                    pool.Give(_page);
                }
            }
            """,
        ["MT2008"] = """
            using MemTrace;

            public sealed class ForgetsToSubtract
            {
                private readonly Queue<byte[]> _items = new();

                [CountsMemory]
                private long _bytes;

                public void Add(byte[] item)
                {
                    _items.Enqueue(item);
                    _bytes += item.Length;
                }

                public void Clear()
                {
                    _items.Clear();
                }
            }
            """,
        ["MT2006"] = """
            using MemTrace;

            public sealed class MixesTraces(EntryCache cache)
            {
                public void Run(long index, MemoryTrace reads, MemoryTrace writes)
                {
                    if (!cache.TryGetEntry(index, out var entry))
                        return;
                    byte[] payload = entry.Data.ToArray();
                    reads.Add(payload.Length);
                    writes.Subtract(payload.Length);
                }
            }
            """,
        ["MT3001"] = """
            using MemTrace;

            public sealed class HandsOut(EntryCache cache)
            {
                public CachedEntries Take(long first, long end) => cache.CopyRange(first, end);
            }
            """,
        ["MT3002"] = """
            using MemTrace;

            public interface ISource
            {
                [TracksMemory]
                CachedEntries Next(long first, long end);
            }

            public sealed class Source(EntryCache cache) : ISource
            {
                public CachedEntries Next(long first, long end) => cache.CopyRange(first, end);
            }
            """,
        ["MT3003"] = """
            using MemTrace;

            public sealed class MarksNothing
            {
                [TracksMemory]
                public void Clear()
                {
                }
            }
            """,
        ["MT3005"] = """
            using MemTrace;

            public sealed class ReportsForOthers(MemoryTrace trace)
            {
                public void Count(CachedEntries batch) => trace.Report(batch);
            }
            """,
    };
}
