namespace InsertionIsNotCounted.Faulty
{
    public sealed class Frames
    {
        private readonly List<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] frame)
        {
            _items.Add(frame);
            _bytes += frame.Length;
        }

        public void Clear()
        {
            _items.Clear();
            _bytes = 0;
        }

        public void Resend(byte[] frame) => _items.PushFront(frame); // MT2008
    }

    public static class Lists
    {
        extension(List<byte[]> list)
        {
            public void PushFront(byte[] frame) => list.Insert(0, frame);
        }
    }
}

namespace IndexerInItsStaticForm.Faulty
{
    public sealed class Shelf;

    public static class Shelves
    {
        extension(Shelf shelf)
        {
            [TracksMemory]
            public byte[] this[int index] => new byte[1024];
        }
    }

    public sealed class Sender(Shelf shelf)
    {
        public void Send(Stream peer) => peer.Write(Shelves.get_Item(shelf, 0)); // MT1001
    }
}

namespace OnlyOnePortionIsCounted.Faulty
{
    internal static class Counting
    {
        extension(CachedEntries entries)
        {
            public void CountIn(MemoryTrace trace) => trace.Add(entries.DanglingBytes);
        }
    }

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        public int Apply(long first, long end)
        {
            using CachedEntries entries = cache.CopyRange(first, end); // MT1003
            entries.CountIn(trace);
            return entries.Count;
        }
    }
}

namespace DecoderOnlyReads.Correct
{
    using System.Text;

    public sealed record Put(int Key, ReadOnlyMemory<byte> Value);

    public sealed record Delete(int Key);

    public sealed record Noop;

    public union Command(Put, Delete, Noop);

    public interface IStore
    {
        ValueTask PutAsync(int key, ReadOnlyMemory<byte> value, CancellationToken token);
        ValueTask DeleteAsync(int key, CancellationToken token);
    }

    public sealed class ApplyPool(EntryCache log, IStore store, MemoryTrace trace)
    {
        private sealed record ApplyTask(int Group, CachedEntries Entries);

        private readonly Channel<ApplyTask>[] _lanes =
        [
            .. Enumerable.Range(0, 4).Select(_ => Channel.CreateBounded<ApplyTask>(64)),
        ];

        public async ValueTask ScheduleAsync(int group, long first, long end, CancellationToken token)
        {
            CachedEntries entries = log.CopyRange(first, end);
            trace.Report(entries);
            try
            {
                await _lanes[group % _lanes.Length].Writer.WriteAsync(new ApplyTask(group, entries), token);
            }
            catch
            {
                entries.Dispose();
                throw;
            }
        }

        public Task RunAsync(CancellationToken token) => Task.WhenAll(_lanes.Select(lane => WorkAsync(lane, token)));

        private async Task WorkAsync(Channel<ApplyTask> lane, CancellationToken token)
        {
            try
            {
                await foreach (ApplyTask task in lane.Reader.ReadAllAsync(token))
                {
                    using CachedEntries entries = task.Entries;
                    foreach (LogEntry entry in entries)
                        await ApplyAsync(entry, token);
                }
            }
            finally
            {
                lane.Writer.TryComplete();
                while (lane.Reader.TryRead(out ApplyTask? left))
                    left.Entries.Dispose();
            }
        }

        private ValueTask ApplyAsync(LogEntry entry, CancellationToken token) =>
            entry.Decode() switch
            {
                Put put => store.PutAsync(put.Key, put.Value, token),
                Delete delete => store.DeleteAsync(delete.Key, token),
                Noop => ValueTask.CompletedTask,
            };
    }

    public static class Codec
    {
        extension(LogEntry entry)
        {
            public Command Decode()
            {
                ReadOnlyMemory<byte> data = entry.Data;
                if (data.IsEmpty)
                    return new Noop();
                int length = data.Span[1];
                int key = data.Span[2];
                if (data.Span[0] == 1)
                    return new Put(key, data[(2 + length)..]);
                return new Delete(key);
            }
        }
    }
}
