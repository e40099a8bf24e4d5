// A labeled continue skips the release.
namespace ContinueSkipsRelease.Faulty
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    public sealed class Broadcast(IBlobs blobs, MemoryTrace trace)
    {
        public void Send(string[] keys, Stream[] peers)
        {
            outer:
            foreach (string key in keys)
            {
                byte[] blob = blobs.Read(key); // MT2001
                trace.Add(blob.Length);
                foreach (Stream peer in peers)
                {
                    if (!peer.CanWrite)
                        continue outer;
                    peer.Write(blob);
                }
                trace.Subtract(blob.Length);
            }
        }
    }
}

// A labeled continue runs the finally block that releases.
namespace ContinueThroughFinally.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    public sealed class Broadcast(IBlobs blobs, MemoryTrace trace)
    {
        public void Send(string[] keys, Stream[] peers)
        {
            outer:
            foreach (string key in keys)
            {
                byte[] blob = blobs.Read(key);
                trace.Add(blob.Length);
                try
                {
                    foreach (Stream peer in peers)
                    {
                        if (!peer.CanWrite)
                            continue outer;
                        peer.Write(blob);
                    }
                }
                finally
                {
                    trace.Subtract(blob.Length);
                }
            }
        }
    }
}

// A labeled break leaves a using scope.
namespace BreakThroughUsing.Correct
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public void Scan(long[] starts, int[] sizes)
        {
            outer:
            foreach (long start in starts)
            {
                using CachedEntries entries = cache.CopyRange(start, start + 8);
                trace.Report(entries);
                foreach (int size in sizes)
                    if (entries.Count == size)
                        break outer;
            }
        }
    }
}

// A labeled continue skips the count of a queued page.
namespace ContinueSkipsHolderCount.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Page> _queue = [];

        public void Add(string[] keys, string[] quiet)
        {
            outer:
            foreach (string key in keys)
            {
                Page item = cache.Get(key);
                _queue.Enqueue(item); // MT2008
                foreach (string prefix in quiet)
                    if (key.StartsWith(prefix))
                        continue outer;
                trace.Add(item.Data.Length);
            }
        }

        public void Drop() => trace.Subtract(_queue.Dequeue().Data.Length);
    }
}

// A labeled continue skips both the insertion and its count.
namespace ContinueSkipsStoreAndCount.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Page> _queue = [];

        public void Add(string[] keys, string[] quiet)
        {
            outer:
            foreach (string key in keys)
            {
                Page page = cache.Get(key);
                foreach (string prefix in quiet)
                    if (key.StartsWith(prefix))
                        continue outer;
                _queue.Enqueue(page);
                trace.Add(page.Data.Length);
            }
        }

        public void Drop() => trace.Subtract(_queue.Dequeue().Data.Length);
    }
}

// A labeled break in a switch leaves after a removal, before its subtraction.
namespace BreakSkipsSubtraction.Faulty
{
    public sealed class Frames
    {
        private readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            _bytes += frame.Length;
        }

        public void Drain(Stream output)
        {
            outer:
            while (_frames.TryDequeue(out byte[]? frame)) // MT2008
            {
                switch (frame[0])
                {
                    case 0:
                        break outer;
                    default:
                        output.Write(frame);
                        break;
                }
                _bytes -= frame.Length;
            }
        }
    }
}

// Each way out of the switch subtracts once.
namespace SubtractThenContinue.Correct
{
    public sealed class Frames
    {
        private readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            _bytes += frame.Length;
        }

        public void Drain(Stream output)
        {
            outer:
            while (_frames.TryDequeue(out byte[]? frame))
            {
                switch (frame[0])
                {
                    case 0:
                        _bytes -= frame.Length;
                        break outer;
                    case 1:
                        _bytes -= frame.Length;
                        continue outer;
                }
                _bytes -= frame.Length;
            }
        }
    }
}

// A labeled break skips the count of a page that a field keeps.
namespace BreakSkipsHolderCount.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Picker(ICache cache, MemoryTrace trace)
    {
        private readonly List<Page> _picked = []; // MT5001

        public void Pick(string key, int[] modes)
        {
            Page page = cache.Get(key);
            _picked.Add(page);
            outer:
            do
            {
                foreach (int mode in modes)
                    if (mode < 0)
                        break outer;
                trace.Add(page.Data.Length);
            } while (false);
        }
    }
}

// A local buffer gathers every page in labeled loops.
namespace ContinueGathersPages.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Export(ICache cache)
    {
        public void Write(string[][] groups, Stream file)
        {
            using var image = new MemoryStream(); // MT1010
            outer:
            foreach (string[] group in groups)
            {
                foreach (string key in group)
                {
                    image.Write(cache.Get(key).Data);
                    continue outer;
                }
            }
            image.WriteTo(file);
        }
    }
}

// A labeled break ends both loops after one page, so the buffer gathers nothing.
namespace BreakAfterFirstPage.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Export(ICache cache)
    {
        public void Write(string[][] groups, Stream file)
        {
            using var image = new MemoryStream();
            outer:
            foreach (string[] group in groups)
            foreach (string key in group)
                if (key.EndsWith(".head"))
                {
                    image.Write(cache.Get(key).Data);
                    break outer;
                }
            image.WriteTo(file);
        }
    }
}
