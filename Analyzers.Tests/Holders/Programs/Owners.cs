// The handler is created as a local, but the bus keeps it. Its own field is the holder.
namespace HandlerIsRegisteredThroughALambda.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Audit
    {
        private readonly List<byte[]> _seen = []; // uncounted

        public void Handle(byte[] data) => _seen.Add(data);
    }

    public sealed class Bus(ICache cache)
    {
        private readonly List<Action<byte[]>> _routes = [];

        public void Start() => Register(new Audit());

        public void Publish(int id) => _routes.ForEach(route => route(cache.Get(id)));

        private void Register(Audit audit) => _routes.Add(data => audit.Handle(data));
    }
}

// The stream is the receiver of the awaited call.
namespace StreamIsCopiedToASlowClient.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Export(ICache cache)
    {
        public async Task SendAsync(Stream client)
        {
            var buffer = new MemoryStream();
            buffer.Write(cache.Get(1).Data);
            await buffer.CopyToAsync(client); // uncounted
        }
    }
}

// The cache counts the entry that it gets. That count does not cover a snapshot which is added to the entry.
namespace SnapshotInAnEntryIsNotCounted.Faulty
{
    public sealed class Row
    {
        public byte[] Value { get; set; } = [];

        public List<byte[]> Snapshots { get; } = []; // uncounted
    }

    public sealed class Table
    {
        private readonly Dictionary<int, Row> _rows = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Row Get(int id) => _rows[id];

        public void Add(int id, Row row)
        {
            _rows.Add(id, row);
            _bytes += row.Value.Length;
        }
    }

    public sealed class Reader(Table table)
    {
        public void Read()
        {
            Row row = table.Get(1);
            table.Add(2, row);
            row.Snapshots.Add(row.Value);
        }
    }
}

// A second field for the same channel, and a snapshot on its way to a file, need no count of their own.
namespace CountedChannelHasASecondName.Undecided
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Channel<byte[]> _channel = Channel.CreateUnbounded<byte[]>();

        public ChannelWriter<byte[]>? Writer { get; private set; }

        public void Open() => Writer = _channel.Writer;

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            trace.Add(copy.Length);
            _channel.Writer.TryWrite(copy);
        }

        public async Task SaveAsync(TextWriter file)
        {
            byte[] next = await _channel.Reader.ReadAsync();
            await file.WriteAsync(Convert.ToBase64String(next)); // undecided
            trace.Subtract(next.Length);
        }
    }
}

// The job has dropped its body, and the waiter has left its dictionary.
namespace CarrierIsEmptiedOrRemoved.Correct
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Job
    {
        public byte[]? Body { get; set; }
    }

    public sealed class Worker(ICache cache)
    {
        private readonly Dictionary<int, TaskCompletionSource<byte[]>> _waiters = [];
        private readonly List<Job> _done = []; // undecided

        public void Run(int id) => Finish(new Job { Body = cache.Get(id) });

        public void Answer(int id)
        {
            if (_waiters.Remove(id, out var waiter))
                waiter.SetResult(cache.Get(id));
        }

        private void Finish(Job job)
        {
            job.Body = null;
            _done.Add(job);
        }
    }
}

// A variable without a value is no long-lived object, so the record only carries the bytes.
namespace CarrierIsDeclaredBeforeItIsCreated.Correct
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Record
    {
        public byte[] Body = [];
    }

    public sealed class Printer(ICache cache)
    {
        public void Print(int id, Stream output)
        {
            Record record;
            switch (id)
            {
                case 0:
                    return;
                default:
                    record = new Record();
                    break;
            }
            record.Body = cache.Get(id).ToArray();
            output.Write(record.Body);
        }
    }
}

namespace EntryRegistersWithItsPool.Correct
{
    public sealed class Pool
    {
        public HashSet<Page> Recent { get; } = [];
    }

    public sealed class Page(Pool pool)
    {
        public byte[] Data { get; } = new byte[4096];

        public void Touch() => pool.Recent.Add(this);

        public void Evict() => pool.Recent.Remove(this);
    }

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        public void Read(int id) => cache.Get(id).Touch();
    }
}

// The doubt about the first holder must not hide the second.
namespace CopyIsTakenFromAnUndecidedHolder.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Sender(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Page> _waiting = []; // undecided
        private readonly List<byte[]> _sent = []; // uncounted

        public void Add(int id, int size)
        {
            _waiting.Enqueue(cache.Get(id));
            trace.Add(size);
        }

        public void Send() => _sent.Add(_waiting.Dequeue().Data.ToArray());
    }
}

namespace CountEndsBeforeTheSend.Undecided
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _waiting = [];

        public void Add(int id)
        {
            var copy = cache.Get(id).ToArray();
            _waiting.Enqueue(copy);
            trace.Add(copy.Length);
        }

        public async Task SendAsync(Stream peer)
        {
            var next = _waiting.Dequeue();
            trace.Subtract(next.Length);
            await peer.WriteAsync(next); // undecided
        }
    }
}
