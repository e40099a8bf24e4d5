namespace SentAfterRelease.Faulty
{
    public sealed record Message(ReadOnlyMemory<byte> Value);

    public interface IWriter<T>
    {
        Task WriteAsync(T message);
    }

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(IWriter<Message> peer)
        {
            var page = cache.CopyRange(1, 9);
            trace.Report(page);
            var message = new Message(page[0].Data);
            page.Dispose();
            await peer.WriteAsync(message); // MT2005
        }
    }
}

namespace SentAfterRelease.Correct
{
    public sealed record Message(ReadOnlyMemory<byte> Value);

    public interface IWriter<T>
    {
        Task WriteAsync(T message);
    }

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(IWriter<Message> peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            await peer.WriteAsync(new Message(page[0].Data));
        }
    }
}

namespace ListReturnsToItsPool.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public void Send(Action<List<LogEntry>> recycle)
        {
            var parts = new List<LogEntry>();
            using (var page = cache.CopyRange(1, 9))
            {
                trace.Report(page);
                parts.Add(page[0]);
            }
            recycle(parts);
        }
    }
}

namespace DroppedWrite.Faulty
{
    public sealed record Message(ReadOnlyMemory<byte> Value);

    public interface IWriter<T>
    {
        Task WriteAsync(T message);
    }

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public void Send(IWriter<Message> peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            foreach (var entry in page)
                _ = peer.WriteAsync(new Message(entry.Data)); // MT2005
        }
    }
}

namespace DroppedWrite.Correct
{
    public sealed record Message(ReadOnlyMemory<byte> Value);

    public interface IWriter<T>
    {
        Task WriteAsync(T message);
    }

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(IWriter<Message> peer, Task flushed)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            _ = peer.WriteAsync(new Message(page[0].Data));
            await flushed;
        }
    }
}

namespace DroppedValueTask.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public void Send(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            _ = peer.WriteAsync(page[0].Data).AsTask(); // MT2005
        }
    }
}

namespace ReturnedWrite.Faulty
{
    public sealed record Message(ReadOnlyMemory<byte> Value);

    public interface IWriter<T>
    {
        Task WriteAsync(T message);
    }

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public Task SendAsync(IWriter<Message> peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            return peer.WriteAsync(new Message(page[0].Data)); // MT2005
        }
    }
}

namespace CollectedWrites.Correct
{
    public sealed record Message(ReadOnlyMemory<byte> Value);

    public interface IWriter<T>
    {
        Task WriteAsync(T message);
    }

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(IWriter<Message> peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            var writes = new List<Task>();
            foreach (var entry in page)
                writes.Add(peer.WriteAsync(new Message(entry.Data)));
            await Task.WhenAll(writes);
        }
    }
}

namespace OwnerLendsItsOwnBytes.Correct
{
    public sealed class Upload(byte[] content, [OwnsMemory(MemoryPortion.None)] MemoryReservation room) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly MemoryReservation _room = room;

        [LendsMemory]
        public ReadOnlyMemory<byte> Content => content;

        public void Dispose() => _room.Dispose();
    }

    public sealed class Sender(Stream output)
    {
        public async Task SendAsync([OwnsMemory(MemoryPortion.None)] Upload upload)
        {
            using (upload)
                await output.WriteAsync(upload.Content);
        }
    }
}

namespace HelperPassesABorrowToAKeepingSink.Faulty
{
    public interface ISink
    {
        void Write(LogEntry entry);
    }

    public sealed class RecentSink : ISink
    {
        private readonly List<LogEntry> _recent = []; // MT1010

        public void Write(LogEntry entry) => _recent.Add(entry);
    }

    public sealed class Shipper(EntryCache cache, ISink sink)
    {
        public void Ship(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Forward(entry);
        }

        private void Forward(LogEntry entry) => sink.Write(entry);
    }
}
