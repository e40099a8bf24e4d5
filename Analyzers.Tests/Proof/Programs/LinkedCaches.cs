// The ring and its hand only link the cache's own frames.
namespace ClockRing.Correct
{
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

// An evicted node leaves its chain and loses its bytes before it joins the free nodes, which are overwritten on reuse.
namespace HashChainsRecycleEmptiedNodes.Correct
{
    public sealed class ChainedCache(int capacity)
    {
        private sealed class Cell
        {
            public ulong Hash;
            public byte[]? Bytes;
            public Cell? Chain;
        }

        private readonly Cell?[] _buckets = new Cell?[256];
        private Cell? _free;
        private int _count,
            _sweep;

        [LendsMemory]
        public byte[]? Lookup(ulong hash)
        {
            for (Cell? cell = _buckets[hash % 256]; cell is not null; cell = cell.Chain)
            {
                if (cell.Hash == hash)
                    return cell.Bytes;
            }
            return null;
        }

        public void Insert(ulong hash, byte[] bytes)
        {
            Erase(hash);
            if (_count == capacity)
            {
                while (_buckets[_sweep] is null)
                    _sweep = (_sweep + 1) % _buckets.Length;
                Erase(_buckets[_sweep]!.Hash);
            }
            Cell cell = _free ?? new Cell();
            _free = cell.Chain;
            cell.Hash = hash;
            cell.Bytes = bytes;
            cell.Chain = _buckets[hash % 256];
            _buckets[hash % 256] = cell;
            _count++;
        }

        public bool Erase(ulong hash)
        {
            ref Cell? slot = ref _buckets[hash % 256];
            while (slot is not null && slot.Hash != hash)
                slot = ref slot.Chain;
            if (slot is not { } gone)
                return false;
            slot = gone.Chain;
            gone.Bytes = null;
            gone.Chain = _free;
            _free = gone;
            _count--;
            return true;
        }
    }
}

// A node is in one linked queue while it is in the index, and the ghost queue gets only the key of an evicted one.
namespace S3FifoGhostsKeepOnlyKeys.Correct
{
    public sealed class S3Fifo(int capacity)
    {
        private sealed class Item
        {
            public required long Key;
            public required byte[] Block;
            public int Hits;
            public Item? Next;
        }

        private sealed class Fifo
        {
            private Item? _first,
                _last;

            public int Count { get; private set; }

            public void Push(Item item)
            {
                if (_last is null)
                    _first = item;
                else
                    _last.Next = item;
                _last = item;
                Count++;
            }

            public Item Pop()
            {
                Item item = _first!;
                _first = item.Next;
                if (_first is null)
                    _last = null;
                item.Next = null;
                Count--;
                return item;
            }
        }

        private readonly Dictionary<long, Item> _items = [];
        private readonly Fifo _small = new(),
            _main = new();
        private readonly Queue<long> _ghosts = new();

        [LendsMemory]
        public ReadOnlyMemory<byte> Get(long key)
        {
            Item item = _items[key];
            item.Hits = Math.Min(3, item.Hits + 1);
            return item.Block;
        }

        public void Add(long key, byte[] block)
        {
            if (_items.ContainsKey(key))
                return;
            while (_items.Count >= capacity)
                Step();
            var item = new Item { Key = key, Block = block };
            _items[key] = item;
            (_ghosts.Contains(key) ? _main : _small).Push(item);
        }

        private void Step()
        {
            Item item = (_small.Count > capacity / 10 || _main.Count == 0 ? _small : _main).Pop();
            if (item.Hits-- > 0)
            {
                _main.Push(item);
                return;
            }
            _items.Remove(item.Key);
            _ghosts.Enqueue(item.Key);
            if (_ghosts.Count > capacity)
                _ghosts.Dequeue();
        }
    }
}

// Promotion and demotion only move a present entry between two rings, and an eviction leaves both ring and index.
namespace SegmentedLruDemotesBetweenSentinels.Correct
{
    public sealed class SegmentedLru<TKey>(int capacity)
        where TKey : notnull
    {
        private sealed class Link
        {
            public Link() => Before = After = this;

            public TKey Key = default!;
            public ReadOnlyMemory<byte> Value;
            public bool IsProtected;
            public Link Before,
                After;

            public void Detach()
            {
                Before.After = After;
                After.Before = Before;
                Before = After = this;
            }

            public void AttachAfter(Link sentinel)
            {
                Before = sentinel;
                After = sentinel.After;
                After.Before = this;
                sentinel.After = this;
            }
        }

        private readonly Dictionary<TKey, Link> _links = [];
        private readonly Link _probation = new(),
            _protected = new();
        private int _protectedCount;

        [LendsMemory]
        public ReadOnlyMemory<byte> Get(TKey key)
        {
            Link hit = _links[key];
            hit.Detach();
            hit.AttachAfter(_protected);
            if (!hit.IsProtected)
                _protectedCount++;
            hit.IsProtected = true;
            if (_protectedCount > capacity * 4 / 5)
            {
                Link demoted = _protected.Before;
                demoted.Detach();
                demoted.IsProtected = false;
                demoted.AttachAfter(_probation);
                _protectedCount--;
            }
            return hit.Value;
        }

        public void Set(TKey key, ReadOnlyMemory<byte> value)
        {
            if (_links.TryGetValue(key, out var known))
            {
                known.Value = value;
                return;
            }
            var link = new Link { Key = key, Value = value };
            link.AttachAfter(_probation);
            _links.Add(key, link);
            if (_links.Count <= capacity)
                return;
            Link coldest = _probation.Before;
            _links.Remove(coldest.Key);
            coldest.Detach();
        }
    }
}

// An eviction unlinks its node and moves the hand, the head and the tail off it, so only present entries are linked.
namespace SieveMovesItsHandOffTheVictim.Correct
{
    public sealed class SieveCache(long limit)
    {
        private sealed class Node(string key, byte[] value)
        {
            public readonly string Key = key;
            public readonly byte[] Value = value;
            public bool Visited;
            public Node? Newer,
                Older;
        }

        private readonly Dictionary<string, Node> _index = [];
        private Node? _newest,
            _oldest,
            _hand;

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public byte[]? Get(string key)
        {
            if (!_index.TryGetValue(key, out var node))
                return null;
            node.Visited = true;
            return node.Value;
        }

        public void Put(string key, byte[] value)
        {
            if (_index.TryGetValue(key, out var old))
                Drop(old);
            while (_oldest is not null && _bytes + value.Length > limit)
                Drop(Victim());
            var node = new Node(key, value) { Older = _newest };
            if (_newest is not null)
                _newest.Newer = node;
            _newest = node;
            _oldest ??= node;
            _index.Add(key, node);
            _bytes += node.Value.Length;
        }

        private Node Victim()
        {
            _hand ??= _oldest!;
            while (_hand.Visited)
            {
                _hand.Visited = false;
                _hand = _hand.Newer ?? _oldest!;
            }
            return _hand;
        }

        private void Drop(Node node)
        {
            if (_hand == node)
                _hand = node.Newer;
            if (node.Newer is null)
                _newest = node.Older;
            else
                node.Newer.Older = node.Older;
            if (node.Older is null)
                _oldest = node.Newer;
            else
                node.Older.Newer = node.Newer;
            _index.Remove(node.Key);
            _bytes -= node.Value.Length;
        }
    }
}

// The towers behind the sentinel are the cache's only storage, and an eviction unlinks its node at every level.
namespace SkipListUnlinksEveryLevel.Correct
{
    public sealed class SkipListCache(int capacity)
    {
        private const int Levels = 12;

        private sealed class Tower(long offset, byte[] data, int height)
        {
            public long Offset { get; } = offset;
            public byte[] Data { get; set; } = data;
            public Tower?[] Forward { get; } = new Tower?[height];
        }

        private readonly Tower _sentinel = new(long.MinValue, [], Levels);
        private int _count;

        [LendsMemory]
        public ReadOnlyMemory<byte> Find(long offset) =>
            Before(offset)[0].Forward[0] is { } found && found.Offset == offset ? found.Data : default;

        public void Put(long offset, byte[] data)
        {
            Tower[] before = Before(offset);
            if (before[0].Forward[0] is { } known && known.Offset == offset)
            {
                known.Data = data;
                return;
            }
            int height = 1;
            while (height < Levels && Random.Shared.Next(2) == 0)
                height++;
            var tower = new Tower(offset, data, height);
            for (int level = 0; level < height; level++)
            {
                tower.Forward[level] = before[level].Forward[level];
                before[level].Forward[level] = tower;
            }
            if (++_count > capacity)
                EvictLowest();
        }

        private void EvictLowest()
        {
            Tower lowest = _sentinel.Forward[0]!;
            for (int level = 0; level < lowest.Forward.Length; level++)
                _sentinel.Forward[level] = lowest.Forward[level];
            _count--;
        }

        private Tower[] Before(long offset)
        {
            var path = new Tower[Levels];
            Tower at = _sentinel;
            for (int level = Levels - 1; level >= 0; level--)
            {
                while (at.Forward[level] is { } next && next.Offset < offset)
                    at = next;
                path[level] = at;
            }
            return path;
        }
    }
}

// The tree is the cache's storage, rotations only relink present nodes, and the memo of the last hit is cleared with its node.
namespace TreapRotatesItsOwnNodes.Correct
{
    public sealed class TreapCache(int capacity)
    {
        private sealed class Node(int key, byte[] glyph, long born)
        {
            public readonly int Key = key;
            public readonly long Born = born;
            public byte[] Glyph = glyph;
            public Node? Left,
                Right;
        }

        private Node? _root,
            _lastHit;
        private int _count;

        [LendsMemory]
        public byte[]? Find(int key)
        {
            if (_lastHit?.Key == key)
                return _lastHit.Glyph;
            Node? at = _root;
            while (at is not null && at.Key != key)
                at = key < at.Key ? at.Left : at.Right;
            _lastHit = at;
            return at?.Glyph;
        }

        public void Put(int key, byte[] glyph, long born)
        {
            _root = Insert(_root, key, glyph, born);
            if (_count <= capacity)
                return;
            Node oldest = _root;
            if (ReferenceEquals(_lastHit, oldest))
                _lastHit = null;
            _root = Merge(oldest.Left, oldest.Right);
            _count--;
        }

        private Node Insert(Node? at, int key, byte[] glyph, long born)
        {
            if (at is null)
            {
                _count++;
                return new Node(key, glyph, born);
            }
            if (key == at.Key)
            {
                at.Glyph = glyph;
                return at;
            }
            Node child =
                key < at.Key
                    ? at.Left = Insert(at.Left, key, glyph, born)
                    : at.Right = Insert(at.Right, key, glyph, born);
            if (child.Born >= at.Born)
                return at;
            if (child == at.Left)
                (at.Left, child.Right) = (child.Right, at);
            else
                (at.Right, child.Left) = (child.Left, at);
            return child;
        }

        private static Node? Merge(Node? low, Node? high)
        {
            if (low is null || high is null)
                return low ?? high;
            if (low.Born <= high.Born)
            {
                low.Right = Merge(low.Right, high);
                return low;
            }
            high.Left = Merge(low, high.Left);
            return high;
        }
    }
}
