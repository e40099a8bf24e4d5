// The trace moves by the difference in the matching direction.
namespace SignedDeltaBranches.Correct
{
    public sealed class Service(MemoryTrace trace)
    {
        private readonly Dictionary<int, byte[]> _items = [];

        public void Set(int key, byte[] value)
        {
            int delta = value.Length - _items.GetValueOrDefault(key, []).Length;
            _items[key] = value;
            switch (delta)
            {
                case > 0:
                    trace.Add(delta);
                    break;
                case < 0:
                    trace.Subtract(Math.Abs(delta));
                    break;
            }
        }

        public void Remove(int key)
        {
            if (_items.Remove(key, out var old))
                trace.Subtract(old.Length);
        }
    }
}

// Each message reports its own payload size through an override.
namespace VirtualWeightOfMessage.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private abstract record Message
        {
            public virtual int Weight => 0;
        }

        private sealed record Ping : Message;

        private sealed record Push(byte[] Body) : Message
        {
            public override int Weight => Body.Length;
        }

        private readonly Queue<Message> _messages = [];

        [CountsMemory]
        private long _bytes;

        public void Post(int? id)
        {
            Message message = id is int key ? new Push(cache.Get(key).Data.ToArray()) : new Ping();
            _messages.Enqueue(message);
            _bytes += message.Weight;
        }

        public void Drop() => _bytes -= _messages.Dequeue().Weight;
    }
}

// Whole blocks and the remainder add up to the length.
namespace BlocksAndRemainder.Correct
{
    public sealed class Service(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = [];

        public int Count => _items.Count;

        public void Add(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Enqueue(data);
            trace.Add(data.Length);
        }

        public void Drop()
        {
            if (!_items.TryDequeue(out var data))
                return;
            trace.Subtract(data.Length / 512 * 512);
            trace.Subtract(data.Length % 512);
        }
    }
}

// A missing key yields empty text, whose size is zero.
namespace EmptyTextFallback.Correct
{
    public sealed class Service
    {
        private readonly Dictionary<int, string> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Set(int key, string text)
        {
            ArgumentNullException.ThrowIfNull(text);
            Remove(key);
            _items.Add(key, text);
            _bytes += text.Length;
        }

        public void Remove(int key)
        {
            _bytes -= _items.GetValueOrDefault(key, string.Empty).Length;
            _items.Remove(key);
        }
    }
}

// The product of the dimensions is the length of the grid.
namespace GridDimensions.Correct
{
    public sealed class Service
    {
        private readonly Stack<byte[,]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[,] grid)
        {
            ArgumentNullException.ThrowIfNull(grid);
            _items.Push(grid);
            _bytes += grid.LongLength;
        }

        public void Drop()
        {
            var grid = _items.Pop();
            _bytes -= (long)grid.GetLength(0) * grid.GetLength(1);
        }
    }
}

// An array that IndexOf found is certainly removed.
namespace IndexSearchProvesRemoval.Correct
{
    public sealed class Service
    {
        private readonly List<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Add(data);
            _bytes += data.Length;
        }

        public void RemoveAt(int index)
        {
            _bytes -= _items[index].Length;
            _items.RemoveAt(index);
        }

        public void Cancel(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            if (_items.IndexOf(data) == -1)
                return;
            _items.Remove(data);
            _bytes -= data.Length;
        }
    }
}

// Only arrays without bytes are purged.
namespace PurgeByEmptyPattern.Correct
{
    public sealed class Service
    {
        private readonly List<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Add(data);
            _bytes += data.Length;
        }

        public void RemoveAt(int index)
        {
            _bytes -= _items[index].Length;
            _items.RemoveAt(index);
        }

        public int Purge() => _items.RemoveAll(IsBlank);

        private static bool IsBlank(byte[] data) => data is [];
    }
}

// The loop removes only heads that it has seen to be empty.
namespace SkipEmptyHeads.Correct
{
    public sealed class Service
    {
        private readonly Queue<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Enqueue(data);
            _bytes += data.Length;
        }

        public void Drop() => _bytes -= _items.Dequeue().Length;

        public void SkipPadding()
        {
            while (_items.Count > 0 && !_items.Peek().Any())
                _items.Dequeue();
        }
    }
}

// Equal arrays are the same object and have the same length.
namespace EqualArrayOverwrite.Correct
{
    public sealed class Service
    {
        private readonly Dictionary<int, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(int key, byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Add(key, data);
            _bytes += data.Length;
        }

        public void Remove(int key)
        {
            if (_items.Remove(key, out var old))
                _bytes -= old.Length;
        }

        public void Replace(int key, byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            var old = _items[key];
            _items[key] = data;
            if (Equals(old, data))
                return;
            _bytes += data.Length - old.Length;
        }
    }
}

// The private sentinel is returned only for an absent key.
namespace MissingSentinelLookup.Correct
{
    public sealed class Service
    {
        private static readonly byte[] Missing = [0];

        private readonly Dictionary<int, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(int key, byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Add(key, data);
            _bytes += data.Length;
        }

        public void Remove(int key)
        {
            if (_items.Remove(key, out var old))
                _bytes -= old.Length;
        }

        public void Evict(int key)
        {
            var old = _items.GetValueOrDefault(key, Missing);
            _items.Remove(key);
            if (old != Missing)
                _bytes -= old.Length;
        }
    }
}

// Another class calls back to count the insertion.
namespace AuditorCallsBack.Correct
{
    internal static class Auditor
    {
        public static void Stored(Service store, byte[] data) => store.Charge(data.Length);
    }

    public sealed class Service
    {
        private readonly Queue<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Enqueue(data);
            _bytes += data.Length;
        }

        public void Drop() => _bytes -= _items.Dequeue().Length;

        public void Import(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Enqueue(data);
            Auditor.Stored(this, data);
        }

        internal void Charge(int size) => _bytes += size;
    }
}

// The policy always throws, so a rolled-back insertion is never counted.
namespace PolicyRethrowsAfterRollback.Correct
{
    internal sealed class Policy
    {
        public void Reject() => Raise(new InvalidOperationException("Full"));

        private static void Raise(Exception error) =>
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Capture(error).Throw();
    }

    public sealed class Service
    {
        private readonly Policy _policy = new();

        private readonly Dictionary<int, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(int key, byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Add(key, data);
            _bytes += data.Length;
        }

        public void Remove(int key)
        {
            if (_items.Remove(key, out var old))
                _bytes -= old.Length;
        }

        public void Admit(int key, byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Add(key, data);
            if (_items.Count > 100)
            {
                _items.Remove(key);
                _policy.Reject();
            }
            _bytes += data.Length;
        }
    }
}

// The scope subtracts the removed array on every exit.
namespace ScopeSubtractsOnDispose.Correct
{
    public sealed class Service
    {
        private readonly struct Scope(Service owner, int size) : IDisposable
        {
            public void Dispose() => owner._bytes -= size;
        }

        private readonly Queue<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Add(byte[] data)
        {
            ArgumentNullException.ThrowIfNull(data);
            _items.Enqueue(data);
            _bytes += data.Length;
        }

        public void Drop() => _bytes -= _items.Dequeue().Length;

        public void Send(Stream target)
        {
            var data = _items.Dequeue();
            using var scope = new Scope(this, data.Length);
            target.Write(data);
        }
    }
}

// Each insertion adds what its subclass later reports as its size.
namespace AbstractSizeOfSubclasses.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public abstract class Item
    {
        public abstract long Size { get; }
    }

    public sealed class Blob(byte[] data) : Item
    {
        public override long Size => data.Length;
    }

    public sealed class Note(string text) : Item
    {
        public override long Size => 2L * text.Length;
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly Queue<Item> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _items.Enqueue(new Blob(copy));
            _bytes += copy.Length;
        }

        public void AddNote(string text)
        {
            var note = new Note(text);
            _items.Enqueue(note);
            _bytes += note.Size;
        }

        public void Drop() => _bytes -= _items.Dequeue().Size;
    }
}

// Both sides use the same virtual size, which includes the base class's bytes.
namespace OverrideAddsToBase.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public class Item(byte[] data)
    {
        public virtual long Size => data.Length;
    }

    public sealed class Pair(byte[] first, byte[] second) : Item(first)
    {
        public override long Size => base.Size + second.Length;
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly Queue<Item> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            var item = new Item(cache.Get(id).Data.ToArray());
            _items.Enqueue(item);
            _bytes += item.Size;
        }

        public void Add(int first, int second)
        {
            var item = new Pair(cache.Get(first).Data.ToArray(), cache.Get(second).Data.ToArray());
            _items.Enqueue(item);
            _bytes += item.Size;
        }

        public void Drop() => _bytes -= _items.Dequeue().Size;
    }
}

// The removal subtracts for each class what its insertion added.
namespace TypeTestsAtRemoval.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public abstract record Item;

    public sealed record Put(byte[] Data) : Item;

    public sealed record Delete(string Key) : Item;

    public sealed class Service(IPageCache cache)
    {
        private readonly Queue<Item> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _items.Enqueue(new Put(copy));
            _bytes += copy.Length;
        }

        public void Erase(string key)
        {
            _items.Enqueue(new Delete(key));
            _bytes += 2 * key.Length;
        }

        public void Drop()
        {
            Item item = _items.Dequeue();
            if (item is Put put)
                _bytes -= put.Data.Length;
            else if (item is Delete delete)
                _bytes -= 2 * delete.Key.Length;
        }
    }
}

// A barrier has size zero and needs no addition.
namespace ZeroSizeBarrier.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public class Item
    {
        public virtual int Size => 0;
    }

    public sealed class Fence : Item;

    public sealed class Blob(byte[] data) : Item
    {
        public override int Size => data.Length;
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly Queue<Item> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            Item item = new Blob(cache.Get(id).Data.ToArray());
            _items.Enqueue(item);
            _bytes += item.Size;
        }

        public void Mark() => _items.Enqueue(new Fence());

        public void Drop() => _bytes -= _items.Dequeue().Size;
    }
}

// The joined array is as long as its two parts.
namespace CoalesceNeighbours.Correct
{
    public sealed class Service
    {
        [CountsMemory]
        private long _bytes;

        private readonly List<byte[]> _items = [];

        public void Add(byte[] copy)
        {
            _items.Add(copy);
            _bytes += copy.Length;
        }

        public void Clear()
        {
            _items.Clear();
            _bytes = 0;
        }

        public void Merge(int i)
        {
            byte[] joined = [.. _items[i], .. _items[i + 1]];
            _items.RemoveRange(i, 2);
            _items.Insert(i, joined);
        }

        public long Bytes => _bytes;
    }
}

// Versions are counted until vacuum drops their chain.
namespace MvccVersionChain.Correct
{
    public sealed record Page(long Lsn, byte[] Data);

    public interface IPages
    {
        [LendsMemory]
        Page Get(long id);
    }

    public sealed class PageCache : IPages
    {
        private readonly Dictionary<long, Page> _entries = [];

        [CountsMemory]
        private long _size;

        [LendsMemory]
        public Page Get(long id) => _entries[id];

        public void Put(long key, Page entry)
        {
            Evict(key);
            _entries.Add(key, entry);
            _size += entry.Data.Length;
        }

        public void Evict(long key)
        {
            if (_entries.Remove(key, out var old))
                _size -= old.Data.Length;
        }
    }

    public sealed class WriteQueue(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _writes = [];

        public void Add(byte[] data)
        {
            _writes.Enqueue(data);
            trace.Add(data.Length);
        }

        public void WriteNext(Stream output)
        {
            output.Write(_writes.Peek());
            trace.Subtract(_writes.Dequeue().Length);
        }
    }

    public sealed record PageVersion(long Lsn, byte[] Image, PageVersion? Older);

    public sealed class VersionStore(IPages pages, WriteQueue wal)
    {
        private readonly Dictionary<long, PageVersion> _heads = [];

        [CountsMemory]
        private long _versionBytes;

        public void BeforeWrite(long id, byte[] redo)
        {
            Page page = pages.Get(id);
            byte[] image = GC.AllocateUninitializedArray<byte>(page.Data.Length);
            Buffer.BlockCopy(page.Data, 0, image, 0, image.Length);
            _heads[id] = new PageVersion(page.Lsn, image, _heads.GetValueOrDefault(id));
            _versionBytes += image.Length;
            wal.Add(redo);
        }

        public void Vacuum(long id)
        {
            _heads.Remove(id, out var head);
            for (var version = head; version is not null; version = version.Older)
                _versionBytes -= version.Image.Length;
        }
    }
}

// Each tree reports its size, which is counted while it is registered.
namespace PercolatorScorerTree.Correct
{
    public sealed record Postings(string Term, int[] Docs);

    public interface ISegment
    {
        Postings Decode(string term);
    }

    public sealed class TermCache(ISegment segment, int generationSize)
    {
        private Dictionary<string, Postings> _young = [];
        private Dictionary<string, Postings> _old = [];

        [LendsMemory]
        public Postings For(string term)
        {
            if (_young.TryGetValue(term, out var postings))
                return postings;
            if (!_old.Remove(term, out postings))
                postings = segment.Decode(term);
            if (_young.Count >= generationSize)
                (_old, _young) = (_young, new());
            return _young[term] = postings;
        }
    }

    public interface IMatcher
    {
        long RamBytes { get; }

        bool Matches(int doc);
    }

    public sealed class TermMatcher(int[] docs) : IMatcher
    {
        public long RamBytes => 4L * docs.Length;

        public bool Matches(int doc) => Array.BinarySearch(docs, doc) >= 0;
    }

    public sealed class AndMatcher(IMatcher left, IMatcher right) : IMatcher
    {
        public long RamBytes => left.RamBytes + right.RamBytes;

        public bool Matches(int doc) => left.Matches(doc) && right.Matches(doc);
    }

    public sealed class Percolator(TermCache cache)
    {
        private readonly Dictionary<Guid, IMatcher> _queries = [];

        [CountsMemory]
        private long _queryBytes;

        public void Register(Guid id, string first, string second)
        {
            IMatcher query = new AndMatcher(Leaf(first), Leaf(second));
            _queries.Add(id, query);
            _queryBytes += query.RamBytes;
        }

        public void Unregister(Guid id)
        {
            if (_queries.Remove(id, out var query))
                _queryBytes -= query.RamBytes;
        }

        private IMatcher Leaf(string term) => new TermMatcher((int[])cache.For(term).Docs.Clone());
    }
}

// Each batch is counted between the producer and the consumer.
namespace ExchangeOperatorBlockingBatches.Correct
{
    public interface ICache<TKey, TValue>
    {
        [LendsMemory]
        TValue Get(TKey key);
    }

    public sealed class VectorCache<TKey, TValue> : ICache<TKey, TValue>
        where TKey : notnull
    {
        private readonly Dictionary<TKey, (TValue Value, long Charge)> _slots = [];

        [CountsMemory]
        private long _weight;

        [LendsMemory]
        public TValue Get(TKey key) => _slots[key].Value;

        public void Set(TKey key, TValue value, long charge)
        {
            if (_slots.Remove(key, out var old))
                _weight -= old.Charge;
            _slots.Add(key, (value, charge));
            _weight += charge;
        }
    }

    public abstract record Packet;

    public sealed record EndOfStream : Packet;

    public sealed record ColumnBatch(List<decimal> Values) : Packet;

    public sealed class Exchange(ICache<int, List<decimal>> columns)
    {
        private readonly BlockingCollection<Packet> _lane = new(1024);

        [CountsMemory]
        private long _inTransit;

        public void Produce(int column, int start, int rows)
        {
            var batch = new ColumnBatch(columns.Get(column).GetRange(start, rows));
            Interlocked.Add(ref _inTransit, 16L * batch.Values.Count);
            _lane.Add(batch);
        }

        public void Complete() => _lane.Add(new EndOfStream());

        public decimal Sum()
        {
            decimal total = 0;
            while (_lane.Take() is ColumnBatch batch)
            {
                Interlocked.Add(ref _inTransit, -16L * batch.Values.Count);
                total += batch.Values.Sum();
            }
            return total;
        }
    }
}
