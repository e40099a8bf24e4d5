namespace EarlyReturnSkipsTheAmountOfABorrow.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, MemoryTrace trace)
    {
        public void Send(int id, Stream peer)
        {
            byte[] body = pages.Get(id);
            trace.Add(body.Length); // MT2001
            if (!peer.CanWrite)
                return;
            peer.Write(body);
            trace.Subtract(body.Length);
        }
    }
}

namespace OwnCopyIsNeverSubtracted.Faulty
{
    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface IMemTable
    {
        [TracksMemory]
        Block ToBlock();
    }

    public sealed class Flusher(IMemTable table, MemoryTrace trace)
    {
        public async Task FlushAsync(Stream file)
        {
            Block block = table.ToBlock(); // MT2001
            trace.Add(block.Bytes);
            await file.WriteAsync(block.Values);
        }
    }
}

namespace UnannotatedRefundIsNeverCalled.Faulty
{
    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface ITable
    {
        [TracksMemory]
        Block ToBlock();
    }

    internal sealed class Budget(MemoryTrace trace)
    {
        public void Charge([ReportsMemory] long bytes) => trace.Add(bytes);

        public void Refund(long bytes) => trace.Subtract(bytes);
    }

    internal sealed class Reader(ITable table, Budget budget)
    {
        public void Send(Stream peer)
        {
            Block block = table.ToBlock(); // MT2001
            budget.Charge(block.Bytes);
            peer.Write(block.Values);
        }
    }
}

namespace PublicRefundLacksItsAttribute.Faulty
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    public sealed class Budget(MemoryTrace trace)
    {
        public void Charge([ReportsMemory] long bytes) => trace.Add(bytes);

        public void Refund(long bytes) => trace.Subtract(bytes); // MT3005
    }

    public sealed class Reader(IValues values, Budget budget)
    {
        public void Send(string key, Stream peer)
        {
            byte[] value = values.Get(key); // MT2001
            budget.Charge(value.Length);
            if (!peer.CanWrite)
                return;
            peer.Write(value);
            budget.Refund(value.Length);
        }
    }
}

namespace UnannotatedRefundInFinally.Correct
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    internal sealed class Budget(MemoryTrace trace)
    {
        public void Charge([ReportsMemory] long bytes) => trace.Add(bytes);

        public void Refund(long bytes) => trace.Subtract(bytes);
    }

    internal sealed class Reader(IValues values, Budget budget)
    {
        public void Send(string key, Stream peer)
        {
            byte[] value = values.Get(key);
            budget.Charge(value.Length);
            try
            {
                peer.Write(value);
            }
            finally
            {
                budget.Refund(value.Length);
            }
        }
    }
}

namespace ReaderOfTheChannelSubtracts.Correct
{
    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface ITable
    {
        [TracksMemory]
        Block ToBlock();
    }

    public sealed class Producer(ITable table, MemoryTrace trace, ChannelWriter<Block> lane)
    {
        public void Flush()
        {
            Block block = table.ToBlock(); // MT5001
            trace.Add(block.Bytes);
            if (!lane.TryWrite(block))
                trace.Subtract(block.Bytes);
        }
    }

    public sealed class Consumer(MemoryTrace trace, ChannelReader<Block> lane)
    {
        public async Task RunAsync()
        {
            await foreach (Block block in lane.ReadAllAsync())
                trace.Subtract(block.Bytes);
        }
    }
}

namespace ImplementationSubtractsWhenDone.Correct
{
    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface ITable
    {
        [TracksMemory]
        Block ToBlock();
    }

    public interface ISink
    {
        void Post(Block block);
    }

    public sealed class Sink(MemoryTrace trace) : ISink
    {
        private readonly Queue<Block> _pending = new();

        public void Post(Block block) => _pending.Enqueue(block); // MT5001

        public void Done() => trace.Subtract(_pending.Dequeue().Bytes);
    }

    public sealed class Producer(ITable table, MemoryTrace trace, ISink sink)
    {
        public void Flush()
        {
            Block block = table.ToBlock();
            trace.Add(block.Bytes);
            sink.Post(block); // MT5001
        }
    }
}

namespace ParkedFrameIsCountedBeforeItsFirstCountEnds.Correct
{
    public interface IFrames
    {
        [TracksMemory]
        byte[] Encode(long index);
    }

    public sealed class Follower(IFrames frames, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _parked = new();

        public async Task SendAsync(long index, Stream peer)
        {
            byte[] frame = frames.Encode(index);
            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            catch (IOException)
            {
                _parked.Enqueue(frame);
                trace.Add(frame.Length);
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }

        public void DropParked() => trace.Subtract(_parked.Dequeue().Length);
    }
}

// The refusal returns without taking its bytes back.
namespace OverLimitReturnKeepsTheCounter.Faulty
{
    public sealed class Server(long limit)
    {
        [CountsMemory]
        private long _inFlight; // MT5001

        public async Task<bool> SendAsync(byte[] body, Stream wire)
        {
            if (Interlocked.Add(ref _inFlight, body.Length) > limit) // MT2001
                return false;
            try
            {
                await wire.WriteAsync(body);
                return true;
            }
            finally
            {
                Interlocked.Add(ref _inFlight, -body.Length);
            }
        }
    }
}

// The variable loses its header before its length is subtracted.
namespace ReslicedVariableIsSubtracted.Faulty
{
    public interface IGrowing
    {
        [LendsMemory(GrowingOnly = true)]
        ReadOnlyMemory<byte> Get(int id);
    }

    public sealed class Sender(IGrowing pages, MemoryTrace trace)
    {
        public async Task SendAsync(int id, Stream wire)
        {
            ReadOnlyMemory<byte> page = pages.Get(id);
            trace.Add(page.Length);
            try
            {
                page = page[8..]; // MT5001
                await wire.WriteAsync(page);
            }
            finally
            {
                trace.Subtract(page.Length);
            }
        }
    }
}
