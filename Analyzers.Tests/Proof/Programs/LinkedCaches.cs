// The ring and its hand only link the cache's own frames.
namespace ClockRing.Correct
{
    // option: build_property.MemTraceAnalysisLevel = 0.9
    public sealed class ClockCache(int capacity)
    {
        private sealed class Frame
        {
            public long Page;
            public byte[] Data = [];
            public bool Used;
            public Frame Next = null!,
                Previous = null!;
        }

        private readonly Dictionary<long, Frame> _frames = new();
        private Frame? _hand;

        public void Put(long page, byte[] data)
        {
            if (_frames.TryGetValue(page, out var known))
            {
                known.Data = data;
                return;
            }
            if (_frames.Count == capacity)
                Evict();
            var frame = new Frame { Page = page, Data = data };
            if (_hand is null)
                _hand = frame.Next = frame.Previous = frame;
            else
            {
                (frame.Next, frame.Previous) = (_hand, _hand.Previous);
                _hand.Previous.Next = frame;
                _hand.Previous = frame;
            }
            _frames[page] = frame;
        }

        private void Evict()
        {
            while (_hand!.Used)
            {
                _hand.Used = false;
                _hand = _hand.Next;
            }
            var victim = _hand;
            victim.Previous.Next = victim.Next;
            victim.Next.Previous = victim.Previous;
            _hand = victim.Next == victim ? null : victim.Next;
            _frames.Remove(victim.Page);
        }

        [LendsMemory]
        public ReadOnlyMemory<byte> Get(long page)
        {
            var frame = _frames[page];
            frame.Used = true;
            return frame.Data;
        }
    }
}

// The list and the nodes are the cache's storage, and the consumer counts what it sends.
namespace GenericLruWithNodes.Correct
{
    // option: build_property.MemTraceAnalysisLevel = 0.9
    public sealed class Lru<TKey, TValue>(int capacity)
        where TKey : notnull
    {
        private sealed class Entry(TKey key, TValue value, Lru<TKey, TValue> owner)
        {
            public readonly TKey Key = key;
            public TValue Value = value;
            public readonly Lru<TKey, TValue> Owner = owner;
            public LinkedListNode<Entry>? Node;
        }

        private readonly Dictionary<TKey, Entry> _map = new();
        private readonly LinkedList<Entry> _order = new();

        public void Put(TKey key, TValue value)
        {
            if (_map.TryGetValue(key, out var old))
            {
                old.Value = value;
                Touch(old);
                return;
            }
            var entry = new Entry(key, value, this);
            entry.Node = _order.AddFirst(entry);
            _map[key] = entry;
            if (_map.Count > capacity)
            {
                _map.Remove(_order.Last!.Value.Key);
                _order.RemoveLast();
            }
        }

        [LendsMemory]
        public TValue Get(TKey key)
        {
            var entry = _map[key];
            Touch(entry);
            return entry.Value;
        }

        private static void Touch(Entry entry)
        {
            entry.Owner._order.Remove(entry.Node!);
            entry.Owner._order.AddFirst(entry.Node!);
        }
    }

    public sealed class Sender(Lru<string, byte[]> cache, MemoryTrace trace)
    {
        public async Task SendAsync(string key, Stream peer)
        {
            byte[] value = cache.Get(key);
            trace.Add(value.Length);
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

// Buckets and entries only link the cache's own entries, and the consumer keeps nothing.
namespace LfuWithBuckets.Correct
{
    // option: build_property.MemTraceAnalysisLevel = 0.9
    public sealed class Lfu<TKey, TValue>(int capacity)
        where TKey : notnull
    {
        private sealed class Bucket
        {
            public int Uses;
            public LinkedListNode<Bucket> Self = null!;
            public readonly LinkedList<Entry> Entries = new();
        }

        private sealed class Entry
        {
            public required TKey Key;
            public required TValue Value;
            public Bucket Bucket = null!;
            public LinkedListNode<Entry> Node = null!;
        }

        private readonly Dictionary<TKey, Entry> _map = new();
        private readonly LinkedList<Bucket> _buckets = new();

        public void Put(TKey key, TValue value)
        {
            if (_map.Remove(key, out var old))
                Unlink(old);
            if (_map.Count == capacity)
            {
                var victim = _buckets.First!.Value.Entries.First!.Value;
                Unlink(victim);
                _map.Remove(victim.Key);
            }
            var entry = new Entry { Key = key, Value = value };
            Link(entry, BucketAfter(null, 1));
            _map.Add(key, entry);
        }

        [LendsMemory]
        public TValue Get(TKey key)
        {
            var entry = _map[key];
            var next = BucketAfter(entry.Bucket.Self, entry.Bucket.Uses + 1);
            Unlink(entry);
            Link(entry, next);
            return entry.Value;
        }

        private Bucket BucketAfter(LinkedListNode<Bucket>? previous, int uses)
        {
            var next = previous is null ? _buckets.First : previous.Next;
            if (next is not null && next.Value.Uses == uses)
                return next.Value;
            var bucket = new Bucket { Uses = uses };
            bucket.Self = previous is null ? _buckets.AddFirst(bucket) : _buckets.AddAfter(previous, bucket);
            return bucket;
        }

        private static void Link(Entry entry, Bucket bucket)
        {
            entry.Bucket = bucket;
            entry.Node = bucket.Entries.AddLast(entry);
        }

        private void Unlink(Entry entry)
        {
            entry.Bucket.Entries.Remove(entry.Node);
            if (entry.Bucket.Entries.Count == 0)
                _buckets.Remove(entry.Bucket.Self);
        }
    }

    public sealed class Writer(Lfu<int, byte[]> cache)
    {
        public void Write(int id, Stream output) => output.Write(cache.Get(id));
    }
}

// Both queues are storage of the shard, each eviction leaves both, and the consumer reserves what it sends.
namespace ShardedTwoQueue.Correct
{
    // option: build_property.MemTraceAnalysisLevel = 0.9
    public sealed class TwoQueue<TKey, TValue>(int shardCapacity)
        where TKey : notnull
    {
        private sealed class Item(TKey key, TValue value)
        {
            public TKey Key { get; } = key;
            public TValue Value { get; } = value;
            public LinkedListNode<Item> Node { get; set; } = null!;
            public LinkedList<Item> Home { get; set; } = null!;
        }

        private sealed class Shard
        {
            public readonly Dictionary<TKey, Item> Index = new();
            public readonly LinkedList<Item> Recent = new(),
                Frequent = new();
        }

        private readonly Shard[] _shards = Enumerable.Range(0, 8).Select(_ => new Shard()).ToArray();

        private Shard Of(TKey key) => _shards[key.GetHashCode() & 7];

        private static void Enter(Item item, LinkedList<Item> list)
        {
            item.Home = list;
            item.Node = list.AddFirst(item);
        }

        public void Put(TKey key, TValue value)
        {
            var shard = Of(key);
            if (shard.Index.Remove(key, out var old))
                old.Home.Remove(old.Node);
            var item = shard.Index[key] = new Item(key, value);
            Enter(item, shard.Recent);
            if (shard.Index.Count <= shardCapacity)
                return;
            var victim = (shard.Recent.Count > shardCapacity / 4 ? shard.Recent : shard.Frequent).Last!.Value;
            victim.Home.Remove(victim.Node);
            shard.Index.Remove(victim.Key);
        }

        [LendsMemory(GrowingOnly = true)]
        public TValue Get(TKey key)
        {
            var shard = Of(key);
            var item = shard.Index[key];
            item.Home.Remove(item.Node);
            Enter(item, shard.Frequent);
            return item.Value;
        }
    }

    public sealed record Response(string Type, byte[] Body);

    public sealed class Responder(TwoQueue<string, Response> cache, MemoryTrace trace)
    {
        public async Task SendAsync(string url, Stream peer)
        {
            var response = cache.Get(url);
            using var room = await trace.ReserveAsync(response.Body.Length);
            await peer.WriteAsync(response.Body);
        }
    }
}

// The towers are the cache's storage, and the consumer's queue is counted.
namespace SkipListMemtable.Correct
{
    // option: build_property.MemTraceAnalysisLevel = 0.9
    public sealed class SkipList<TValue>
    {
        private const int Levels = 12;

        private sealed class Node(long key, TValue value, int height)
        {
            public readonly long Key = key;
            public TValue Value = value;
            public readonly Node?[] Next = new Node?[height];
            public Node? Back;
        }

        private readonly Node _head = new(long.MinValue, default!, Levels);

        private Node[] Path(long key)
        {
            var path = new Node[Levels];
            var at = _head;
            for (int level = Levels - 1; level >= 0; level--)
            {
                while (at.Next[level] is { } next && next.Key < key)
                    at = next;
                path[level] = at;
            }
            return path;
        }

        public void Put(long key, TValue value)
        {
            var path = Path(key);
            if (path[0].Next[0] is { } same && same.Key == key)
            {
                same.Value = value;
                return;
            }
            int height = 1;
            while (height < Levels && Random.Shared.Next(2) == 0)
                height++;
            var node = new Node(key, value, height) { Back = path[0] };
            for (int level = 0; level < height; level++)
            {
                node.Next[level] = path[level].Next[level];
                path[level].Next[level] = node;
            }
            if (node.Next[0] is { } after)
                after.Back = node;
        }

        [LendsMemory]
        public TValue Get(long key) =>
            Path(key)[0].Next[0] is { } node && node.Key == key ? node.Value : throw new KeyNotFoundException();
    }

    public sealed class Flusher(SkipList<byte[]> table)
    {
        private readonly Queue<byte[]> _pending = new();

        [CountsMemory]
        private long _bytes;

        public void Add(long key)
        {
            byte[] value = table.Get(key);
            _bytes += value.Length;
            _pending.Enqueue(value);
        }

        public void WriteNext(Stream disk)
        {
            byte[] value = _pending.Dequeue();
            _bytes -= value.Length;
            disk.Write(value);
        }
    }
}

// All fields are links between the cache's own nodes, and the consumer keeps nothing.
namespace SplayTreeWithParents.Correct
{
    // option: build_property.MemTraceAnalysisLevel = 0.9
    public sealed class SplayCache<TKey, TValue>
        where TKey : IComparable<TKey>
    {
        private sealed class Node
        {
            public required TKey Key;
            public required TValue Value;
            public Node? Left,
                Right,
                Parent;
        }

        private Node? _root;

        public void Put(TKey key, TValue value)
        {
            var near = Nearest(key);
            int side = near is null ? 1 : key.CompareTo(near.Key);
            if (side == 0)
            {
                near!.Value = value;
                return;
            }
            var node = new Node
            {
                Key = key,
                Value = value,
                Parent = near,
            };
            if (near is null)
                _root = node;
            else if (side < 0)
                near.Left = node;
            else
                near.Right = node;
            Splay(node);
        }

        [LendsMemory]
        public TValue Get(TKey key)
        {
            var node = Nearest(key);
            if (node is null || key.CompareTo(node.Key) != 0)
                throw new KeyNotFoundException();
            Splay(node);
            return node.Value;
        }

        private Node? Nearest(TKey key)
        {
            Node? last = null;
            for (var at = _root; at is not null; )
            {
                last = at;
                int side = key.CompareTo(at.Key);
                at =
                    side == 0 ? null
                    : side < 0 ? at.Left
                    : at.Right;
            }
            return last;
        }

        private void Splay(Node node)
        {
            while (node.Parent is { } parent)
            {
                if (parent.Parent is { } grand)
                    Rotate((grand.Left == parent) == (parent.Left == node) ? parent : node);
                Rotate(node);
            }
        }

        private void Rotate(Node node)
        {
            Node parent = node.Parent!;
            Node? grand = parent.Parent,
                middle;
            if (parent.Left == node)
            {
                middle = parent.Left = node.Right;
                node.Right = parent;
            }
            else
            {
                middle = parent.Right = node.Left;
                node.Left = parent;
            }
            if (middle is not null)
                middle.Parent = parent;
            (parent.Parent, node.Parent) = (node, grand);
            if (grand is null)
                _root = node;
            else if (grand.Left == parent)
                grand.Left = node;
            else
                grand.Right = node;
        }
    }

    public sealed class Dump(SplayCache<long, byte[]> cache)
    {
        public void Write(long key, Stream output) => output.Write(cache.Get(key));
    }
}
