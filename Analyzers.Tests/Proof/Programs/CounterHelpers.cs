// A static helper inserts and returns the replaced value, which the caller subtracts.
namespace HelperReturnsTheReplacedValue.Correct
{
    internal static class Maps
    {
        public static TValue? Swap<TKey, TValue>(this Dictionary<TKey, TValue> map, TKey key, TValue value)
            where TKey : notnull
            where TValue : class
        {
            map.TryGetValue(key, out TValue? old);
            map[key] = value;
            return old;
        }

        public static TValue? Take<TKey, TValue>(this Dictionary<TKey, TValue> map, TKey key)
            where TKey : notnull
            where TValue : class => map.Remove(key, out TValue? old) ? old : null;
    }

    public sealed class MemTable
    {
        private readonly Dictionary<string, byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Put(string key, byte[] value) => _bytes += value.Length - (_rows.Swap(key, value)?.Length ?? 0);

        public void Delete(string key)
        {
            if (_rows.Take(key) is { } old)
                _bytes -= old.Length;
        }
    }
}

// The policy removes the oldest blocks and returns the sum of their sizes, or reports each to a callback.
namespace PolicyReportsWhatItFreed.Correct
{
    internal static class Retention
    {
        public static long Trim(Queue<byte[]> blocks, int keep)
        {
            long freed = 0;
            while (blocks.Count > keep)
                freed += blocks.Dequeue().Length;
            return freed;
        }

        public static void Drain<T>(Queue<T> items, Action<T> removed)
        {
            while (items.TryDequeue(out T? item))
                removed(item);
        }
    }

    public sealed class Tail
    {
        private readonly Queue<byte[]> _blocks = new();

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Append(byte[] block)
        {
            _blocks.Enqueue(block);
            _bytes += block.Length;
            _bytes -= Retention.Trim(_blocks, 100);
        }

        public void Close() => Retention.Drain(_blocks, block => _bytes -= block.Length);
    }
}

// One getter creates the list on first use, and the other returns a snapshot that may be changed freely.
namespace GettersGiveTheListAndASnapshot.Correct
{
    public sealed class UndoLog
    {
        private List<byte[]>? _images;

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        private List<byte[]> Images
        {
            get
            {
                if (_images is null)
                    _images = [];
                return _images;
            }
        }

        private List<byte[]> Snapshot
        {
            get
            {
                if (_images is null)
                    return [];
                return new List<byte[]>(_images);
            }
        }

        public void Add(byte[] image)
        {
            Images.Add(image);
            _bytes += image.Length;
        }

        public void WriteTo(Stream file)
        {
            List<byte[]> images = Snapshot;
            images.RemoveAll(image => image.Length == 0);
            images.Add([0xFF]);
            foreach (byte[] image in images)
                file.Write(image);
        }

        public void Commit()
        {
            _images = null;
            _bytes = 0;
        }
    }
}

// The channel drops its oldest frame instead of refusing a new one, and its callback subtracts that frame.
namespace DroppingChannelNeverRefuses.Correct
{
    public sealed class LiveFeed
    {
        private readonly Channel<byte[]> _frames;

        [CountsMemory]
        private long _bytes;

        public LiveFeed(int capacity)
        {
            var options = new BoundedChannelOptions(capacity) { FullMode = BoundedChannelFullMode.DropOldest };
            _frames = Channel.CreateBounded<byte[]>(options, frame => Interlocked.Add(ref _bytes, -frame.Length));
        }

        public long Bytes => Interlocked.Read(ref _bytes);

        public void Publish(byte[] frame)
        {
            Interlocked.Add(ref _bytes, frame.Length);
            _frames.Writer.TryWrite(frame);
        }

        public void Pump(Stream viewer)
        {
            while (_frames.Reader.TryRead(out byte[]? frame))
            {
                Interlocked.Add(ref _bytes, -frame.Length);
                viewer.Write(frame);
            }
        }
    }
}

// Under the lock, room is made before TryAdd, so it cannot refuse.
namespace RoomIsMadeBeforeTryAdd.Correct
{
    public sealed class RecentWrites
    {
        private readonly BlockingCollection<byte[]> _records = new(boundedCapacity: 256);
        private readonly object _gate = new();

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[] record)
        {
            lock (_gate)
            {
                while (_records.Count >= _records.BoundedCapacity)
                    _bytes -= _records.Take().Length;
                _records.TryAdd(record);
                _bytes += record.Length;
            }
        }
    }
}

// A helper tries the fast write and then waits. The caller counts first, and takes the count back if the write fails.
namespace HelperWritesOrWaits.Correct
{
    internal static class Writers
    {
        public static async ValueTask SendAsync<T>(this ChannelWriter<T> writer, T item, CancellationToken token)
        {
            while (!writer.TryWrite(item))
            {
                if (!await writer.WaitToWriteAsync(token))
                    throw new ChannelClosedException();
            }
        }

        public static bool Offer<T>(this ChannelWriter<T> writer, T item) => writer.TryWrite(item);
    }

    public sealed class LogQueue
    {
        private readonly Channel<byte[]> _records = Channel.CreateBounded<byte[]>(64);

        [CountsMemory]
        private long _bytes;

        public long Bytes => Interlocked.Read(ref _bytes);

        private ChannelWriter<byte[]> Writer
        {
            get { return _records.Writer; }
        }

        public async Task AppendAsync(byte[] record, CancellationToken token)
        {
            Interlocked.Add(ref _bytes, record.Length);
            try
            {
                await Writer.SendAsync(record, token);
            }
            catch
            {
                Interlocked.Add(ref _bytes, -record.Length);
                throw;
            }
        }

        public void AppendIfRoom(byte[] record)
        {
            if (Writer.Offer(record))
                Interlocked.Add(ref _bytes, record.Length);
        }

        public void Flush(Stream file)
        {
            while (_records.Reader.TryRead(out byte[]? record))
            {
                Interlocked.Add(ref _bytes, -record.Length);
                file.Write(record);
            }
        }
    }
}
