// The list and total return to the checkpoint.
namespace CheckpointRollback.Correct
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

        public void AddAll(IEnumerable<byte[]> values)
        {
            int count = _items.Count;
            long saved = _bytes;
            try
            {
                foreach (byte[] value in values)
                {
                    Add(value);
                }
            }
            catch
            {
                _items.RemoveRange(count, _items.Count - count);
                _bytes = saved;
                throw;
            }
        }

        public void Clear()
        {
            _items.Clear();
            _bytes = 0;
        }

        public long Bytes => _bytes;
    }
}

// The total is never below one element's size.
namespace ClampedSubtractionNeverClamps.Correct
{
    public sealed class Service
    {
        private readonly List<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] value)
        {
            _items.Add(value);
            _bytes += value.Length;
        }

        public void RemoveAt(int at)
        {
            _bytes -= _items[at].Length;
            _items.RemoveAt(at);
        }

        public void DropFirst()
        {
            _bytes -= Math.Min(_bytes, _items[0].Length);
            _items.RemoveAt(0);
        }
    }
}

// The size is added exactly when the dictionary has grown.
namespace CountChangeDetectsInsertion.Correct
{
    public sealed class Store
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Offer(string key, byte[] value)
        {
            int before = _items.Count;
            _items.TryAdd(key, value);
            if (_items.Count != before)
                _bytes += value.Length;
        }
    }
}

// The shared end marker has a length of zero.
namespace EmptySentinelFrame.Correct
{
    public sealed class EmptySentinelFrame
    {
        [CountsMemory]
        private long _bytes;

        private static readonly byte[] EndMarker = [];

        private readonly Queue<byte[]> _items = [];

        public void Add(byte[] copy)
        {
            _items.Enqueue(copy);
            _bytes += copy.Length;
        }

        public void Drop() => _bytes -= _items.Dequeue().Length;

        public void EndBatch() => _items.Enqueue(EndMarker);

        public void SkipBatch()
        {
            while (_items.TryDequeue(out var copy) && !ReferenceEquals(copy, EndMarker))
                _bytes -= copy.Length;
        }

        public long Bytes => _bytes;
    }
}

// The guard throws when the charge is refused.
namespace EnsureHelperChecksAdmission.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _queue = [];

        public void Drop() => trace.Subtract(_queue.Dequeue().Length);

        static void Ensure(bool accepted)
        {
            if (!accepted)
            {
                throw new IOException("Full");
            }
        }

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            Ensure(trace.TryAdd(copy.Length));
            _queue.Enqueue(copy);
        }
    }
}

// The extension charges the array that it returns.
namespace FluentChargeExtension.Correct
{
    public interface IBlobCache
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    internal static class Charges
    {
        public static byte[] ChargedTo(this byte[] data, MemoryTrace node)
        {
            node.Add(data.Length);
            return data;
        }
    }

    public sealed class FluentChargeExtension(IBlobCache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = [];

        public void Add(int id) => _items.Enqueue(cache.Read(id).ToArray().ChargedTo(trace));

        public void Drop() => trace.Subtract(_items.Dequeue().Length);
    }
}

// The key is known to be absent.
namespace KeysViewGuardsIndexer.Correct
{
    public sealed class Service
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var old))
            {
                _bytes -= old.Length;
            }
        }

        public void Offer(string key, byte[] value)
        {
            if (_items.Keys.All(known => known != key))
            {
                _items[key] = value;
                _bytes += value.Length;
            }
        }
    }
}

// The merged array is as long as the two that it replaces.
namespace MergeNeighboursKeepsTotal.Correct
{
    public sealed class Segments
    {
        private readonly List<byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] value)
        {
            _items.Add(value);
            _bytes += value.Length;
        }

        public void Merge(int index)
        {
            byte[] merged = [.. _items[index], .. _items[index + 1]];
            _items[index] = merged;
            _items.RemoveAt(index + 1);
        }
    }
}

// End minus start is the segment's length.
namespace OffsetsGiveRemovedSize.Correct
{
    public sealed class Service
    {
        private readonly Queue<(long Start, long End, byte[] Data)> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(long start, byte[] value)
        {
            _items.Enqueue((start, start + value.Length, value));
            _bytes += value.Length;
        }

        public void Drop()
        {
            var segment = _items.Dequeue();
            _bytes -= segment.End - segment.Start;
        }
    }
}

// All earlier elements return to the rebuilt queue.
namespace PushFrontByRebuild.Correct
{
    public sealed class PushFrontByRebuild
    {
        [CountsMemory]
        private long _bytes;

        private readonly Queue<byte[]> _items = [];

        public void Add(byte[] copy)
        {
            _items.Enqueue(copy);
            _bytes += copy.Length;
        }

        public void Drop() => _bytes -= _items.Dequeue().Length;

        public void PushFront(byte[] copy)
        {
            var rest = _items.ToArray();
            _items.Clear();
            _items.Enqueue(copy);
            Array.ForEach(rest, _items.Enqueue);
            _bytes += copy.Length;
        }

        public long Bytes => _bytes;
    }
}

// The total is recomputed after a store.
namespace RecountAfterStore.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public sealed class PageCache
    {
        private readonly Dictionary<int, Page> _pages = [];

        public void Put(int id, Page page) => _pages[id] = page;

        [LendsMemory]
        public Page Get(int id) => _pages[id];
    }

    public sealed class Service(PageCache cache)
    {
        [CountsMemory]
        private long _bytes;

        private readonly Queue<byte[]> _queue = [];

        public void Add(int id)
        {
            _queue.Enqueue(cache.Get(id).Data.ToArray());
            Recount();
        }

        private void Recount() => _bytes = _queue.Sum(b => (long)b.Length);

        public void Drop() => _bytes -= _queue.Dequeue().Length;

        public long Bytes => _bytes;
    }
}

// A key is counted from its first reference to its last.
namespace ReferenceCountedKeys.Correct
{
    public sealed class ReferenceCountedKeys
    {
        [CountsMemory]
        private long _bytes;

        private readonly Dictionary<string, int> _uses = [];

        public void Retain(string key)
        {
            int count = _uses.GetValueOrDefault(key);
            _uses[key] = count + 1;
            if (count == 0)
                _bytes += 2L * key.Length;
        }

        public void Release(string key)
        {
            if (--_uses[key] > 0)
                return;
            _uses.Remove(key);
            _bytes -= 2L * key.Length;
        }

        public long Bytes => _bytes;
    }
}

// A failed frame stays counted in the retry slot.
namespace RetrySlotRetainsCharge.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class RetrySlotRetainsCharge(IPageCache cache, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        private readonly Queue<byte[]> _items = [];

        private byte[]? _retry;

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _items.Enqueue(copy);
            _bytes += copy.Length;
        }

        public void Pump()
        {
            _retry ??= _items.Dequeue();
            peer.Write(_retry);
            _bytes -= _retry.Length;
            _retry = null;
        }

        public long Bytes => _bytes;
    }
}

// Rekeying keeps each value exactly once.
namespace ShiftAllKeys.Correct
{
    public sealed class ShiftAllKeys
    {
        [CountsMemory]
        private long _bytes;

        private readonly Dictionary<int, byte[]> _items = [];

        public void Add(int key, byte[] copy)
        {
            _items.Add(key, copy);
            _bytes += copy.Length;
        }

        public void Remove(int key)
        {
            if (_items.Remove(key, out var copy))
                _bytes -= copy.Length;
        }

        public void Rebase(int offset)
        {
            var pairs = _items.ToArray();
            _items.Clear();
            foreach (var (key, value) in pairs)
                _items[key - offset] = value;
        }

        public long Bytes => _bytes;
    }
}

// The value and key at index zero belong to one element.
namespace SortedListIndexRemoval.Correct
{
    public sealed class SortedListIndexRemoval
    {
        [CountsMemory]
        private long _bytes;

        private readonly SortedList<long, byte[]> _items = [];

        public void Put(long time, byte[] copy)
        {
            int index = _items.IndexOfKey(time);
            if (index >= 0)
                _bytes -= _items.GetValueAtIndex(index).Length;
            _items[time] = copy;
            _bytes += copy.Length;
        }

        public void Expire(long time)
        {
            while (_items.Count > 0 && _items.Keys[0] < time)
            {
                _bytes -= _items.Values[0].Length;
                _items.Remove(_items.Keys[0]);
            }
        }

        public long Bytes => _bytes;
    }
}

// Splitting preserves the total length.
namespace SplitElementInTwo.Correct
{
    public sealed class SplitElementInTwo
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

        public void Split(int i, int offset)
        {
            var whole = _items[i];
            _items[i] = whole[..offset];
            _items.Insert(i + 1, whole[offset..]);
        }

        public long Bytes => _bytes;
    }
}

// Shifting by one and multiplying by two give the same size.
namespace ToggleWithShiftedSize.Correct
{
    public sealed class ToggleWithShiftedSize
    {
        [CountsMemory]
        private long _bytes;

        private readonly HashSet<string> _items = [];

        public void Toggle(string tag)
        {
            if (_items.Add(tag))
            {
                _bytes += tag.Length * sizeof(char);
                return;
            }
            _items.Remove(tag);
            _bytes -= tag.Length << 1;
        }

        public long Bytes => _bytes;
    }
}

// The tombstone has no bytes to add or subtract.
namespace TombstoneIsSharedEmptyArray.Correct
{
    public sealed class Store
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        private static readonly byte[] Tombstone = [];

        public void Delete(string key)
        {
            _bytes -= _items[key].Length;
            _items[key] = Tombstone;
        }

        public void Vacuum()
        {
            foreach (var (key, value) in _items)
            {
                if (ReferenceEquals(value, Tombstone))
                    _items.Remove(key);
            }
        }
    }
}

// The tombstone is empty.
namespace TombstoneValue.Correct
{
    public sealed class Service
    {
        [CountsMemory]
        private long _bytes;

        private readonly Dictionary<string, byte[]> _items = [];

        public void Add(string key, byte[] copy)
        {
            _items.Add(key, copy);
            _bytes += copy.Length;
        }

        private static readonly byte[] Tombstone = [];

        public void Delete(string key)
        {
            _bytes -= _items.GetValueOrDefault(key, Tombstone).Length;
            _items[key] = Tombstone;
        }

        public void Clear()
        {
            _items.Clear();
            _bytes = 0;
        }

        public long Bytes => _bytes;
    }
}
