// The size is stored under the id, and the acknowledgement subtracts it.
namespace AckSubtractsTheStoredSize.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream wire)
    {
        private readonly Dictionary<long, int> _unacked = [];
        private long _next;

        public long Send(int id)
        {
            byte[] copy = store.Copy(id);
            long sequence = _next++;
            _unacked.Add(sequence, copy.Length);
            trace.Add(copy.Length);
            wire.Write(copy);
            return sequence;
        }

        public void Ack(long sequence)
        {
            if (_unacked.Remove(sequence, out int size))
                trace.Subtract(size);
        }
    }
}

// An await using disposes the wrapper and its copy on cancellation.
namespace AsyncDisposableWrapperSurvivesCancellation.Correct
{
    public sealed class Peer(EntryCache cache, MemoryTrace trace)
    {
        private sealed record Batch(CachedEntries Entries) : IAsyncDisposable
        {
            public ValueTask DisposeAsync()
            {
                Entries.Dispose();
                return ValueTask.CompletedTask;
            }
        }

        public async Task<int> SendAsync(long first, long end, CancellationToken token)
        {
            await using var batch = new Batch(cache.CopyRange(first, end));
            trace.Report(batch.Entries);
            try
            {
                await Task.Delay(10, token);
            }
            catch (OperationCanceledException)
            {
                return 0;
            }
            return batch.Entries.Count;
        }
    }
}

// The unannotated methods change the limit and the retry credits, not the used bytes.
namespace BudgetLowersItsLimitAndCredits.Correct
{
    public sealed class Budget(long limit)
    {
        private long _used;
        private long _limit = limit;

        public int Retries { get; private set; } = 10;

        public bool IsFull => _used >= _limit;

        public void Charge([ReportsMemory] long bytes) => _used += bytes;

        public void Release([ReleasesMemory] long bytes) => _used -= bytes;

        public void ShrinkLimit(long bytes) => _limit -= bytes;

        public void SpendRetries(int count) => Retries -= count;
    }
}

// The unannotated methods only compute differences and release nothing.
namespace BudgetQueriesSubtractWithoutReleasing.Correct
{
    public sealed class Budget(long limit)
    {
        private long _used;

        public void Charge([ReportsMemory] long bytes) => _used += bytes;

        public void Release([ReleasesMemory] long bytes) => _used -= bytes;

        public long UsedWithout(long bytes) => _used - bytes;

        public bool Fits(long bytes)
        {
            long room = limit - _used;
            room -= bytes;
            return room >= 0;
        }
    }
}

// The budget's signed method gets the negated size in finally.
namespace BudgetRefundsWithNegativeDelta.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Budget
    {
        private long _used;

        public long Used => Interlocked.Read(ref _used);

        public void Adjust([ReportsMemory] long delta) => Interlocked.Add(ref _used, delta);

        public void Release([ReleasesMemory] long bytes) => Interlocked.Add(ref _used, -bytes);
    }

    public sealed class Sender(IStore store, Budget budget)
    {
        public async Task SendAsync(int id, Stream wire)
        {
            byte[] copy = store.Copy(id);
            budget.Adjust(copy.Length);
            try
            {
                await wire.WriteAsync(copy);
            }
            finally
            {
                budget.Adjust(-copy.Length);
            }
        }
    }
}

// The public method subtracts only what it has added itself.
namespace BudgetRunsWorkUnderACharge.Correct
{
    public sealed class Budget
    {
        private long _used;

        public long Used => Interlocked.Read(ref _used);

        public void Charge([ReportsMemory] long bytes) => Interlocked.Add(ref _used, bytes);

        public void Release([ReleasesMemory] long bytes) => Interlocked.Add(ref _used, -bytes);

        public void RunWithScratch(long bytes, Action work)
        {
            Interlocked.Add(ref _used, bytes);
            try
            {
                work();
            }
            finally
            {
                Interlocked.Add(ref _used, -bytes);
            }
        }
    }
}

// Unflushed bytes stay in the buffer, and the flush subtracts its length.
namespace BytesAreAppendedToPendingBuffer.Correct
{
    public sealed class Coalescer(MemoryTrace trace, Stream wire)
    {
        private readonly MemoryStream _pending = new();

        public void Write(ReadOnlySpan<byte> data)
        {
            trace.Add(data.Length);
            if (_pending.Length == 0 && data.Length > 8192)
            {
                try
                {
                    wire.Write(data);
                }
                finally
                {
                    trace.Subtract(data.Length);
                }
                return;
            }
            _pending.Write(data);
        }

        public void Flush()
        {
            _pending.WriteTo(wire);
            trace.Subtract(_pending.Length);
            _pending.SetLength(0);
            _pending.Capacity = 0;
        }
    }
}

// A failed write disposes the copy, and the reader disposes delivered ones.
namespace CanceledWriteReleasesTupleCopy.Correct
{
    public sealed class Pump(EntryCache cache, MemoryTrace trace)
    {
        private readonly Channel<(int Peer, CachedEntries Entries)> _channel = Channel.CreateBounded<(
            int,
            CachedEntries
        )>(8);

        public async Task PostAsync(int peer, long first, long end, CancellationToken token)
        {
            var item = (Peer: peer, Entries: cache.CopyRange(first, end));
            trace.Report(item.Entries);
            try
            {
                await _channel.Writer.WriteAsync(item, token);
            }
            catch
            {
                item.Entries.Dispose();
                throw;
            }
        }

        public async Task RunAsync()
        {
            await foreach (var (_, entries) in _channel.Reader.ReadAllAsync())
                entries.Dispose();
        }

        public void Complete() => _channel.Writer.TryComplete();
    }
}

// Both lookups name the same child trace.
namespace ChildTraceIsLookedUpTwice.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, MemoryTrace root)
    {
        private MemoryTrace For(string tenant) => root.Child(tenant);

        public async Task SendAsync(string tenant, int id, Stream wire)
        {
            byte[] page = pages.Get(id);
            For(tenant).Add(page.Length);
            try
            {
                await wire.WriteAsync(page);
            }
            finally
            {
                For(tenant).Subtract(page.Length);
            }
        }
    }
}

// Each sent chunk is subtracted, and finally subtracts the rest.
namespace ChunksAreSubtractedAsTheyAreSent.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, MemoryTrace trace)
    {
        public async Task SendAsync(int id, Stream wire, CancellationToken token)
        {
            ReadOnlyMemory<byte> rest = pages.Get(id);
            trace.Add(rest.Length);
            try
            {
                while (!rest.IsEmpty)
                {
                    int chunk = Math.Min(4096, rest.Length);
                    await wire.WriteAsync(rest[..chunk], token);
                    rest = rest[chunk..];
                    trace.Subtract(chunk);
                }
            }
            finally
            {
                trace.Subtract(rest.Length);
            }
        }
    }
}

// Every page has PageSize bytes, so its length and the constant agree.
namespace ConstantPagesMixLengthAndConstant.Correct
{
    public sealed class Arena
    {
        private const int PageSize = 4096;
        private readonly Stack<byte[]> _pages = [];

        [CountsMemory]
        public long Bytes { get; private set; }

        public void Grow()
        {
            _pages.Push(new byte[PageSize]);
            Bytes += PageSize;
        }

        public void Shrink()
        {
            if (_pages.TryPop(out byte[]? page))
                Bytes -= page.Length;
        }

        public void Clear()
        {
            Bytes -= (long)_pages.Count * PageSize;
            _pages.Clear();
        }
    }
}

// An unconditional continuation subtracts the size however the write ends.
namespace ContinuationSubtractsBorrowedSize.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, MemoryTrace trace)
    {
        public Task SendAsync(int id, Stream wire)
        {
            byte[] page = pages.Get(id);
            int size = page.Length;
            trace.Add(size);
            Task write = WriteAsync(wire, page);
            return write.ContinueWith(
                done =>
                {
                    trace.Subtract(size);
                    done.GetAwaiter().GetResult();
                },
                TaskScheduler.Default
            );
        }

        private static async Task WriteAsync(Stream wire, byte[] page) => await wire.WriteAsync(page);
    }
}

// Charging lowers the free bytes, and so does giving capacity away for good.
namespace CountdownBudgetChargesBySubtracting.Correct
{
    public sealed class Budget(long capacity)
    {
        private long _free = capacity;

        public bool TryTake([ReportsMemory(When = true)] long bytes)
        {
            if (_free < bytes)
                return false;
            _free -= bytes;
            return true;
        }

        public void Give([ReleasesMemory] long bytes) => _free += bytes;

        public void ReduceCapacity(long bytes) => _free -= bytes;
    }
}

// A using object runs the subtracting lambda on every exit.
namespace DeferredActionSubtracts.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Reader(IStore store, MemoryTrace trace)
    {
        public bool HasMagic(int id)
        {
            byte[] copy = store.Copy(id);
            int size = copy.Length;
            trace.Add(size);
            using var undo = new Defer(() => trace.Subtract(size));
            if (size < 2)
                return false;
            return copy[0] == 0x1f && copy[1] == 0x8b;
        }

        private readonly struct Defer(Action action) : IDisposable
        {
            public void Dispose() => action();
        }
    }
}

// The worker stops on cancellation, and disposal drains what it left.
namespace DisposalDrainsAfterWorkerStops.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Feed(IPages pages, MemoryTrace trace) : IDisposable
    {
        private readonly Channel<byte[]> _channel = Channel.CreateUnbounded<byte[]>();

        public void Post(int id)
        {
            byte[] page = pages.Get(id);
            trace.Add(page.Length);
            if (!_channel.Writer.TryWrite(page))
                trace.Subtract(page.Length);
        }

        public async Task RunAsync(CancellationToken token)
        {
            await foreach (byte[] page in _channel.Reader.ReadAllAsync(token))
                trace.Subtract(page.Length);
        }

        public void Dispose()
        {
            _channel.Writer.TryComplete();
            long left = 0;
            while (_channel.Reader.TryRead(out byte[]? page))
                left += page.Length;
            trace.Subtract(left);
        }
    }
}

// The dropping channel holds signals, while the counted pages wait in a queue.
namespace DroppingChannelCarriesOnlyWakeups.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Feed(IPages pages, MemoryTrace trace)
    {
        private readonly ConcurrentQueue<byte[]> _queue = new();
        private readonly Channel<int> _wake = Channel.CreateBounded<int>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
        );

        public void Post(int id)
        {
            byte[] page = pages.Get(id);
            trace.Add(page.Length);
            _queue.Enqueue(page);
            _wake.Writer.TryWrite(page.Length);
        }

        public async Task RunAsync()
        {
            await foreach (int _ in _wake.Reader.ReadAllAsync())
            {
                while (_queue.TryDequeue(out byte[]? page))
                    trace.Subtract(page.Length);
            }
        }
    }
}

// The channel's callback subtracts every dropped page.
namespace DroppingChannelHasMethodGroupCallback.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Feed
    {
        private readonly MemoryTrace _trace;
        private readonly Channel<byte[]> _channel;

        public Feed(MemoryTrace trace)
        {
            _trace = trace;
            var options = new BoundedChannelOptions(8) { FullMode = BoundedChannelFullMode.DropOldest };
            _channel = Channel.CreateBounded<byte[]>(options, Release);
        }

        public void Post(IPages pages, int id)
        {
            byte[] page = pages.Get(id);
            _trace.Add(page.Length);
            if (!_channel.Writer.TryWrite(page))
                Release(page);
        }

        public void Skip()
        {
            if (_channel.Reader.TryRead(out byte[]? page))
                Release(page);
        }

        private void Release(byte[] page) => _trace.Subtract(page.Length);
    }
}

// The caller subtracts exactly when the helper answers Admitted.
namespace EnumResultTellsCallerToSubtract.Correct
{
    public sealed class Gate(MemoryTrace trace, long limit)
    {
        private enum Outcome
        {
            Admitted,
            Rejected,
        }

        public async Task SendAsync(byte[] body, Stream wire)
        {
            if (Admit(body) is Outcome.Rejected)
                return;
            try
            {
                await wire.WriteAsync(body);
            }
            finally
            {
                trace.Subtract(body.Length);
            }
        }

        private Outcome Admit(byte[] body)
        {
            trace.Add(body.Length);
            bool full = trace.TotalBytes > limit;
            if (full)
                trace.Subtract(body.Length);
            return full ? Outcome.Rejected : Outcome.Admitted;
        }
    }
}

// Twice the length plus 24 equals the shifted sum of the length and 12.
namespace EquivalentSizeFormulas.Correct
{
    public interface ITexts
    {
        [TracksMemory]
        string Render(int id);
    }

    public sealed class Printer(ITexts texts, MemoryTrace trace)
    {
        public void Print(int id, TextWriter output)
        {
            string text = texts.Render(id);
            trace.Add(text.Length * sizeof(char) + 24);
            try
            {
                output.Write(text);
            }
            finally
            {
                trace.Subtract(HeapSize(text));
            }
        }

        private static int HeapSize(string text) => (text.Length + 12) << 1;
    }
}

// Each handler and the normal path subtract once through a local function.
namespace ExceptionFilterAndRethrowBothSubtract.Correct
{
    public sealed class Writer(MemoryTrace trace)
    {
        public async Task<bool> WriteAsync(string text, TextWriter output, CancellationToken token)
        {
            long owed = text.Length * 2L;
            trace.Add(owed);
            try
            {
                await output.WriteAsync(text.AsMemory(), token);
                trace.Subtract(owed);
                owed = 0;
                await output.FlushAsync(token);
                return true;
            }
            catch (OperationCanceledException) when (token.IsCancellationRequested)
            {
                return false;
            }
            finally
            {
                Settle();
            }

            void Settle()
            {
                if (owed > 0)
                    trace.Subtract(owed);
            }
        }
    }
}

// Extension members add and subtract the same size.
namespace ExtensionBlockSettlesTheBorrow.Correct
{
    public interface IGrowing
    {
        [LendsMemory(GrowingOnly = true)]
        ReadOnlyMemory<byte> Get(int id);
    }

    internal static class Accounting
    {
        extension(MemoryTrace trace)
        {
            public void Hold(ReadOnlyMemory<byte> bytes) => trace.Add(bytes.Length);

            public void Drop(ReadOnlyMemory<byte> bytes) => trace.Subtract(bytes.Span.Length);
        }
    }

    public sealed class Sender(IGrowing pages, MemoryTrace trace)
    {
        public async Task SendAsync(int id, Stream wire)
        {
            ReadOnlyMemory<byte> page = pages.Get(id);
            trace.Hold(page);
            try
            {
                await wire.WriteAsync(page);
            }
            finally
            {
                trace.Drop(page);
            }
        }
    }
}

// A failed open rolls back, and a successful one is subtracted by Close.
namespace FileStaysCountedUntilClosed.Correct
{
    public sealed class Spool(MemoryTrace trace)
    {
        private const int BufferSize = 65536;
        private FileStream? _file;

        public void Open(string path)
        {
            Close();
            trace.Add(BufferSize);
            try
            {
                _file = new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.None, BufferSize);
            }
            catch
            {
                trace.Subtract(BufferSize);
                throw;
            }
        }

        public void Close()
        {
            if (_file is not { } file)
                return;
            _file = null;
            trace.Subtract(BufferSize);
            file.Dispose();
        }
    }
}

// A failed job stays charged and flagged until it is retried or abandoned.
namespace FlagInJobRemembersTheCharge.Correct
{
    public sealed class Upload(MemoryTrace trace, byte[] body) : IDisposable
    {
        private bool _charged;

        public bool TryRun(Stream wire)
        {
            if (!_charged)
                trace.Add(body.Length);
            _charged = true;
            try
            {
                wire.Write(body);
            }
            catch (IOException)
            {
                return false;
            }
            _charged = false;
            trace.Subtract(body.Length);
            return true;
        }

        public void Dispose()
        {
            if (_charged)
                trace.Subtract(body.Length);
            _charged = false;
        }
    }
}

// The frame's length is the page's length plus the four added bytes.
namespace FrameLengthIncludesThePrefix.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Framer(IPages pages, MemoryTrace trace)
    {
        public async Task SendAsync(int id, Stream wire)
        {
            byte[] page = pages.Get(id);
            trace.Add(page.Length + 4);
            byte[] frame = new byte[page.Length + 4];
            BitConverter.TryWriteBytes(frame, page.Length);
            page.CopyTo(frame, 4);
            try
            {
                await wire.WriteAsync(frame);
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }
    }
}

// The two subtracted slices together are the whole page.
namespace HeadAndTailSlicesAddUp.Correct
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
            int split = Math.Min(16, page.Length);
            ReadOnlyMemory<byte> head = page[..split];
            ReadOnlyMemory<byte> tail = page[split..];
            trace.Add(page.Length);
            try
            {
                await wire.WriteAsync(tail);
            }
            finally
            {
                trace.Subtract(head.Length);
                trace.Subtract(tail.Length);
            }
        }
    }
}

// The value is stored through a ref, and a duplicate is rolled back.
namespace InsertByRefIntoDictionary.Correct
{
    using System.Runtime.InteropServices;

    public sealed class Interner(MemoryTrace trace)
    {
        private readonly Dictionary<int, byte[]> _blobs = [];

        public void Intern(int hash, byte[] blob)
        {
            trace.Add(blob.Length);
            ref byte[]? slot = ref CollectionsMarshal.GetValueRefOrAddDefault(_blobs, hash, out bool exists);
            if (exists)
            {
                trace.Subtract(blob.Length);
                return;
            }
            slot = blob;
        }

        public void Forget(int hash)
        {
            if (_blobs.Remove(hash, out byte[]? blob))
                trace.Subtract(blob.Length);
        }
    }
}

// The iterator's finally subtracts also when its consumer stops early.
namespace IteratorSubtractsInFinally.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Scanner(IStore store, MemoryTrace trace)
    {
        public int FirstLine(int id) => LineEnds(id).FirstOrDefault(-1);

        private IEnumerable<int> LineEnds(int id)
        {
            byte[] copy = store.Copy(id);
            trace.Add(copy.LongLength);
            try
            {
                for (int i = 0; i < copy.Length; i++)
                {
                    if (copy[i] == '\n')
                        yield return i;
                }
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

// Finally cancels the request's token, whose callback subtracts the size.
namespace LinkedTokenCallbackSubtracts.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Handler(IStore store, MemoryTrace trace)
    {
        public async Task HandleAsync(int id, Stream output)
        {
            using var finished = new CancellationTokenSource();
            byte[] copy = store.Copy(id);
            int size = copy.Length;
            trace.Add(size);
            finished.Token.Register(() => trace.Subtract(size));
            try
            {
                await output.WriteAsync(copy);
            }
            finally
            {
                finished.Cancel();
            }
        }
    }
}

// Every added size is listed, and their sum is subtracted in finally.
namespace ListOfSizesIsSummedAtTheEnd.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Exporter(IStore store, MemoryTrace trace)
    {
        public async Task ExportAsync(int[] ids, Stream output, CancellationToken token)
        {
            List<long> sizes = [];
            try
            {
                foreach (int id in ids)
                {
                    byte[] copy = store.Copy(id);
                    trace.Add(copy.Length);
                    sizes.Add(copy.Length);
                    await output.WriteAsync(copy, token);
                }
            }
            finally
            {
                trace.Subtract(sizes.Sum());
            }
        }
    }
}

// Only an empty page or an absent trace skips the subtraction.
namespace NullableTraceWithEmptyGuard.Correct
{
    public interface IGrowing
    {
        [LendsMemory(GrowingOnly = true)]
        ReadOnlyMemory<byte> Get(int id);
    }

    public sealed class Sender(IGrowing pages, MemoryTrace? trace)
    {
        public async Task SendAsync(int id, Stream wire)
        {
            ReadOnlyMemory<byte> page = pages.Get(id);
            trace?.Add(page.Length);
            try
            {
                await wire.WriteAsync(page);
            }
            finally
            {
                if (trace is not null && !page.IsEmpty)
                    trace.Subtract(page.Length);
            }
        }
    }
}

// The helper's default argument equals the static overhead.
namespace OptionalOverheadAndStaticField.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IStore store, MemoryTrace trace)
    {
        private static readonly int Overhead = 3 * sizeof(long);

        public int Checksum(int id)
        {
            byte[] copy = store.Copy(id);
            trace.Add(SizeOf(copy));
            int sum = 0;
            foreach (byte value in copy)
                sum += value;
            trace.Subtract(Overhead + copy.Length);
            return sum;
        }

        private static long SizeOf(byte[] bytes, int overhead = 24) => bytes.Length + overhead;
    }
}

// The helper reports what it charged through an out parameter.
namespace OutSizeIsSubtractedByCaller.Correct
{
    public interface ITexts
    {
        [TracksMemory]
        string Render(int id);
    }

    public sealed class Renderer(ITexts texts, MemoryTrace trace)
    {
        public int CountLines(int id)
        {
            string text = Load(id, out long charged);
            int lines = text.AsSpan().Count('\n');
            trace.Subtract(charged);
            return lines;
        }

        private string Load(int id, out long charged)
        {
            string text = texts.Render(id);
            charged = (long)text.Length * sizeof(char);
            trace.Add(charged);
            return text;
        }
    }
}

// The header and the payload are subtracted in two calls.
namespace OverheadIsSubtractedSeparately.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IStore store, MemoryTrace trace)
    {
        private const int Header = 24;

        public void Send(int id, Stream wire)
        {
            byte[] copy = store.Copy(id);
            trace.Add(copy.Length + Header);
            try
            {
                wire.Write(copy);
            }
            finally
            {
                trace.Subtract(Header);
                trace.Subtract(copy.Length);
            }
        }
    }
}

// The per-item overhead is subtracted as count times 32.
namespace OverheadPerItemIsMultipliedLater.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Exporter(IStore store, MemoryTrace trace)
    {
        public void Export(int[] ids, Stream output)
        {
            long payload = 0;
            int items = 0;
            try
            {
                foreach (int id in ids)
                {
                    byte[] copy = store.Copy(id);
                    trace.Add(copy.Length + 32);
                    payload += copy.Length;
                    items++;
                    output.Write(copy);
                }
            }
            finally
            {
                trace.Subtract(payload + items * 32L);
            }
        }
    }
}

// The work item gets the size as state and subtracts it in finally.
namespace PooledWorkItemSubtracts.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Indexer(IPages pages, MemoryTrace trace)
    {
        public void Index(int id)
        {
            byte[] page = pages.Get(id);
            trace.Add(page.Length);
            ThreadPool.QueueUserWorkItem(
                static state =>
                {
                    try
                    {
                        Console.WriteLine(state.page.AsSpan().Count((byte)'\n'));
                    }
                    finally
                    {
                        state.trace.Subtract(state.page.Length);
                    }
                },
                (page, trace),
                preferLocal: false
            );
        }
    }
}

// The queue counts both buffers, one call for each.
namespace QueueCountsBothBuffersInTwoCalls.Correct
{
    public sealed record Blob(byte[] Body, byte[] Index);

    public sealed class Cache
    {
        private readonly List<Blob> _blobs = [];

        [CountsMemory]
        public long Bytes { get; private set; }

        public void Add(Blob blob)
        {
            _blobs.Add(blob);
            Bytes += blob.Body.Length + blob.Index.Length;
        }

        [LendsMemory]
        public Blob Get(int id) => _blobs[id];
    }

    public sealed class Outbox(Cache cache, MemoryTrace trace)
    {
        private readonly Queue<Blob> _queue = [];

        public void Add(int id)
        {
            Blob blob = cache.Get(id);
            trace.Add(blob.Body.Length);
            trace.Add(blob.Index.Length);
            _queue.Enqueue(blob);
        }

        public void Drop()
        {
            var (body, index) = _queue.Dequeue();
            trace.Subtract(body.Length + index.Length);
        }
    }
}

// The queue leaves the index out of its count because it does not keep it.
namespace QueueKeepsAndCountsOnlyTheBody.Correct
{
    public sealed record Blob(byte[] Body, byte[] Index);

    public sealed class Cache
    {
        private readonly List<Blob> _blobs = [];

        [CountsMemory]
        public long Bytes { get; private set; }

        public void Add(Blob blob)
        {
            _blobs.Add(blob);
            Bytes += blob.Body.Length + blob.Index.Length;
        }

        [LendsMemory]
        public Blob Get(int id) => _blobs[id];
    }

    public sealed class Outbox(Cache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _bodies = [];

        public void Add(int id)
        {
            Blob blob = cache.Get(id);
            trace.Add(blob.Body.Length);
            _bodies.Enqueue(blob.Body);
        }

        public void Drop() => trace.Subtract(_bodies.Dequeue().Length);
    }
}

// The finally subtracts the same body through a record that was cloned.
namespace RecordCopyIsReleasedAfterWith.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IStore store, MemoryTrace trace)
    {
        private sealed record Envelope(byte[] Body, int Attempt);

        public async Task SendAsync(int id, Stream wire, CancellationToken token)
        {
            var envelope = new Envelope(store.Copy(id), 0);
            trace.Add(envelope.Body.Length);
            try
            {
                await Task.Delay(10, token);
                envelope = envelope with { Attempt = 1 };
                await wire.WriteAsync(envelope.Body, token);
            }
            finally
            {
                trace.Subtract(envelope.Body.Length);
            }
        }
    }
}

// The helper adds each size to a ref total that its caller subtracts in finally.
namespace RefTotalIsSubtractedByCaller.Correct
{
    public interface IGrowing
    {
        [LendsMemory(GrowingOnly = true)]
        ReadOnlyMemory<byte> Get(int id);
    }

    public sealed class Exporter(IGrowing pages, MemoryTrace trace)
    {
        public async Task ExportAsync(int header, int body, Stream output)
        {
            long charged = 0;
            try
            {
                await output.WriteAsync(Take(header, ref charged));
                await output.WriteAsync(Take(body, ref charged));
            }
            finally
            {
                trace.Subtract(charged);
            }
        }

        private ReadOnlyMemory<byte> Take(int id, ref long charged)
        {
            ReadOnlyMemory<byte> page = pages.Get(id);
            trace.Add(page.Length);
            charged += page.Length;
            return page;
        }
    }
}

// Small refunds are accumulated in a field and subtracted together.
namespace RefundIsBatchedInAField.Correct
{
    public sealed class Writer(MemoryTrace trace) : IDisposable
    {
        private long _refund;

        public void Write(byte[] body, Stream wire)
        {
            trace.Add(body.Length);
            try
            {
                wire.Write(body);
            }
            finally
            {
                if (body.Length > 4096)
                    trace.Subtract(body.Length);
                else if ((_refund += body.Length) > 4096)
                    Settle();
            }
        }

        public void Dispose() => Settle();

        private void Settle() => trace.Subtract(Interlocked.Exchange(ref _refund, 0));
    }
}

// Whoever removes the pending request subtracts its size.
namespace ReplyCompletesTheWaiterAndSubtracts.Correct
{
    public sealed class Client(MemoryTrace trace, Stream wire)
    {
        private readonly ConcurrentDictionary<Guid, (TaskCompletionSource Done, int Size)> _pending = new();

        public async Task CallAsync(Guid id, byte[] request, CancellationToken token)
        {
            var done = new TaskCompletionSource();
            if (!_pending.TryAdd(id, (done, request.Length)))
                throw new InvalidOperationException("Duplicate id.");
            trace.Add(request.Length);
            try
            {
                await wire.WriteAsync(request, token);
                await done.Task.WaitAsync(token);
            }
            catch
            {
                if (_pending.TryRemove(id, out _))
                    trace.Subtract(request.Length);
                throw;
            }
        }

        public void OnReply(Guid id)
        {
            if (!_pending.TryRemove(id, out var call))
                return;
            trace.Subtract(call.Size);
            call.Done.SetResult();
        }
    }
}

// The request's budget gives everything back with one call in finally.
namespace RequestBudgetIsReleasedAtOnce.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Budget
    {
        public long Used { get; private set; }

        public void Charge([ReportsMemory] long bytes) => Used += bytes;

        public void Release([ReleasesMemory] long bytes) => Used -= bytes;

        public void ReleaseAll() => Used = 0;
    }

    public sealed class Handler(IStore store)
    {
        private readonly Budget _budget = new();

        public void Handle(int id, Stream output)
        {
            try
            {
                byte[] copy = store.Copy(id);
                _budget.Charge(copy.Length);
                output.Write(copy);
            }
            finally
            {
                _budget.ReleaseAll();
            }
        }
    }
}

// Each attempt gives back the previous size, and finally gives back the last.
namespace RetrySubtractsThePreviousAttempt.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IStore store, MemoryTrace trace)
    {
        public bool Send(int id)
        {
            long held = 0;
            try
            {
                for (int attempt = 0; attempt < 3; attempt++)
                {
                    trace.Subtract(held);
                    held = 0;
                    byte[] copy = store.Copy(id);
                    held = copy.Length;
                    trace.Add(held);
                    if (copy is [1, ..])
                        return true;
                }
                return false;
            }
            finally
            {
                trace.Subtract(held);
            }
        }
    }
}

// A scope opened before the additions subtracts their total when disposed.
namespace ScopeCollectsChargesBeforehand.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Exporter(IStore store, MemoryTrace trace)
    {
        public void Export(int[] ids, Stream output)
        {
            using var scope = new Scope(trace);
            foreach (int id in ids)
            {
                byte[] copy = store.Copy(id);
                trace.Add(copy.Length);
                scope.Owed += copy.Length;
                output.Write(copy);
            }
        }

        private sealed class Scope(MemoryTrace trace) : IDisposable
        {
            public long Owed;

            public void Dispose() => trace.Subtract(Interlocked.Exchange(ref Owed, 0));
        }
    }
}

// The added count is exactly the length of the copied slice.
namespace SliceCopyHasTheRequestedLength.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, MemoryTrace trace)
    {
        public async Task SendAsync(int id, Stream wire)
        {
            byte[] page = pages.Get(id);
            if (page.Length < 8)
                return;
            trace.Add(page.Length - 8);
            byte[] body = page.AsSpan(8).ToArray();
            try
            {
                await wire.WriteAsync(body);
            }
            finally
            {
                trace.Subtract(body.Length);
            }
        }
    }
}

// A pending send is subtracted by the completion event, a finished one at once.
namespace SocketCompletionSubtractsCount.Correct
{
    using System.Net.Sockets;

    public sealed class Sender(MemoryTrace trace, Socket socket)
    {
        public void Send(byte[] data)
        {
            var args = new SocketAsyncEventArgs();
            args.SetBuffer(data, 0, data.Length);
            args.Completed += OnCompleted;
            trace.Add(data.Length);
            bool pending = false;
            try
            {
                pending = socket.SendAsync(args);
            }
            finally
            {
                if (!pending)
                {
                    trace.Subtract(data.Length);
                    args.Dispose();
                }
            }
        }

        private void OnCompleted(object? sender, SocketAsyncEventArgs args)
        {
            trace.Subtract(args.Buffer!.Length);
            args.Dispose();
        }
    }
}

// The frame is queued first, and is subtracted only if it is removed again.
namespace StoredBeforeAdditionAndEvictedAtOnce.Correct
{
    public sealed class Backlog(MemoryTrace trace, long limit)
    {
        private readonly LinkedList<byte[]> _frames = [];

        public bool Push(byte[] frame)
        {
            LinkedListNode<byte[]> node = _frames.AddLast(frame);
            trace.Add(frame.Length);
            if (trace.TotalBytes <= limit)
                return true;
            _frames.Remove(node);
            trace.Subtract(frame.Length);
            return false;
        }

        public void Pop()
        {
            if (_frames.First is not { } first)
                return;
            _frames.Remove(first);
            trace.Subtract(first.Value.Length);
        }
    }
}

// The fast path subtracts at once, and the slow path in its local function.
namespace SyncWriteOrAsyncCompletionSubtracts.Correct
{
    public sealed class Writer(MemoryTrace trace, Stream wire)
    {
        public Task WriteAsync(ReadOnlyMemory<byte> data)
        {
            trace.Add(data.Length);
            Task write = CoreAsync(data);
            if (!write.IsCompleted)
                return FinishAsync();
            trace.Subtract(data.Length);
            return write;

            async Task FinishAsync()
            {
                try
                {
                    await write;
                }
                finally
                {
                    trace.Subtract(data.Length);
                }
            }
        }

        private async Task CoreAsync(ReadOnlyMemory<byte> data) => await wire.WriteAsync(data);
    }
}

// The size travels in a ticket to the ledger that subtracts it.
namespace TicketRecordIsSettledByAnotherClass.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    internal readonly record struct Ticket(int Id, long Bytes);

    internal sealed class Ledger(MemoryTrace trace)
    {
        public void Settle(Ticket ticket) => trace.Subtract(ticket.Bytes);
    }

    public sealed class Sender(IStore store, MemoryTrace trace)
    {
        private readonly Ledger _ledger = new(trace);

        public async Task SendAsync(int id, Stream wire)
        {
            byte[] copy = store.Copy(id);
            var ticket = new Ticket(id, copy.Length);
            trace.Add(copy.Length);
            try
            {
                await wire.WriteAsync(copy);
            }
            finally
            {
                _ledger.Settle(ticket);
            }
        }
    }
}

// The token is an idle timeout, and the worker ends only when the channel is empty and closed.
namespace TimeoutOnlyPausesTheWorker.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Feed(IPages pages, MemoryTrace trace)
    {
        private readonly Channel<byte[]> _channel = Channel.CreateBounded<byte[]>(64);

        public void Post(int id)
        {
            byte[] page = pages.Get(id);
            trace.Add(page.Length);
            if (!_channel.Writer.TryWrite(page))
                trace.Subtract(page.Length);
        }

        public void Complete() => _channel.Writer.TryComplete();

        public async Task RunAsync()
        {
            while (!_channel.Reader.Completion.IsCompleted)
            {
                using var idle = new CancellationTokenSource(1000);
                try
                {
                    trace.Subtract((await _channel.Reader.ReadAsync(idle.Token)).Length);
                }
                catch (Exception e) when (e is OperationCanceledException or ChannelClosedException)
                {
                    Console.WriteLine("idle");
                }
            }
        }
    }
}

// A staged block moves to the committed trace, or stays staged if that refuses.
namespace TransferBetweenTracesFollowsElement.Correct
{
    public sealed class Journal(MemoryTrace staged, MemoryTrace committed)
    {
        private readonly Queue<byte[]> _staged = [];
        private readonly Queue<byte[]> _committed = [];

        public void Append(byte[] block)
        {
            staged.Add(block.Length);
            if (_staged.Count > 0 || !committed.TryAdd(block.Length))
            {
                _staged.Enqueue(block);
                return;
            }
            staged.Subtract(block.Length);
            _committed.Enqueue(block);
        }

        public void Clear()
        {
            while (_staged.TryDequeue(out byte[]? block))
                staged.Subtract(block.Length);
            while (_committed.TryDequeue(out byte[]? block))
                committed.Subtract(block.Length);
        }
    }
}

// A true result tells the caller that it must release, and it does.
namespace TryAcquireKeepsOnSuccess.Correct
{
    public sealed class Server(long limit)
    {
        [CountsMemory]
        private long _used;

        public async Task<bool> SendAsync(byte[] body, Stream wire)
        {
            if (!TryAcquire(body.Length))
                return false;
            try
            {
                await wire.WriteAsync(body);
                return true;
            }
            finally
            {
                Interlocked.Add(ref _used, -body.Length);
            }
        }

        private bool TryAcquire(int bytes)
        {
            if (Interlocked.Add(ref _used, bytes) <= limit)
                return true;
            Interlocked.Add(ref _used, -bytes);
            return false;
        }
    }
}

// The addition stays only if the dictionary took the value.
namespace TryAddRollsBackOnlyDuplicates.Correct
{
    public sealed class Uploads(MemoryTrace trace)
    {
        private readonly ConcurrentDictionary<Guid, byte[]> _parts = new();

        public bool Put(Guid id, byte[] part)
        {
            trace.Add(part.Length);
            if (_parts.TryAdd(id, part))
                return true;
            trace.Subtract(part.Length);
            return false;
        }

        public void Delete(Guid id)
        {
            if (_parts.TryRemove(id, out byte[]? part))
                trace.Subtract(part.Length);
        }
    }
}

// Two pages are added together and subtracted one at a time.
namespace TwoBorrowsOneSubtraction.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Differ(IPages pages, MemoryTrace trace)
    {
        public async Task WriteAsync(int left, int right, Stream output)
        {
            byte[][] pair = [pages.Get(left), pages.Get(right)];
            trace.Add(pair[0].Length + pair[1].Length);
            try
            {
                await output.WriteAsync(pair[0]);
                await output.WriteAsync(pair[1]);
            }
            finally
            {
                foreach (byte[] page in pair)
                    trace.Subtract(page.Length);
            }
        }
    }
}

// A refusal by the second trace undoes the first, and success is released by Leave.
namespace TwoTracesReserveOrRollBack.Correct
{
    public sealed class Admission(MemoryTrace tenant, MemoryTrace global)
    {
        public bool TryEnter([ReportsMemory(When = true)] long bytes)
        {
            if (!tenant.TryAdd(bytes))
                return false;
            if (!global.TryAdd(bytes))
            {
                tenant.Subtract(bytes);
                return false;
            }
            return true;
        }

        public void Leave([ReleasesMemory] long bytes)
        {
            global.Subtract(bytes);
            tenant.Subtract(bytes);
        }
    }
}

// Each addition pushes an undo action, and finally runs them all.
namespace UndoStackSubtractsEachBorrow.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Exporter(IPages pages, MemoryTrace trace)
    {
        public async Task ExportAsync(int[] ids, Stream output)
        {
            Stack<Action> undo = [];
            try
            {
                foreach (int id in ids)
                {
                    byte[] page = pages.Get(id);
                    int size = page.Length;
                    trace.Add(size);
                    undo.Push(() => trace.Subtract(size));
                    await output.WriteAsync(page);
                }
            }
            finally
            {
                while (undo.TryPop(out Action? step))
                    step();
            }
        }
    }
}

// The finally matches the union and disposes its copy.
namespace UnionIsReleasedInFinally.Correct
{
    internal sealed record Heartbeat(long Term);

    internal union Message(CachedEntries, Heartbeat);

    public sealed class Peer(EntryCache cache, MemoryTrace trace, SemaphoreSlim window)
    {
        public async Task SendAsync(long first, long end, CancellationToken token)
        {
            Message message = Next(first, end);
            try
            {
                await window.WaitAsync(token);
            }
            finally
            {
                if (message is CachedEntries entries)
                    entries.Dispose();
            }
        }

        private Message Next(long first, long end)
        {
            if (first == end)
                return new Heartbeat(1);
            CachedEntries entries = cache.CopyRange(first, end);
            trace.Report(entries);
            return entries;
        }
    }
}

// The early return is taken only when the added amount was zero.
namespace ZeroAmountReturnsEarly.Correct
{
    public sealed class Writer(MemoryTrace trace)
    {
        public async Task WriteAsync(IReadOnlyList<byte[]> parts, Stream wire)
        {
            long total = parts.Sum(part => (long)part.Length);
            trace.Add(total);
            if (parts.Count == 0)
                return;
            try
            {
                foreach (byte[] part in parts)
                    await wire.WriteAsync(part);
            }
            finally
            {
                trace.Subtract(total);
            }
        }
    }
}
