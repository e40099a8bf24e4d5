namespace CostInNewNode.Correct
{
    public class Store
    {
        record Item(int Key, object Value, long Cost);

        readonly Dictionary<int, LinkedListNode<Item>> _nodes = [];
        readonly LinkedList<Item> _order = [];

        [CountsMemory]
        long _cost;

        public long CostOf(int key) => _nodes.TryGetValue(key, out var value) ? value.Value.Cost : 0;

        public void Put(int key, object value, long cost)
        {
            if (_nodes.Remove(key, out var old))
            {
                _order.Remove(old);
                _cost -= old.Value.Cost;
            }
            var node = new LinkedListNode<Item>(new(key, value, cost));
            _nodes.Add(key, node);
            _order.AddLast(node);
            _cost += cost;
        }
    }
}

namespace CostInNewNode.Faulty
{
    public class Store
    {
        record Item(int Key, object Value, long Cost);

        readonly Dictionary<int, LinkedListNode<Item>> _nodes = [];
        readonly LinkedList<Item> _order = [];

        [CountsMemory]
        long _cost;

        public long CostOf(int key) => _nodes.TryGetValue(key, out var value) ? value.Value.Cost : 0;

        public void Put(int key, object value, long cost)
        {
            if (_nodes.Remove(key, out var old)) // MT2008
            {
                _order.Remove(old);
            }
            var node = new LinkedListNode<Item>(new(key, value, cost));
            _nodes.Add(key, node);
            _order.AddLast(node);
            _cost += cost;
        }
    }
}

namespace Cost_Overhead.Correct
{
    // The stored cost is only a part of the size.
    public sealed class OverheadCache
    {
        private sealed record Entry(object Value, long Cost);

        private readonly Dictionary<string, Entry> _map = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, object value, long cost)
        {
            Remove(key);
            _map.Add(key, new Entry(value, cost));
            _bytes += cost;
            _bytes += 2L * key.Length + 48;
        }

        public void Remove(string key)
        {
            if (_map.Remove(key, out var old))
                _bytes -= 48 + old.Cost + key.Length * 2L;
        }
    }
}

namespace Cost_TwoFields.Correct
{
    // The same amount goes into two fields, and one of them decays.
    public sealed class GreedyCache
    {
        private sealed class Entry
        {
            public object? Value;
            public long Credit;
            public long Cost;
        }

        private readonly Dictionary<string, Entry> _map = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, object value, long cost)
        {
            if (
                _map.TryAdd(
                    key,
                    new Entry
                    {
                        Value = value,
                        Credit = cost,
                        Cost = cost,
                    }
                )
            )
                _bytes += cost;
        }

        public void Age(string key, long rent)
        {
            if (!_map.TryGetValue(key, out var e))
                return;
            e.Credit -= rent;
            if (e.Credit > 0)
                return;
            _map.Remove(key);
            _bytes -= e.Cost;
        }
    }
}

namespace Cost_UpdateInPlace.Correct
{
    public sealed class InPlaceCache
    {
        private sealed class Entry(object value, int cost)
        {
            public object Value = value;
            public int Cost = cost;
        }

        private readonly Dictionary<string, Entry> _map = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, object value, int cost)
        {
            if (_map.TryGetValue(key, out var e))
            {
                int before = e.Cost;
                (e.Value, e.Cost) = (value, cost);
                _bytes += (long)cost - before;
                return;
            }
            _map[key] = new Entry(value, cost);
            _bytes += cost;
        }

        public void Remove(string key)
        {
            if (!_map.Remove(key, out var e))
                return;
            _bytes -= Interlocked.Exchange(ref e.Cost, 0);
        }
    }
}

namespace Cost_ConstructorAdds.Correct
{
    // The constructor stores more than its argument.
    public sealed class HeaderCache
    {
        private const int Header = 32;

        private sealed record Entry(byte[] Value, long Cost)
        {
            public long Cost { get; } = Cost + Header;
        }

        private readonly Dictionary<int, Entry> _map = [];

        [CountsMemory]
        private long _bytes;

        public void Put(int key, byte[] value, long cost)
        {
            _map.Add(key, new Entry(value, cost));
            _bytes += cost + Header;
        }

        public void Remove(int key)
        {
            if (_map.Remove(key, out var e))
                _bytes -= e.Cost;
        }
    }
}

namespace Cost_TupleDefaultCost.Correct
{
    public sealed class FifoCache(long limit)
    {
        private readonly Queue<(string Key, byte[] Value, long Cost)> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Put(string key, byte[] value, long cost)
        {
            if (cost <= 0)
                cost = value.Length;
            _items.Enqueue((key, value, cost));
            _bytes += cost;
            while (_bytes > limit && _items.Count > 0)
            {
                (_, _, cost) = _items.Dequeue();
                _bytes -= cost;
            }
        }

        public void Put(string key, byte[] value)
        {
            _items.Enqueue((key, value, value.Length));
            _bytes += value.Length;
        }

        public void PutMiss(string key) => _items.Enqueue((key, [], 0));
    }
}

namespace Cost_WithExpression.Correct
{
    public sealed class TouchCache<T>
    {
        private readonly record struct Slot(T Value, long Stamp, long Cost);

        private readonly Dictionary<string, Slot> _map = [];
        private long _clock;

        [CountsMemory]
        private long _bytes;

        public void Put(string key, T value, long cost)
        {
            _map.TryGetValue(key, out var old); // A missing slot costs zero.
            _map[key] = new Slot(Cost: cost, Value: value, Stamp: ++_clock);
            _bytes += cost - old.Cost;
        }

        public void Touch(string key)
        {
            if (_map.TryGetValue(key, out var s))
                _map[key] = s with { Stamp = ++_clock };
        }

        public void Swap(string key, T value)
        {
            if (_map.TryGetValue(key, out var s))
                _map[key] = new Slot(value, ++_clock, s.Cost);
        }

        public void Remove(string key)
        {
            if (_map.Remove(key, out var s))
                _bytes -= s.Cost;
        }
    }
}

namespace Cost_InheritedAccessors.Correct
{
    public sealed class WeightedCache
    {
        private abstract class Weighted
        {
            private readonly long _weight;

            protected Weighted(long weight)
            {
                _weight = weight;
            }

            public long Weight => _weight;

            public long Charge() => _weight;
        }

        private sealed class Entry(string key, object value, long cost) : Weighted(cost)
        {
            public string Key => key;
            public object Value => value;
        }

        private readonly Dictionary<string, LinkedListNode<Entry>> _map = [];
        private readonly LinkedList<Entry> _lru = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, object value, long cost)
        {
            if (_map.Remove(key, out var old))
            {
                _lru.Remove(old);
                _bytes -= old.Value.Weight;
            }
            _map[key] = _lru.AddFirst(new Entry(key, value, cost));
            _bytes += cost;
        }

        public void Evict()
        {
            if (_lru.Last is not { Value: var e })
                return;
            _lru.RemoveLast();
            _map.Remove(e.Key);
            _bytes -= e.Charge();
        }
    }
}

namespace Cost_CostIsPriority.Correct
{
    public sealed class CheapestFirst
    {
        private sealed record Entry(string Key, object Value, long Cost);

        private readonly PriorityQueue<Entry, long> _heap = new();

        [CountsMemory]
        private long _bytes;

        public void Put(string key, object value, long cost)
        {
            _heap.Enqueue(new Entry(key, value, cost), cost);
            _bytes += cost;
        }

        public void Evict()
        {
            if (_heap.TryDequeue(out _, out long cost))
                _bytes -= cost; // MT5001
        }

        public object Take()
        {
            var (_, value, cost) = _heap.Dequeue();
            _bytes -= cost;
            return value;
        }
    }
}

namespace Cost_ConcurrentRollback.Correct
{
    using System.Collections.Concurrent;

    public sealed class RacingCache(long limit)
    {
        private sealed class Entry
        {
            public required object Value { get; init; }
            public long Cost { get; init; }
        }

        private readonly ConcurrentDictionary<string, Entry> _map = new();

        [CountsMemory]
        private long _bytes;

        public bool Put(string key, object value, long cost)
        {
            var entry = new Entry { Value = value, Cost = cost };
            long total = Interlocked.Add(ref _bytes, cost);
            if (!_map.TryAdd(key, entry))
            {
                Interlocked.Add(ref _bytes, -entry.Cost);
                return false;
            }
            if (total <= limit)
                return true;
            if (_map.TryRemove(KeyValuePair.Create(key, entry)))
                Interlocked.Add(ref _bytes, -cost);
            return false;
        }

        public void Remove(string key)
        {
            if (_map.TryRemove(key, out var e))
                Interlocked.Add(ref _bytes, -e.Cost);
        }
    }
}

namespace Cost_PinnedSubtotal.Correct
{
    public sealed class PinCache
    {
        private sealed record Entry(object Value, long Cost, bool Pinned);

        private readonly Dictionary<string, Entry> _map = [];

        [CountsMemory]
        private long _pinned;

        [CountsMemory]
        private long _evictable;

        public void Put(string key, object value, long cost, bool pinned = false)
        {
            Remove(key);
            _map.Add(key, new Entry(value, cost, pinned)); // MT5001
            if (pinned)
                _pinned += cost;
            else
                _evictable += cost;
        }

        public void Remove(string key)
        {
            if (!_map.Remove(key, out var e))
                return;
            if (e is { Pinned: true, Cost: var cost })
                _pinned -= cost;
            else
                _evictable -= e.Cost;
        }
    }
}

namespace Cost_RecycledEntries.Correct
{
    public sealed class RecyclingCache
    {
        private sealed class Entry
        {
            public object? Value;
            public long Cost;

            public void Set(object? value, long cost)
            {
                Value = value;
                Cost = cost;
            }
        }

        private readonly Dictionary<int, Entry> _map = [];
        private readonly Stack<Entry> _free = new();

        [CountsMemory]
        private long _bytes;

        public void Put(int key, object value, long cost)
        {
            Remove(key);
            if (_free.TryPop(out var e))
                e.Set(value, cost);
            else
                e = new Entry { Value = value, Cost = cost };
            _map.Add(key, e);
            _bytes += cost; // MT5001
        }

        public void Remove(int key)
        {
            if (!_map.Remove(key, out var e))
                return;
            long cost = e.Cost;
            e.Set(null, 0);
            _free.Push(e);
            _bytes -= cost;
        }
    }
}

namespace Cost_CostEqualsLength.Correct
{
    // The cost is also the buffer's length, so either may be subtracted.
    public sealed class SlabCache
    {
        private sealed record Slab(string Key, byte[] Buffer, int Cost);

        private readonly List<Slab> _slabs = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, ReadOnlySpan<byte> value, int cost)
        {
            cost = Math.Max(cost, value.Length);
            var buffer = new byte[cost];
            value.CopyTo(buffer);
            _slabs.Add(new Slab(key, buffer, cost));
            _bytes += cost;
        }

        public void Evict()
        {
            if (_slabs.Count == 0)
                return;
            _bytes -= _slabs[0].Buffer.Length;
            _slabs.RemoveAt(0);
        }

        public void Remove(string key)
        {
            _bytes -= _slabs.Where(s => s.Key == key).Sum(s => (long)s.Cost);
            _slabs.RemoveAll(s => s.Key == key);
        }
    }
}

namespace BufferOfConstantLength_IsMeasuredAtTheRemoval.Correct
{
    record Note(byte[] Body, int[] Tag);

    class Notes(MemoryTrace trace)
    {
        readonly Queue<Note> _notes = new();

        public void Add(byte[] body)
        {
            var item = new Note(body, new int[3]);
            trace.Add(item.Body.Length + item.Tag.Length * sizeof(int));
            _notes.Enqueue(item);
        }

        public void Drop()
        {
            var item = _notes.Dequeue();
            trace.Subtract(item.Body.Length + item.Tag.Length * sizeof(int));
        }
    }
}

namespace BufferOfConstantLength_IsMeasuredAtTheRemoval.Faulty
{
    record Note(byte[] Body, int[] Tag);

    class Notes(MemoryTrace trace)
    {
        readonly Queue<Note> _notes = new();

        public void Add(byte[] body)
        {
            var item = new Note(body, new int[3]);
            trace.Add(item.Body.Length + 12);
            _notes.Enqueue(item);
        }

        public void Drop()
        {
            var item = _notes.Dequeue(); // MT2008
            trace.Subtract(item.Body.Length + item.Tag.Length);
        }
    }
}
