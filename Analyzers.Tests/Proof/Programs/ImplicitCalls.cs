// Deconstruct gives a number and the body, and only the number is kept.
namespace DeconstructKeepsOnlyTheVersion.Correct
{
    public sealed class Frame(long version, byte[] bytes)
    {
        public void Deconstruct(out long number, out ReadOnlyMemory<byte> body) => (number, body) = (version, bytes);
    }

    public interface IFrames
    {
        [LendsMemory]
        Frame Get(int id);
    }

    public sealed class Versions(IFrames frames)
    {
        private readonly List<(long Version, int Size)> _seen = [];
        private long _newest;

        public async Task NoteAsync(int id, TextWriter log)
        {
            (_newest, _) = frames.Get(id);
            if (frames.Get(id + 1) is (> 0 and var version, { Length: var size }))
                _seen.Add((version, size));
            await log.WriteLineAsync($"{_newest} {_seen.Count}");
        }
    }
}

// The conversion makes a handle of numbers, which has none of the page's bytes.
namespace ConversionToAHandleDropsTheBytes.Correct
{
    public sealed record Page(int File, long Offset, byte[] Data);

    public sealed record Handle(string File, long Offset, int Length)
    {
        public static implicit operator Handle(Page page) => new($"{page.File:D6}.sst", page.Offset, page.Data.Length);
    }

    public interface IPages
    {
        [LendsMemory]
        Page Get(long id);
    }

    public sealed class Index(IPages pages)
    {
        private readonly Dictionary<long, Handle> _handles = [];
        private Handle? _last;

        public void Add(long id, ICollection<Handle> added)
        {
            _handles[id] = _last = pages.Get(id);
            added.Add(_last);
        }
    }
}

// The conversion wraps the same array, and the wrapper's length is counted and released.
namespace ConvertedSliceIsCountedByItsLength.Correct
{
    public readonly struct Slice(byte[] bytes)
    {
        private readonly byte[] _bytes = bytes;

        public int Length => _bytes.Length;

        public static implicit operator Slice(byte[] bytes) => new(bytes);

        public static implicit operator ReadOnlyMemory<byte>(Slice slice) => slice._bytes;
    }

    public interface IValues
    {
        [LendsMemory]
        byte[] Get(string key);
    }

    public sealed class Outbox(IValues values, MemoryTrace trace)
    {
        private readonly Queue<Slice> _queue = new();

        public void Add(string key)
        {
            Slice value = values.Get(key);
            trace.Add(value.Length);
            _queue.Enqueue(value);
        }

        public async Task SendAsync(Stream peer)
        {
            while (_queue.TryDequeue(out Slice value))
            {
                try
                {
                    await peer.WriteAsync(value);
                }
                finally
                {
                    trace.Subtract(value.Length);
                }
            }
        }
    }
}

// One operator adds up sizes, and the other counts the block that it stores.
namespace OperatorsSumAndCount.Correct
{
    public sealed record Totals(long Bytes, int Blocks)
    {
        public static Totals operator +(Totals totals, byte[] block) =>
            new(totals.Bytes + block.Length, totals.Blocks + 1);
    }

    public sealed class WriteBatch(MemoryTrace trace) : IDisposable
    {
        private readonly List<byte[]> _blocks = [];

        public void operator +=(byte[] block)
        {
            _blocks.Add(block);
            trace.Add(block.Length);
        }

        public void Dispose()
        {
            foreach (byte[] block in _blocks)
                trace.Subtract(block.Length);
            _blocks.Clear();
        }
    }

    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Compaction(IBlocks blocks, MemoryTrace trace) : IDisposable
    {
        private WriteBatch _batch = new(trace);

        public Totals Totals { get; private set; } = new(0, 0);

        public void Take(long id)
        {
            byte[] block = blocks.Get(id);
            Totals += block;
            _batch += block;
        }

        public void Dispose() => _batch.Dispose();
    }
}

// The awaiter borrows only in GetResult, after the wait, and the caller counts the page before it waits again.
namespace AwaiterBorrowsAfterTheWait.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int number);
        Task LoadAsync(int number);
    }

    public readonly struct PageRead(IPages pages, int number, Task load)
        : System.Runtime.CompilerServices.INotifyCompletion
    {
        public bool IsCompleted => load.IsCompleted;

        public PageRead GetAwaiter() => this;

        public void OnCompleted(Action next) => load.GetAwaiter().OnCompleted(next);

        [LendsMemory]
        public byte[] GetResult()
        {
            load.GetAwaiter().GetResult();
            return pages.Get(number);
        }
    }

    public sealed class Backup(IPages pages, MemoryTrace trace)
    {
        public async Task RunAsync(int count, Stream target)
        {
            for (int number = 0; number < count; number++)
            {
                byte[] page = await new PageRead(pages, number, pages.LoadAsync(number));
                trace.Add(page.Length);
                try
                {
                    await target.WriteAsync(page);
                }
                finally
                {
                    trace.Subtract(page.Length);
                }
            }
        }
    }
}

// The list pattern and the range keep a few bytes of the header. The spread's frame is counted while it is sent.
namespace PatternKeepsHeaderAndSpreadIsCounted.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Framer(IBlocks blocks, MemoryTrace trace)
    {
        private readonly Dictionary<long, byte[]> _trailers = [];
        private readonly List<byte> _kinds = [];

        public async Task SendAsync(long id, Stream peer)
        {
            if (blocks.Get(id) is not [0xB1, var kind, .. var body])
                return;
            _kinds.Add(kind);
            _trailers[id] = body[^4..];
            byte[] frame = [kind, .. BitConverter.GetBytes(body.Length), .. body];
            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }
    }
}
