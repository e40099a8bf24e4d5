namespace ImplementationKeepsAnEntry.Faulty
{
    public interface ISink
    {
        Task WriteAsync(LogEntry entry);
    }

    public sealed class Sampler : ISink
    {
        private readonly Queue<LogEntry> _samples = new();

        public Task WriteAsync(LogEntry entry)
        {
            _samples.Enqueue(entry);
            return Task.CompletedTask;
        }
    }

    public sealed class Mirror(Stream peer, MemoryTrace trace) : ISink
    {
        public async Task WriteAsync(LogEntry entry)
        {
            using var room = await trace.ReserveAsync(entry.Data.Length);
            await peer.WriteAsync(entry.Data.ToArray());
        }
    }

    public sealed class Pipeline(EntryCache cache, MemoryTrace trace, ISink sink)
    {
        public async Task RunAsync(long first, long end)
        {
            using var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            for (var i = 0; i < batch.Count; i++)
                await sink.WriteAsync(batch[i]); // MT1007
        }
    }
}

namespace ImplementationKeepsAnEntry.Correct
{
    public interface ISink
    {
        Task WriteAsync(LogEntry entry);
    }

    public sealed class Sampler : ISink
    {
        private readonly Queue<long> _samples = new();

        public Task WriteAsync(LogEntry entry)
        {
            _samples.Enqueue(entry.Index);
            return Task.CompletedTask;
        }
    }

    public sealed class Mirror(Stream peer, MemoryTrace trace) : ISink
    {
        public async Task WriteAsync(LogEntry entry)
        {
            using var room = await trace.ReserveAsync(entry.Data.Length);
            await peer.WriteAsync(entry.Data.ToArray());
        }
    }

    public sealed class Pipeline(EntryCache cache, MemoryTrace trace, ISink sink)
    {
        public async Task RunAsync(long first, long end)
        {
            using var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            for (var i = 0; i < batch.Count; i++)
                await sink.WriteAsync(batch[i]);
        }
    }
}

namespace OtherTypeLosesItsCopyOfPayload.Faulty
{
    public sealed class Mirror(Stream peer, MemoryTrace trace)
    {
        public void Write(LogEntry entry)
        {
            var request = entry.Data.ToArray();
            trace.Add(request.Length); // MT2001
            if (!peer.CanWrite)
                return;
            peer.Write(request);
            trace.Subtract(request.Length);
        }
    }

    public sealed class Pipeline(EntryCache cache, Mirror mirror)
    {
        public void Run(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                mirror.Write(entry);
        }
    }
}

namespace OtherTypeLosesItsCopyOfPayload.Correct
{
    public sealed class Mirror(Stream peer, MemoryTrace trace)
    {
        public void Write(LogEntry entry)
        {
            var request = entry.Data.ToArray();
            trace.Add(request.Length); // MT2002
            peer.Write(request);
            trace.Subtract(request.Length);
        }
    }

    public sealed class Pipeline(EntryCache cache, Mirror mirror)
    {
        public void Run(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                mirror.Write(entry);
        }
    }
}

namespace RowOfASharedSequenceIsKept.Faulty
{
    public readonly record struct Row(int Key, ReadOnlyMemory<byte> Text);

    public interface IFormat
    {
        IEnumerable<Row> Read([SharesMemory] ReadOnlyMemory<byte> data);
    }

    public sealed class Index(EntryCache cache, IFormat format)
    {
        private readonly List<ReadOnlyMemory<byte>> _rows = []; // MT1010

        public void Load(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            foreach (var row in format.Read(entry.Data))
                _rows.Add(row.Text);
        }
    }
}

namespace RowOfASharedSequenceIsKept.Correct
{
    public readonly record struct Row(int Key, ReadOnlyMemory<byte> Text);

    public interface IFormat
    {
        IEnumerable<Row> Read([SharesMemory] ReadOnlyMemory<byte> data);
    }

    public sealed class Index(EntryCache cache, IFormat format)
    {
        private readonly List<int> _rows = [];

        public void Load(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            foreach (var row in format.Read(entry.Data))
                _rows.Add(row.Key);
        }
    }
}

namespace RefusalOfAReservationIsIgnored.Faulty
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            trace.TryReserve(entry.Data.Length, out var room);
            using (room)
                await peer.WriteAsync(entry.Data.ToArray()); // MT1010
        }
    }
}

namespace RefusalOfAReservationIsIgnored.Correct
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            if (!trace.TryReserve(entry.Data.Length, out var room))
                return;
            using (room)
                await peer.WriteAsync(entry.Data.ToArray());
        }
    }
}

namespace HexTextIsCountedByItsSource.Faulty
{
    public sealed class Inspector(EntryCache cache, MemoryTrace trace, TextWriter log)
    {
        public async Task ShowAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var hex = Convert.ToHexString(entry.Data.Span);
            long size = entry.Data.Length;
            trace.Add(size); // MT5001
            try
            {
                await log.WriteAsync(hex);
            }
            finally
            {
                trace.Subtract(size);
            }
        }
    }
}

namespace HexTextIsCountedByItsSource.Correct
{
    public sealed class Inspector(EntryCache cache, MemoryTrace trace, TextWriter log)
    {
        public async Task ShowAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var hex = Convert.ToHexString(entry.Data.Span);
            long size = 2L * hex.Length;
            trace.Add(size);
            try
            {
                await log.WriteAsync(hex);
            }
            finally
            {
                trace.Subtract(size);
            }
        }
    }
}

namespace BorrowIsInATupleOfThree.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public object? Last { get; private set; } // MT1010

        public void Read(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Last = Tuple.Create(index, entry.Term, entry.Data);
        }
    }
}

namespace BorrowIsInATupleOfThree.Correct
{
    public sealed class Reader(EntryCache cache)
    {
        public object? Last { get; private set; }

        public void Read(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Last = Tuple.Create(index, entry.Term, entry.Type);
        }
    }
}

namespace ImplementationStoresACopyOfPayload.Faulty
{
    public interface IStore
    {
        void Write(long index, ReadOnlyMemory<byte> data);
    }

    public sealed class StoreInMemory : IStore
    {
        private readonly Dictionary<long, byte[]> _rows = new(); // MT1010

        public void Write(long index, ReadOnlyMemory<byte> data) => _rows[index] = data.ToArray();
    }

    public sealed class Pipeline(EntryCache cache, IStore store)
    {
        public void Run(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                store.Write(index, entry.Data);
        }
    }
}

namespace ImplementationStoresACopyOfPayload.Correct
{
    public interface IStore
    {
        void Write(long index, ReadOnlyMemory<byte> data);
    }

    public sealed class StoreOnDisk(Stream file) : IStore
    {
        public void Write(long index, ReadOnlyMemory<byte> data) => file.Write(data.Span);
    }

    public sealed class Pipeline(EntryCache cache, IStore store)
    {
        public void Run(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                store.Write(index, entry.Data);
        }
    }
}

namespace WorkerOfAConstructorCallsCodeThatClonesItsBytes.Faulty
{
    public static class Retry
    {
        public static async Task SendAsync(Stream peer, ReadOnlyMemory<byte> body)
        {
            var stable = body.ToArray();
            await peer.WriteAsync(stable); // MT1010
        }
    }

    public sealed class Sender : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _outbox = Channel.CreateUnbounded<CachedEntries>();

        public Sender(Stream peer) => Completion = RunAsync(peer);

        public Task Completion { get; }

        public void Dispose()
        {
            while (_outbox.Reader.TryRead(out var unsent))
                unsent.Dispose();
        }

        private async Task RunAsync(Stream peer)
        {
            await foreach (var batch in _outbox.Reader.ReadAllAsync())
            {
                using (batch)
                    await Retry.SendAsync(peer, batch[0].Data);
            }
        }
    }
}

namespace WorkerOfAConstructorCallsCodeThatClonesItsBytes.Correct
{
    public static class Retry
    {
        public static async Task SendAsync(Stream peer, ReadOnlyMemory<byte> body)
        {
            await peer.WriteAsync(body);
        }
    }

    public sealed class Sender : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _outbox = Channel.CreateUnbounded<CachedEntries>();

        public Sender(Stream peer) => Completion = RunAsync(peer);

        public Task Completion { get; }

        public void Dispose()
        {
            while (_outbox.Reader.TryRead(out var unsent))
                unsent.Dispose();
        }

        private async Task RunAsync(Stream peer)
        {
            await foreach (var batch in _outbox.Reader.ReadAllAsync())
            {
                using (batch)
                    await Retry.SendAsync(peer, batch[0].Data);
            }
        }
    }
}
