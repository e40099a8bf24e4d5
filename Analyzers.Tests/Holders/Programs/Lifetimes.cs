// Each bundle is counted while it is in the dictionary.
namespace BundleOfArrays.Correct
{
    public sealed record Page(int Id, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Bundler(IPageCache cache, Stream output)
    {
        private readonly Dictionary<string, Bundle> _open = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string name, int id)
        {
            if (!_open.TryGetValue(name, out Bundle? bundle))
                _open[name] = bundle = new Bundle();
            byte[] data = cache.Get(id).Data;
            bundle.Content.Add(data.ToArray());
            bundle.Size += data.Length;
            _bytes += data.Length;
        }

        public void Finish(string name)
        {
            if (!_open.Remove(name, out Bundle? bundle))
                return;
            _bytes -= bundle.Size;
            foreach (byte[] part in bundle.Content)
                output.Write(part);
        }

        private sealed class Bundle
        {
            public List<byte[]> Content { get; } = new();
            public long Size;
        }
    }
}

// Both indexes lose the page together with its count.
namespace HelperEmptiesTheSecondIndex.Correct
{
    public sealed class Page
    {
        public byte[] Data = [];
    }

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Dictionary<int, Page> _byId = [];
        private readonly HashSet<Page> _all = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            Page page = cache.Get(id);
            _byId.Add(id, page);
            _all.Add(page);
            _bytes += page.Data.Length;
        }

        public void Remove(int id)
        {
            if (!_byId.Remove(id, out var page))
                return;
            Unlink(page);
            _bytes -= page.Data.Length;
        }

        private void Unlink(Page page) => _all.Remove(page);
    }
}

// Both indexes lose the page together with its count.
namespace SubtractionIsWrittenOut.Correct
{
    public sealed class Page
    {
        public byte[] Data = [];
    }

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Dictionary<int, Page> _byId = [];
        private readonly HashSet<Page> _all = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            Page page = cache.Get(id);
            _byId.Add(id, page);
            _all.Add(page);
            _bytes += page.Data.Length;
        }

        public void Remove(int id)
        {
            if (!_byId.Remove(id, out var page))
                return;
            _all.Remove(page);
            _bytes = _bytes - page.Data.Length;
        }
    }
}

// The task has read the index before its first await, and keeps only that number.
namespace DroppedTaskGetsOnlyNumbers.Correct
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace, Func<long, Task> notify)
    {
        public void Apply()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            _ = NotifyAsync(batch);
        }

        private async Task NotifyAsync(CachedEntries batch)
        {
            long end = batch.EndIndex;
            await Task.Yield();
            await notify(end);
        }
    }
}

// A background task owns a reported copy and releases it when it ends.
namespace RuntimeBackgroundArchive.Correct
{
    public sealed class Archiver(EntryCache cache, MemoryTrace trace, Func<long, Stream> open)
    {
        private readonly List<Task> _running = [];

        public void Start(long first, long end)
        {
            _running.RemoveAll(task => task.IsCompletedSuccessfully);
            CachedEntries entries = cache.CopyRange(first, end);
            trace.Report(entries);
            _running.Add(ArchiveAsync(entries));
        }

        public Task StopAsync() => Task.WhenAll(_running);

        private async Task ArchiveAsync(CachedEntries entries)
        {
            try
            {
                await using Stream file = open(entries.FirstIndex);
                for (int i = 0; i < entries.Count; i++)
                    await file.WriteAsync(entries[i].Data);
            }
            finally
            {
                entries.Dispose();
            }
        }
    }
}

// The class is no enumerator, and keeps cached bytes.
namespace UnrelatedMethodIsNamedMoveNext.Faulty
{
    public sealed class Page
    {
        public byte[] Data = [];
    }

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private byte[]? _last; // uncounted
        private int _position;

        public void MoveNext(int steps) => _position += steps;

        public int Size => _last?.Length ?? 0;

        public void Run(int id)
        {
            _last = cache.Get(id).Data;
        }
    }
}

// The frames are copied to one buffer, subtracted, and only then sent.
namespace GatheredFramesAreSentAfterSubtraction.Undecided
{
    public sealed record Page(int Id, byte[] Data);

    public interface IPages
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed record Frame(byte[] Body);

    public sealed class Hub(IPages pages, Feed feed)
    {
        public void Publish(int id) => feed.Offer(new Frame(pages.Get(id).Data.ToArray()));
    }

    public sealed class Feed(MemoryTrace trace)
    {
        private readonly Channel<Frame> _frames = Channel.CreateBounded<Frame>(64);

        public void Offer(Frame frame)
        {
            trace.Add(frame.Body.Length);
            if (!_frames.Writer.TryWrite(frame))
            {
                trace.Subtract(frame.Body.Length);
            }
        }

        public async Task PumpAsync(Stream client)
        {
            while (await _frames.Reader.WaitToReadAsync())
            {
                var gathered = new MemoryStream();
                while (_frames.Reader.TryRead(out Frame? frame))
                {
                    gathered.Write(frame.Body);
                    trace.Subtract(frame.Body.Length);
                }

                await client.WriteAsync(gathered.GetBuffer()); // undecided
            }
        }
    }
}

// The memo never drops a copy. A queue that also gets one has a counter of its own.
namespace MemoAndQueueHaveTheirOwnCounters.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Memo(ICache cache)
    {
        private readonly List<byte[]> _copies = [];

        [CountsMemory]
        private long _bytes;

        public byte[] Read(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _bytes += copy.Length;
            _copies.Add(copy);
            return copy;
        }
    }

    public sealed class Outbox(Memo memo)
    {
        private readonly Queue<byte[]> _pending = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            byte[] body = memo.Read(id);
            _bytes += body.Length;
            _pending.Enqueue(body);
        }

        public void Drop() => _bytes -= _pending.Dequeue().Length;
    }
}
