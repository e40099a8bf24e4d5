// ARC: a hit moves a page to the frequent list, and an eviction keeps only its number. Both lists are limited together.
namespace ArcWithGhostKeys.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; ArcWithGhostKeys.Correct.AdaptiveCache.TryGet ; #page
    public sealed class AdaptiveCache(int capacity)
    {
        private readonly Dictionary<long, byte[]> _recent = new();
        private readonly Dictionary<long, byte[]> _frequent = new();
        private readonly List<long> _recentGhosts = new();
        private readonly List<long> _frequentGhosts = new();
        private int _target;

        public bool TryGet(long number, out byte[]? page)
        {
            if (_recent.Remove(number, out page))
            {
                _frequent[number] = page;
                return true;
            }
            return _frequent.TryGetValue(number, out page);
        }

        public void Add(long number, byte[] page)
        {
            while (_recent.Count + _frequent.Count >= capacity)
                Replace();
            if (_recentGhosts.Remove(number))
            {
                _target = Math.Min(capacity, _target + 1);
                _frequent[number] = page;
            }
            else if (_frequentGhosts.Remove(number))
            {
                _target = Math.Max(0, _target - 1);
                _frequent[number] = page;
            }
            else
                _recent[number] = page;
        }

        private void Replace()
        {
            if (_recent.Count > _target || _frequent.Count == 0)
            {
                var victim = _recent.Keys.First();
                _recent.Remove(victim);
                Remember(_recentGhosts, victim);
            }
            else
            {
                var victim = _frequent.Keys.First();
                _frequent.Remove(victim);
                Remember(_frequentGhosts, victim);
            }
        }

        private void Remember(List<long> ghosts, long number)
        {
            ghosts.Add(number);
            if (ghosts.Count > capacity)
                ghosts.RemoveAt(0);
        }
    }
}

// The hand picks a frame, and the next page overwrites it. The frame goes back into the table that it left.
namespace ClockReusesItsFrames.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; ClockReusesItsFrames.Correct.ClockCache.Read
    public sealed class Frame
    {
        public long Number = -1;
        public bool Referenced;
        public readonly byte[] Data = new byte[8192];
    }

    public sealed class ClockCache(Stream file, int frames)
    {
        private readonly Frame[] _ring = Enumerable.Range(0, frames).Select(_ => new Frame()).ToArray();
        private readonly Dictionary<long, Frame> _table = new();
        private int _hand;

        public ReadOnlyMemory<byte> Read(long number)
        {
            if (!_table.TryGetValue(number, out var frame))
            {
                frame = NextVictim();
                _table.Remove(frame.Number);
                file.Position = number * frame.Data.Length;
                file.ReadExactly(frame.Data);
                frame.Number = number;
                _table.Add(number, frame);
            }
            frame.Referenced = true;
            return frame.Data;
        }

        private Frame NextVictim()
        {
            while (true)
            {
                var frame = _ring[_hand];
                _hand = (_hand + 1) % _ring.Length;
                if (!frame.Referenced)
                    return frame;
                frame.Referenced = false;
            }
        }
    }
}

// An overwritten line goes to a victim buffer, whose entries are limited in a helper. The cache counts no bytes.
namespace DirectMappedWithVictimBuffer.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; DirectMappedWithVictimBuffer.Correct.LineCache.Lookup
    public sealed record Line(long Address, byte[] Bytes);

    public sealed class LineCache(int sets, int victims)
    {
        private readonly Line?[] _lines = new Line?[sets];
        private readonly List<Line> _victims = new();

        private bool VictimsAreFull => _victims.Count >= victims;

        public byte[]? Lookup(long address)
        {
            if (_lines[address % sets] is { } line && line.Address == address)
                return line.Bytes;
            return _victims.Find(victim => victim.Address == address)?.Bytes;
        }

        public void Fill(long address, byte[] bytes)
        {
            var replaced = _lines[address % sets];
            _lines[address % sets] = new Line(address, bytes);
            if (replaced is not null)
                Keep(replaced);
        }

        private void Keep(Line line)
        {
            if (VictimsAreFull)
                _victims.RemoveAt(0);
            _victims.Add(line);
        }
    }
}

// An evicted sector leaves the counter, and waits only to be overwritten.
namespace FreeListBesideAByteCounter.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; FreeListBesideAByteCounter.Correct.SectorCache.Read
    // annotation: CountsMemory ; FreeListBesideAByteCounter.Correct.SectorCache._bytes
    public sealed class SectorCache(Stream disk, long budget)
    {
        private const int SectorSize = 4096;
        private readonly Dictionary<long, byte[]> _sectors = new();
        private readonly Queue<byte[]> _spare = new();
        private long _bytes;

        public byte[] Read(long sector)
        {
            if (_sectors.TryGetValue(sector, out var cached))
                return cached;
            Trim(budget - SectorSize);
            var buffer = _spare.Count > 0 ? _spare.Dequeue() : new byte[SectorSize];
            disk.Seek(sector * SectorSize, SeekOrigin.Begin);
            disk.ReadExactly(buffer, 0, SectorSize);
            _sectors.Add(sector, buffer);
            _bytes += buffer.Length;
            return buffer;
        }

        public void Trim(long limit)
        {
            while (_bytes > limit && _sectors.Count > 0 && _sectors.Remove(_sectors.Keys.First(), out var evicted))
            {
                _bytes -= evicted.Length;
                _spare.Enqueue(evicted);
            }
        }
    }
}

// A recycled page is loaded again before it is read. Only the length of its buffer is read while it is free.
namespace FreeListOfPageObjects.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; FreeListOfPageObjects.Correct.Pager.GetAsync
    public sealed class Page(int size)
    {
        public long Id { get; private set; }
        public byte[] Buffer { get; } = new byte[size];

        public async Task LoadAsync(Microsoft.Win32.SafeHandles.SafeFileHandle file, long id)
        {
            Id = id;
            await RandomAccess.ReadAsync(file, Buffer, id * Buffer.Length);
        }
    }

    public sealed class Pager(Microsoft.Win32.SafeHandles.SafeFileHandle file, int pageSize)
    {
        private readonly Dictionary<long, Page> _resident = new();
        private readonly List<Page> _recycled = new();

        public long SpareBytes => _recycled.Sum(page => (long)page.Buffer.Length);

        public async Task<Page> GetAsync(long id)
        {
            if (_resident.TryGetValue(id, out var hit))
                return hit;
            var page = TakeFree();
            await page.LoadAsync(file, id);
            _resident[id] = page;
            return page;
        }

        public void Invalidate(long id)
        {
            if (_resident.Remove(id, out var page))
                _recycled.Add(page);
        }

        public void InvalidateAll()
        {
            _recycled.AddRange(_resident.Values);
            _resident.Clear();
        }

        private Page TakeFree()
        {
            if (_recycled.Count == 0)
                return new Page(pageSize);
            var page = _recycled[^1];
            _recycled.RemoveAt(_recycled.Count - 1);
            return page;
        }
    }
}

// LFU: a hit moves an entry to the next bucket of the same table, and an eviction takes it out of both collections.
namespace FrequencyBuckets.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; FrequencyBuckets.Correct.LfuCache.Get
    // annotation: CountsMemory ; FrequencyBuckets.Correct.LfuCache._bytes
    public sealed class Blob(Guid id, byte[] content)
    {
        public Guid Id { get; } = id;
        public byte[] Content { get; } = content;
        public int Hits { get; set; }
    }

    public sealed class LfuCache(long budget)
    {
        private readonly Dictionary<Guid, Blob> _blobs = new();
        private readonly SortedDictionary<int, HashSet<Blob>> _byHits = new();
        private long _bytes;

        public byte[]? Get(Guid id)
        {
            if (!_blobs.TryGetValue(id, out var blob))
                return null;
            Unlink(blob);
            blob.Hits++;
            Link(blob);
            return blob.Content;
        }

        public void Add(Guid id, byte[] content)
        {
            while (_bytes + content.Length > budget && _byHits.Count > 0)
            {
                var victim = _byHits.First().Value.First();
                Unlink(victim);
                if (_blobs.Remove(victim.Id, out var removed))
                    _bytes -= removed.Content.Length;
            }
            var blob = new Blob(id, content);
            if (!_blobs.TryAdd(id, blob))
                return;
            _bytes += content.Length;
            Link(blob);
        }

        private void Link(Blob blob)
        {
            if (!_byHits.TryGetValue(blob.Hits, out var bucket))
                _byHits[blob.Hits] = bucket = new();
            bucket.Add(blob);
        }

        private void Unlink(Blob blob)
        {
            var bucket = _byHits[blob.Hits];
            bucket.Remove(blob);
            if (bucket.Count == 0)
                _byHits.Remove(blob.Hits);
        }
    }
}

// The old generation is replaced when the new one has enough entries. The cache counts no bytes.
namespace GenerationsAreReplaced.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; GenerationsAreReplaced.Correct.GenerationCache.TryGet ; #value
    public sealed class GenerationCache(int generationSize)
    {
        private Dictionary<string, byte[]> _current = new();
        private Dictionary<string, byte[]> _previous = new();

        public bool TryGet(string key, out byte[]? value)
        {
            if (_current.TryGetValue(key, out value))
                return true;
            if (!_previous.Remove(key, out value))
                return false;
            Set(key, value);
            return true;
        }

        public void Set(string key, byte[] value)
        {
            _current[key] = value;
            if (_current.Count < generationSize)
                return;
            _previous = _current;
            _current = new();
        }
    }
}

// Two dictionaries change places under a test of a counter of entries, and the older one is emptied.
namespace GenerationsAreSwapped.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; GenerationsAreSwapped.Correct.GlyphCache.Get
    public sealed class GlyphCache(Func<int, byte[]> render)
    {
        private const int MaxGlyphs = 512;
        private Dictionary<int, byte[]> _front = new();
        private Dictionary<int, byte[]> _back = new();
        private int _added;

        public byte[] Get(int glyph)
        {
            if (_front.TryGetValue(glyph, out var bitmap))
                return bitmap;
            if (!_back.Remove(glyph, out bitmap))
                bitmap = render(glyph);
            if (++_added > MaxGlyphs)
            {
                (_front, _back) = (_back, _front);
                _front.Clear();
                _added = 1;
            }
            _front.Add(glyph, bitmap);
            return bitmap;
        }
    }
}

// The history has the key and the length of an evicted entry, and none of its bytes.
namespace GhostsKeepKeyAndSize.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; GhostsKeepKeyAndSize.Correct.ObjectCache.Find
    // annotation: CountsMemory ; GhostsKeepKeyAndSize.Correct.ObjectCache._bytes
    public sealed record CachedObject(string Key, byte[] Body);

    public readonly record struct Ghost(string Key, int Length);

    public sealed class ObjectCache(long budget)
    {
        private readonly Dictionary<string, CachedObject> _objects = new();
        private readonly Queue<Ghost> _history = new();
        private long _bytes;

        public CachedObject? Find(string key) => _objects.GetValueOrDefault(key);

        public long BytesThatMoreRoomWouldSave(string key) =>
            _history.Where(ghost => ghost.Key == key).Sum(ghost => (long)ghost.Length);

        public void Add(CachedObject item)
        {
            if (!_objects.TryAdd(item.Key, item))
                return;
            _bytes += item.Body.Length;
            while (_bytes > budget && _objects.Remove(_objects.Keys.First(), out var victim))
            {
                _bytes -= victim.Body.Length;
                _history.Enqueue(new Ghost(victim.Key, victim.Body.Length));
            }
        }
    }
}

// A hit takes the entry out of the list through a helper, and another helper puts it back.
namespace HitRemovesAndAddsAgain.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; HitRemovesAndAddsAgain.Correct.ThumbnailCache.Get
    // annotation: CountsMemory ; HitRemovesAndAddsAgain.Correct.ThumbnailCache._bytes
    public sealed record Thumbnail(string Path, byte[] Pixels);

    public sealed class ThumbnailCache(long budget)
    {
        private readonly List<Thumbnail> _entries = new();
        private long _bytes;

        public Thumbnail? Get(string path)
        {
            var index = _entries.FindIndex(entry => entry.Path == path);
            if (index < 0)
                return null;
            var hit = Detach(index);
            Attach(hit);
            return hit;
        }

        public void Add(Thumbnail thumbnail)
        {
            Attach(thumbnail);
            while (_bytes > budget)
                Detach(0);
        }

        private void Attach(Thumbnail entry)
        {
            _entries.Add(entry);
            _bytes += entry.Pixels.Length;
        }

        private Thumbnail Detach(int index)
        {
            var entry = _entries[index];
            _entries.RemoveAt(index);
            _bytes -= entry.Pixels.Length;
            return entry;
        }
    }
}

// The eviction spares each page that the set of pinned pages has.
namespace PinnedPagesAreSpared.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; PinnedPagesAreSpared.Correct.BufferPool.Pin
    // annotation: CountsMemory ; PinnedPagesAreSpared.Correct.BufferPool._bytes
    public sealed class Page(int id, byte[] data)
    {
        public int Id { get; } = id;
        public byte[] Data { get; } = data;
    }

    public sealed class BufferPool(Func<int, byte[]> load, long budget)
    {
        private readonly Dictionary<int, Page> _pages = new();
        private readonly HashSet<Page> _pinned = new();
        private long _bytes;

        public Page Pin(int id)
        {
            if (!_pages.TryGetValue(id, out var page))
            {
                Evict();
                page = new Page(id, load(id));
                _pages.Add(id, page);
                _bytes += page.Data.Length;
            }
            _pinned.Add(page);
            return page;
        }

        public void Unpin(Page page) => _pinned.Remove(page);

        private void Evict()
        {
            foreach (var page in _pages.Values.ToList())
            {
                if (_bytes <= budget)
                    break;
                if (_pinned.Contains(page))
                    continue;
                if (_pages.Remove(page.Id, out var removed))
                    _bytes -= removed.Data.Length;
            }
        }
    }
}

// The pool is a class of its own. It clears a page before anybody gets it again.
namespace PoolClassClearsItsPages.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; PoolClassClearsItsPages.Correct.PageTable.TryGet ; #page
    public sealed class PagePool
    {
        private readonly System.Collections.Concurrent.ConcurrentBag<byte[]> _free = new();

        public byte[] Rent()
        {
            if (!_free.TryTake(out var page))
                return new byte[16384];
            Array.Clear(page);
            return page;
        }

        public void Return(byte[] page) => _free.Add(page);
    }

    public sealed class PageTable(PagePool pool, int capacity)
    {
        private readonly Dictionary<uint, byte[]> _pages = new();
        private readonly Queue<uint> _order = new();

        public bool TryGet(uint id, out byte[]? page) => _pages.TryGetValue(id, out page);

        public void Store(uint id, ReadOnlySpan<byte> content)
        {
            if (_pages.ContainsKey(id))
                return;
            if (_pages.Count == capacity && _pages.Remove(_order.Dequeue(), out var evicted))
                pool.Return(evicted);
            var page = pool.Rent();
            content.CopyTo(page);
            _pages.Add(id, page);
            _order.Enqueue(id);
        }
    }
}

// An entry that was used goes back to the end of the queue that it left. Any other leaves both collections.
namespace SecondChanceQueue.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; SecondChanceQueue.Correct.SecondChanceCache.TryGet ; #data
    // annotation: CountsMemory ; SecondChanceQueue.Correct.SecondChanceCache._bytes
    public sealed class Slot(int key, byte[] data)
    {
        public int Key { get; } = key;
        public byte[] Data { get; } = data;
        public bool Used { get; set; }
    }

    public sealed class SecondChanceCache(long budget)
    {
        private readonly Dictionary<int, Slot> _slots = new();
        private readonly Queue<Slot> _queue = new();
        private long _bytes;

        public bool TryGet(int key, out byte[]? data)
        {
            data = null;
            if (!_slots.TryGetValue(key, out var slot))
                return false;
            slot.Used = true;
            data = slot.Data;
            return true;
        }

        public void Add(int key, byte[] data)
        {
            var slot = new Slot(key, data);
            if (!_slots.TryAdd(key, slot))
                return;
            _queue.Enqueue(slot);
            _bytes += data.Length;
            while (_bytes > budget && _queue.TryDequeue(out var candidate))
            {
                if (candidate.Used)
                {
                    candidate.Used = false;
                    _queue.Enqueue(candidate);
                }
                else if (_slots.Remove(candidate.Key, out var removed))
                    _bytes -= removed.Data.Length;
            }
        }
    }
}

// Nodes move between two lists, and the class limits the entries of both. It counts no bytes.
namespace SegmentedLruOfNodes.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; SegmentedLruOfNodes.Correct.SegmentedLru.Find
    public sealed class Item(string key, byte[] value)
    {
        public string Key { get; } = key;
        public byte[] Value { get; } = value;
        public bool IsProtected { get; set; }
    }

    public sealed class SegmentedLru(int protectedLimit, int probationLimit)
    {
        private readonly Dictionary<string, LinkedListNode<Item>> _index = new();
        private readonly LinkedList<Item> _protected = new();
        private readonly LinkedList<Item> _probation = new();

        public byte[]? Find(string key)
        {
            if (!_index.TryGetValue(key, out var node))
                return null;
            (node.Value.IsProtected ? _protected : _probation).Remove(node);
            node.Value.IsProtected = true;
            _protected.AddFirst(node);
            Rebalance();
            return node.Value.Value;
        }

        public void Add(string key, byte[] value)
        {
            if (_index.ContainsKey(key))
                return;
            _index.Add(key, _probation.AddFirst(new Item(key, value)));
            Rebalance();
        }

        private void Rebalance()
        {
            while (_protected.Count > protectedLimit)
            {
                var demoted = _protected.Last!;
                _protected.RemoveLast();
                demoted.Value.IsProtected = false;
                _probation.AddFirst(demoted);
            }
            while (_probation.Count > probationLimit)
            {
                _index.Remove(_probation.Last!.Value.Key);
                _probation.RemoveLast();
            }
        }
    }
}

// A demoted block stays in the counter until it leaves the cold segment.
namespace SegmentsUnderOneCounter.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; SegmentsUnderOneCounter.Correct.BlockCache.TryGet ; #block
    // annotation: CountsMemory ; SegmentsUnderOneCounter.Correct.BlockCache._bytes
    public sealed class BlockCache(int hotEntries, long budget)
    {
        private readonly Dictionary<int, byte[]> _hot = new();
        private readonly Dictionary<int, byte[]> _cold = new();
        private long _bytes;

        public bool TryGet(int id, out byte[]? block) =>
            _hot.TryGetValue(id, out block) || _cold.TryGetValue(id, out block);

        public void Add(int id, byte[] block)
        {
            if (_hot.ContainsKey(id) || _cold.ContainsKey(id))
                return;
            _hot.Add(id, block);
            _bytes += block.Length;
            if (_hot.Count > hotEntries)
            {
                var oldest = _hot.Keys.First();
                if (_hot.Remove(oldest, out var demoted))
                    _cold.Add(oldest, demoted);
            }
            while (_bytes > budget && _cold.Count > 0)
            {
                if (_cold.Remove(_cold.Keys.First(), out var dropped))
                    _bytes -= dropped.Length;
            }
        }
    }
}

// An entry that leaves the young segment moves to the counter of the old one.
namespace SegmentsWithACounterEach.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; SegmentsWithACounterEach.Correct.TieredCache.Get
    // annotation: CountsMemory ; SegmentsWithACounterEach.Correct.TieredCache._youngBytes
    // annotation: CountsMemory ; SegmentsWithACounterEach.Correct.TieredCache._oldBytes
    public sealed class TieredCache(long youngLimit, long oldLimit)
    {
        private readonly Dictionary<string, byte[]> _young = new();
        private readonly Dictionary<string, byte[]> _old = new();
        private long _youngBytes;
        private long _oldBytes;

        public byte[]? Get(string key) => _young.GetValueOrDefault(key) ?? _old.GetValueOrDefault(key);

        public void Add(string key, byte[] value)
        {
            if (!_young.TryAdd(key, value))
                return;
            _youngBytes += value.Length;
            while (_youngBytes > youngLimit)
            {
                var oldest = _young.Keys.First();
                if (_young.Remove(oldest, out var aged))
                {
                    _youngBytes -= aged.Length;
                    if (_old.TryAdd(oldest, aged))
                        _oldBytes += aged.Length;
                }
            }
            while (_oldBytes > oldLimit)
            {
                if (_old.Remove(_old.Keys.First(), out var dropped))
                    _oldBytes -= dropped.Length;
            }
        }
    }
}

// Entries go from the hot queue to the warm or cold one, and numbers of entries limit all three.
namespace ThreeConcurrentQueues.Correct
{
    using System.Collections.Concurrent;

    // annotation: LendsMemory(GrowingOnly = true) ; ThreeConcurrentQueues.Correct.PseudoLru.TryGet ; #value
    public sealed class Entry(string key, byte[] value)
    {
        public string Key { get; } = key;
        public byte[] Value { get; } = value;
        public volatile bool WasRead;
    }

    public sealed class PseudoLru(int segmentSize)
    {
        private readonly ConcurrentDictionary<string, Entry> _entries = new();
        private readonly ConcurrentQueue<Entry> _hot = new();
        private readonly ConcurrentQueue<Entry> _warm = new();
        private readonly ConcurrentQueue<Entry> _cold = new();

        public bool TryGet(string key, out byte[]? value)
        {
            value = null;
            if (!_entries.TryGetValue(key, out var entry))
                return false;
            entry.WasRead = true;
            value = entry.Value;
            return true;
        }

        public void Add(string key, byte[] value)
        {
            var entry = new Entry(key, value);
            if (!_entries.TryAdd(key, entry))
                return;
            _hot.Enqueue(entry);
            if (_hot.Count > segmentSize && _hot.TryDequeue(out var cooled))
                (cooled.WasRead ? _warm : _cold).Enqueue(cooled);
            if (_warm.Count > segmentSize && _warm.TryDequeue(out var stale))
                _cold.Enqueue(stale);
            while (_cold.Count > segmentSize && _cold.TryDequeue(out var victim))
                _entries.TryRemove(victim.Key, out _);
        }
    }
}

// 2Q: a block that leaves the probation queue is dropped, and only its key is remembered. Every part is limited.
namespace TwoQueues.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; TwoQueues.Correct.TwoQueueCache.TryGet ; #block
    public sealed class TwoQueueCache(int capacity)
    {
        private readonly Dictionary<long, byte[]> _probation = new();
        private readonly Queue<long> _probationOrder = new();
        private readonly Dictionary<long, LinkedListNode<(long Id, byte[] Block)>> _main = new();
        private readonly LinkedList<(long Id, byte[] Block)> _recency = new();
        private readonly List<long> _ghosts = new();

        public bool TryGet(long id, out byte[]? block)
        {
            if (_main.TryGetValue(id, out var node))
            {
                _recency.Remove(node);
                _recency.AddFirst(node);
                block = node.Value.Block;
                return true;
            }
            return _probation.TryGetValue(id, out block);
        }

        public void Add(long id, byte[] block)
        {
            if (_main.ContainsKey(id) || _probation.ContainsKey(id))
                return;
            if (_ghosts.Remove(id))
            {
                _main[id] = _recency.AddFirst((id, block));
                if (_main.Count > capacity)
                {
                    _main.Remove(_recency.Last!.Value.Id);
                    _recency.RemoveLast();
                }
                return;
            }
            _probation[id] = block;
            _probationOrder.Enqueue(id);
            while (_probation.Count > capacity / 4)
            {
                var oldest = _probationOrder.Dequeue();
                _probation.Remove(oldest);
                _ghosts.Add(oldest);
                if (_ghosts.Count > capacity / 2)
                    _ghosts.RemoveAt(0);
            }
        }
    }
}

// The replacer has only present pages: a pin takes a page out of it, and so does its eviction.
namespace UnpinnedPagesWaitInAList.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; UnpinnedPagesWaitInAList.Correct.FramePool.Fetch
    public sealed class Frame(int id, byte[] data)
    {
        public int Id { get; } = id;
        public byte[] Data { get; } = data;
        public int Pins { get; set; }
    }

    public sealed class FramePool(Func<int, byte[]> load, int capacity)
    {
        private readonly Dictionary<int, Frame> _frames = new();
        private readonly LinkedList<Frame> _evictable = new();

        public Frame Fetch(int id)
        {
            if (!_frames.TryGetValue(id, out var frame))
            {
                if (_frames.Count >= capacity && _evictable.First is { } first)
                {
                    _evictable.RemoveFirst();
                    _frames.Remove(first.Value.Id);
                }
                _frames[id] = frame = new Frame(id, load(id));
            }
            if (frame.Pins++ == 0)
                _evictable.Remove(frame);
            return frame;
        }

        public void Unpin(int id)
        {
            var frame = _frames[id];
            if (--frame.Pins == 0)
                _evictable.AddLast(frame);
        }
    }
}

// An evicted page stays in the counter until the checkpoint has written it.
namespace WriteBackStaysCounted.Correct
{
    // annotation: LendsMemory(GrowingOnly = true) ; WriteBackStaysCounted.Correct.WriteBackCache.TryGet ; #page
    // annotation: CountsMemory ; WriteBackStaysCounted.Correct.WriteBackCache._bytes
    public sealed class WriteBackCache(int capacity)
    {
        private readonly Dictionary<int, byte[]> _pages = new();
        private readonly Queue<(int Id, byte[] Page)> _toWrite = new();
        private long _bytes;

        public long Bytes => _bytes;

        public bool TryGet(int id, out byte[]? page) => _pages.TryGetValue(id, out page);

        public void Add(int id, byte[] page)
        {
            if (!_pages.TryAdd(id, page))
                return;
            _bytes += page.Length;
            if (_pages.Count <= capacity)
                return;
            var oldest = _pages.Keys.First();
            if (_pages.Remove(oldest, out var evicted))
                _toWrite.Enqueue((oldest, evicted));
        }

        public void Checkpoint(Stream file)
        {
            while (_toWrite.TryDequeue(out var next))
            {
                file.Write(next.Page);
                _bytes -= next.Page.Length;
            }
        }
    }
}
