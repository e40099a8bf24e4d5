namespace ReadAndPassed.Correct
{
    public sealed class Reader(EntryCache cache)
    {
        public async Task<long> WriteAsync(long index, Stream target)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return 0;
            long term = entry.Term;
            target.Write(entry.Data.Span);
            await target.FlushAsync();
            return term;
        }
    }
}

namespace ReadInEachIteration.Correct
{
    public sealed class Reader(EntryCache cache)
    {
        public async Task WriteAsync(long index, Stream target)
        {
            while (cache.TryGetEntry(index++, out var entry))
            {
                target.Write(entry.Data.Span);
                await target.FlushAsync();
            }
        }
    }
}

namespace ReadAfterAwait.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public async Task WriteAsync(long index, Stream target)
        {
            cache.TryGetEntry(index, out var entry);
            await target.FlushAsync(); // MT1010
            target.Write(entry.Data.Span);
        }
    }
}

namespace SliceInAwaitedCall.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public async Task WriteAsync(long index, Stream target)
        {
            if (cache.TryGetEntry(index, out var entry))
                await target.WriteAsync(entry.Data[4..]).ConfigureAwait(false); // MT1010
        }
    }
}

namespace WrittenToChannel.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public void Post(long index, ChannelWriter<LogEntry> output)
        {
            if (cache.TryGetEntry(index, out var entry))
                output.TryWrite(entry); // MT1010
        }
    }
}

namespace TupleInDictionary.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        private readonly Dictionary<long, (long Term, ReadOnlyMemory<byte> Data)> _seen = []; // MT1010

        public void Note(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _seen[index] = (entry.Term, entry.Data.Slice(1));
        }
    }
}

namespace NumbersInDictionary.Correct
{
    public sealed class Reader(EntryCache cache)
    {
        private readonly Dictionary<long, (long Term, int Length)> _seen = [];

        public void Note(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _seen[index] = (entry.Term, entry.Data.Length);
        }
    }
}

namespace ListInDictionary.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        private readonly Dictionary<int, List<LogEntry>> _byPeer = []; // MT1010

        public void Note(int peer, long index)
        {
            if (!_byPeer.TryGetValue(peer, out var list))
                _byPeer[peer] = list = [];
            if (cache.TryGetEntry(index, out var entry))
                list.Add(entry);
        }
    }
}

namespace StoredInRing.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        private readonly LogEntry[] _recent = new LogEntry[64]; // MT1010

        public void Note(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _recent[index % 64] = entry;
        }
    }
}

namespace OutArgumentIsField.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        private static LogEntry s_last; // MT1010

        public void Note(long index) => cache.TryGetEntry(index, out s_last);
    }
}

namespace ScratchListIsCleared.Correct
{
    public sealed class Reader(EntryCache cache)
    {
        private readonly List<LogEntry> _scratch = []; // MT5001

        public void Send(long index, Action<IReadOnlyList<LogEntry>> send)
        {
            while (cache.TryGetEntry(index++, out var entry))
                _scratch.Add(entry);
            send(_scratch);
            _scratch.Clear();
        }
    }
}

namespace ReturnedWithoutAttribute.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public ReadOnlyMemory<byte> Read(long index) => Find(index)?.Data ?? default; // MT1007

        private LogEntry? Find(long index) => cache.TryGetEntry(index, out var entry) ? entry : null;
    }
}

namespace ReturnedArray.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public LogEntry[] Read(long first, int count)
        {
            var entries = new LogEntry[count];
            for (int i = 0; i < count; i++)
                cache.TryGetEntry(first + i, out entries[i]);
            return entries; // MT1007
        }
    }
}

namespace ReturnedQuery.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public List<LogEntry> Read(long[] indexes) => indexes.Select(Find).ToList(); // MT1007

        private LogEntry Find(long index) => cache.TryGetEntry(index, out var entry) ? entry : default;
    }
}

namespace Yielded.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public IEnumerable<LogEntry> Read(long index)
        {
            while (cache.TryGetEntry(index++, out var entry))
                yield return entry; // MT1007
        }
    }
}

namespace CallerOfLendingMemberKeepsIt.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public LogEntry Last { get; private set; } // MT1010

        [LendsMemory]
        public LogEntry Find(long index) => cache.TryGetEntry(index, out var entry) ? entry : default;

        public void Note(long index) => Last = Find(index);
    }
}

namespace HelperFillsLocalList.Correct
{
    public sealed class Reader(EntryCache cache)
    {
        public long Sum(long index)
        {
            var entries = new List<LogEntry>();
            Fill(entries, index);
            return entries.Sum(entry => entry.Term);
        }

        private void Fill(List<LogEntry> entries, long index)
        {
            while (cache.TryGetEntry(index++, out var entry))
                entries.Add(entry);
        }
    }
}

namespace MessageInQueue.Faulty
{
    public sealed class Reader(EntryCache cache, ConcurrentQueue<Message> outbox) // MT1010
    {
        public void Send(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                outbox.Enqueue(new Message(entry.Term, entry.Data));
        }
    }

    public sealed record Message(long Term, ReadOnlyMemory<byte> Body);
}

namespace CapturedByStoredDelegate.Faulty
{
    public sealed class Reader(EntryCache cache, List<Action> retries) // MT1010
    {
        public void Send(long index, Stream target)
        {
            if (cache.TryGetEntry(index, out var entry))
                retries.Add(() => target.Write(entry.Data.Span));
        }
    }
}

namespace CountedByHand.Correct
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace, Queue<LogEntry> pending)
    {
        public void Note(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            pending.Enqueue(entry);
            trace.Add(entry.Data.Length);
        }
    }
}

namespace EntryOfUnknownOrigin.Correct
{
    public sealed class Proposer(List<LogEntry> proposed)
    {
        public byte[] Propose(LogEntry entry)
        {
            proposed.Add(entry);
            return entry.Data.ToArray();
        }
    }
}

namespace OwnCacheType.Faulty
{
    public sealed class Reader(IPages pages)
    {
        private ReadOnlyMemory<byte> _header; // MT1010

        public void Open() => _header = pages[0][..16];
    }

    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> this[int page] { get; }
    }
}

namespace PayloadInNewEntry.Faulty
{
    public sealed class Rewriter(EntryCache cache)
    {
        private readonly List<LogEntry> _rewritten = []; // MT1010

        public void Rewrite(long index, long term)
        {
            if (cache.TryGetEntry(index, out var entry))
                _rewritten.Add(new LogEntry(index, term, entry.Type, entry.Data));
        }
    }
}

namespace NumbersInNewEntry.Correct
{
    public sealed class Rewriter(EntryCache cache)
    {
        private readonly List<LogEntry> _headers = [];

        public void Note(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _headers.Add(new LogEntry(index, entry.Term, entry.Type, default));
        }
    }
}

// Each of these belongs to a caller that is not in sight.
namespace CallerPassesAPlaceForTheResult.Faulty
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks)
    {
        public void Serve(long id, TaskCompletionSource<byte[]> reply) => reply.TrySetResult(blocks.Get(id)); // MT1010

        public void Fill(long id, Span<ReadOnlyMemory<byte>> results) => results[0] = blocks.Get(id); // MT1010

        public void Put(long id, System.Runtime.CompilerServices.StrongBox<byte[]> box) => box.Value = blocks.Get(id); // MT1010
    }
}

// The arms are swapped, so only a block that was refused is kept.
namespace RefusalChoosesWhatIsKept.Faulty
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks, MemoryTrace trace) : IDisposable
    {
        private byte[]? _block; // MT1010
        private MemoryReservation? _room;

        public void Move(long id)
        {
            _room?.Dispose();
            byte[] block = blocks.Get(id);
            _block = trace.TryReserve(block.Length, out _room) ? null : block;
        }

        public int At(int index) => _block?[index] ?? 0;

        public void Dispose()
        {
            _block = null;
            _room?.Dispose();
        }
    }
}

// The count ends with the reply. Nothing makes the reply wait for 'Forget'.
namespace CopyIsRememberedBeforeItsReply.Faulty
{
    public sealed class Queries(EntryCache cache, MemoryTrace trace)
    {
        private readonly Dictionary<long, byte[]> _values = []; // MT1010

        public void Forget() => _values.Clear();

        public async Task ReadAsync(long index, Stream client)
        {
            using CachedEntries found = cache.CopyRange(index, index + 1);
            trace.Report(found);
            _values[index] = found[0].Data.ToArray();
            await client.WriteAsync(found[0].Data).ConfigureAwait(false);
        }
    }
}

namespace BoxOfTheCallerIsEmptiedInTheCall.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Visitor(IBlocks blocks)
    {
        public void Visit(long id, System.Runtime.CompilerServices.StrongBox<byte[]?> current, Action visit)
        {
            current.Value = blocks.Get(id); // MT5001
            try
            {
                visit();
            }
            finally
            {
                current.Value = null;
            }
        }
    }
}

namespace RegistrationRemovesTheCopyAfterItsWrite.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Sender(IBlocks blocks, MemoryTrace trace, TextWriter output)
    {
        private readonly ConcurrentDictionary<long, string> _pending = new(); // MT5001

        private readonly struct Registration(Sender owner, long id) : IDisposable
        {
            public void Dispose() => owner._pending.TryRemove(id, out _);
        }

        public async Task SendAsync(long id)
        {
            string text = Convert.ToBase64String(blocks.Get(id));
            if (!trace.TryReserve(text.Length * 2, out var room))
                return;
            using var held = room;
            _pending[id] = text;
            using var registration = new Registration(this, id);
            await output.WriteLineAsync(text);
        }
    }
}

namespace NodeIsRemovedAfterItsWrite.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Sender(IBlocks blocks, MemoryTrace trace, Stream output)
    {
        private readonly LinkedList<byte[]> _inFlight = new(); // MT5001

        public async Task SendAsync(long id)
        {
            byte[] copy = blocks.Get(id).ToArray();
            using var room = await trace.ReserveAsync(copy.Length);
            LinkedListNode<byte[]> node;
            lock (_inFlight)
                node = _inFlight.AddLast(copy);
            try
            {
                await output.WriteAsync(copy);
                await output.FlushAsync();
            }
            finally
            {
                lock (_inFlight)
                {
                    if (node.List is not null)
                        _inFlight.Remove(node);
                }
            }
        }

        public void Abort()
        {
            lock (_inFlight)
                _inFlight.Clear();
        }
    }
}
