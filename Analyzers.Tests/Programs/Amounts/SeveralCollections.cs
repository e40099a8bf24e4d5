namespace SubtractionFromTheWrongCounter.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        [CountsMemory]
        private long _heldBytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Take()
        {
            if (_ready.TryDequeue(out var item))
                _bytes -= item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item);
            _heldBytes += item.Length;
        }

        public void Drop()
        {
            if (_held.TryDequeue(out var item)) // MT2008
                _bytes -= item.Length; // MT5001
        }
    }
}

namespace AdditionToTheWrongCounter.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        [CountsMemory]
        private long _heldBytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Take()
        {
            if (_ready.TryDequeue(out var item))
                _bytes -= item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item); // MT2008
            _bytes += item.Length; // MT5001
        }

        public void Drop() => _heldBytes -= _held.Dequeue().Length;
    }
}

namespace TotalMissesAnInsertion.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        [CountsMemory]
        private long _heldBytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Take()
        {
            if (_ready.TryDequeue(out var item))
                _bytes -= item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item); // MT2008
            _heldBytes += item.Length;
        }

        public void Drop()
        {
            var item = _held.Dequeue();
            _heldBytes -= item.Length;
            _bytes -= item.Length;
        }
    }
}

namespace MovedElementsAreCleared.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _held.Clear(); // MT2008
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold()
        {
            if (_ready.TryDequeue(out var item))
                _held.Enqueue(item);
        }
    }
}

namespace MovedElementsAreSummedAndCleared.Correct
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
            _bytes -= _held.Sum(old => old.Length);
            _held.Clear();
        }

        public void Hold()
        {
            if (_ready.TryDequeue(out var item))
                _held.Enqueue(item);
        }
    }
}

namespace MovedElementsAreSubtractedAsABatch.Correct
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold()
        {
            long total = 0;
            while (_ready.TryDequeue(out var item))
            {
                _held.Enqueue(item);
                total += item.Length;
            }
            _bytes -= total;
        }

        public void Drop() => _held.Clear();
    }
}

namespace MoveToALog.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold()
        {
            if (_ready.TryDequeue(out var item)) // MT2008
                _held.Enqueue(item);
        }
    }
}

namespace MoveToAFreeList.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold()
        {
            if (_ready.TryDequeue(out var item)) // MT2008
                _held.Enqueue(item);
        }

        public void Reuse()
        {
            var item = _held.Dequeue();
            _ready.Enqueue(item);
            _bytes += item.Length;
        }
    }
}

namespace ResetForgetsOneCollection.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item);
            _bytes += item.Length;
        }

        public void Reset()
        {
            _ready.Clear();
            _bytes = 0; // MT2008
        }
    }
}

namespace CallerClearsTheOtherCollection.Correct
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item);
            _bytes += item.Length;
        }

        public void Reset()
        {
            _held.Clear();
            Restart();
        }

        private void Restart()
        {
            _ready.Clear();
            _bytes = 0;
        }
    }
}

namespace ResetAndRecountOfTheOtherCollection.Correct
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item);
            _bytes += item.Length;
        }

        public void Reset()
        {
            _ready.Clear();
            _bytes = 0;
            foreach (var item in _held)
                _bytes += item.Length;
        }
    }
}

namespace NodeStaysInItsList.Faulty
{
    public sealed class Pages
    {
        private readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        private readonly LinkedList<Page> _recent = [];

        [CountsMemory]
        private long _bytes;

        public void Put(int id, byte[] data)
        {
            Remove(id);
            _index[id] = _recent.AddFirst(new Page { Id = id, Data = data });
            _bytes += data.Length;
        }

        public void Remove(int id)
        {
            if (!_index.Remove(id, out var value))
                return;
            _recent.Remove(value);
            _bytes -= value.Value.Data.Length;
        }

        public void Invalidate(int id)
        {
            if (!_index.Remove(id, out var value)) // MT2008
                return;
            _bytes -= value.Value.Data.Length;
        }

        private sealed class Page
        {
            public int Id { get; init; }
            public byte[] Data { get; set; } = [];
        }
    }
}

namespace NodeStaysInItsList.Correct
{
    public sealed class Pages
    {
        private readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        private readonly LinkedList<Page> _recent = [];

        [CountsMemory]
        private long _bytes;

        public void Put(int id, byte[] data)
        {
            Remove(id);
            _index[id] = _recent.AddFirst(new Page { Id = id, Data = data });
            _bytes += data.Length;
        }

        public void Remove(int id)
        {
            if (!_index.Remove(id, out var value))
                return;
            _recent.Remove(value);
            _bytes -= value.Value.Data.Length;
        }

        public void Invalidate(int id)
        {
            if (!_index.Remove(id, out var value))
                return;
            _recent.Remove(value);
            _bytes -= value.Value.Data.Length;
        }

        private sealed class Page
        {
            public int Id { get; init; }
            public byte[] Data { get; set; } = [];
        }
    }
}

namespace ElementOfBothCollectionsGrows.Faulty
{
    public sealed class Pages
    {
        private readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        private readonly LinkedList<Page> _recent = [];

        [CountsMemory]
        private long _bytes;

        public void Put(int id, byte[] data)
        {
            Remove(id);
            _index[id] = _recent.AddFirst(new Page { Id = id, Data = data });
            _bytes += data.Length;
        }

        public void Remove(int id)
        {
            if (!_index.Remove(id, out var value))
                return;
            _recent.Remove(value);
            _bytes -= value.Value.Data.Length;
        }

        public void Refresh(int id, byte[] data)
        {
            if (!_index.TryGetValue(id, out var value))
                return;
            value.Value.Data = data; // MT2008
        }

        private sealed class Page
        {
            public int Id { get; init; }
            public byte[] Data { get; set; } = [];
        }
    }
}

namespace ElementOfBothCollectionsGrows.Correct
{
    public sealed class Pages
    {
        private readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        private readonly LinkedList<Page> _recent = [];

        [CountsMemory]
        private long _bytes;

        public void Put(int id, byte[] data)
        {
            Remove(id);
            _index[id] = _recent.AddFirst(new Page { Id = id, Data = data });
            _bytes += data.Length;
        }

        public void Remove(int id)
        {
            if (!_index.Remove(id, out var value))
                return;
            _recent.Remove(value);
            _bytes -= value.Value.Data.Length;
        }

        public void Refresh(int id, byte[] data)
        {
            if (!_index.TryGetValue(id, out var value))
                return;
            _bytes += data.Length - value.Value.Data.Length;
            value.Value.Data = data;
        }

        private sealed class Page
        {
            public int Id { get; init; }
            public byte[] Data { get; set; } = [];
        }
    }
}

namespace HelperLeavesASubtractedNodeInTheList.Faulty
{
    public sealed class Pages(long capacity)
    {
        private readonly Dictionary<int, LinkedListNode<(int Id, byte[] Data)>> _nodes = new();
        private readonly LinkedList<(int Id, byte[] Data)> _order = new();

        [CountsMemory]
        private long _bytes;

        public void Write(int id, byte[] data)
        {
            Drop(id);
            _nodes.Add(id, _order.AddFirst((id, data)));
            _bytes += data.Length;
            Shrink();
        }

        private void Drop(int id)
        {
            if (!_nodes.Remove(id, out var node)) // MT2008
                return;
            _bytes -= node.Value.Data.Length;
        }

        private void Shrink()
        {
            while (_bytes > capacity && _order.Last is { } last)
            {
                _order.RemoveLast();
                _nodes.Remove(last.Value.Id);
                _bytes -= last.Value.Data.Length;
            }
        }
    }
}

namespace HelperLeavesASubtractedNodeInTheList.Correct
{
    public sealed class Pages(long capacity)
    {
        private readonly Dictionary<int, LinkedListNode<(int Id, byte[] Data)>> _nodes = new();
        private readonly LinkedList<(int Id, byte[] Data)> _order = new();

        [CountsMemory]
        private long _bytes;

        public void Write(int id, byte[] data)
        {
            Drop(id);
            _nodes.Add(id, _order.AddFirst((id, data)));
            _bytes += data.Length;
            Shrink();
        }

        private void Drop(int id)
        {
            if (!_nodes.Remove(id, out var node))
                return;
            _order.Remove(node);
            _bytes -= node.Value.Data.Length;
        }

        private void Shrink()
        {
            while (_bytes > capacity && _order.Last is { } last)
            {
                _order.RemoveLast();
                _nodes.Remove(last.Value.Id);
                _bytes -= last.Value.Data.Length;
            }
        }
    }
}

namespace ElementIsAddedOnlyAfterAnAwait.Faulty
{
    public sealed class Window(Stream link)
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public async Task SendAsync(byte[] frame)
        {
            _frames.Enqueue(frame); // MT5001
            await link.WriteAsync(frame);
            _bytes += frame.Length;
        }

        public void Acknowledge() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace ElementIsAddedOnlyAfterAnAwait.Correct
{
    public sealed class Window(Stream link)
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public async Task SendAsync(byte[] frame)
        {
            _frames.Enqueue(frame);
            _bytes += frame.Length;
            await link.WriteAsync(frame);
        }

        public void Acknowledge() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace OnlyOneOfTwoRemovalsLeavesTheIndex.Faulty
{
    public sealed class Pages(long capacity)
    {
        private readonly Dictionary<int, LinkedListNode<(int Id, byte[] Data)>> _nodes = new();
        private readonly LinkedList<(int Id, byte[] Data)> _order = new();

        [CountsMemory]
        private long _bytes;

        public void Write(int id, byte[] data)
        {
            if (_nodes.TryGetValue(id, out var old))
                Unlink(old);
            _nodes[id] = _order.AddFirst((id, data));
            _bytes += data.Length;
            while (_bytes > capacity && _order.Last is { } last)
            {
                _order.RemoveLast(); // MT2008
                _bytes -= last.Value.Data.Length;
            }
        }

        private void Unlink(LinkedListNode<(int Id, byte[] Data)> node)
        {
            _order.Remove(node);
            _nodes.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }
    }
}

namespace OnlyOneOfTwoRemovalsLeavesTheIndex.Correct
{
    public sealed class Pages(long capacity)
    {
        private readonly Dictionary<int, LinkedListNode<(int Id, byte[] Data)>> _nodes = new();
        private readonly LinkedList<(int Id, byte[] Data)> _order = new();

        [CountsMemory]
        private long _bytes;

        public void Write(int id, byte[] data)
        {
            if (_nodes.TryGetValue(id, out var old))
                Unlink(old);
            _nodes[id] = _order.AddFirst((id, data));
            _bytes += data.Length;
            while (_bytes > capacity && _order.Last is { } last)
            {
                Unlink(last);
            }
        }

        private void Unlink(LinkedListNode<(int Id, byte[] Data)> node)
        {
            _order.Remove(node);
            _nodes.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }
    }
}

namespace ElementOfTwoMirrors_IsResized.Faulty
{
    public sealed class PostingCache(long limit)
    {
        private sealed class Slot(string key, byte[] data)
        {
            public string Key { get; } = key;
            public byte[] Data { get; set; } = data;
        }

        private readonly Dictionary<string, LinkedListNode<Slot>> _map = [];
        private readonly LinkedList<Slot> _lru = [];

        [CountsMemory]
        private long _bytes;

        private static long Cost(Slot slot) => slot.Data.Length;

        public void Put(string key, byte[] data)
        {
            if (_map.TryGetValue(key, out var value))
            {
                _lru.Remove(value);
                _bytes -= value.Value.Data.Length;
            }
            var slot = new Slot(key, data);
            _map[key] = _lru.AddFirst(slot);
            _bytes += Cost(slot);
            Trim();
        }

        public void Merge(string key, byte[] merged)
        {
            if (!_map.TryGetValue(key, out var node))
                return;

            node.Value.Data = merged; // MT2008
            Trim();
        }

        private void Trim()
        {
            while (_bytes > limit && _lru.Last is { } last)
            {
                _lru.RemoveLast();
                _map.Remove(last.Value.Key);
                _bytes -= Cost(last.Value);
            }
        }
    }
}

namespace ElementOfTwoMirrors_IsResized.Correct
{
    public sealed class PostingCache(long limit)
    {
        private sealed class Slot(string key, byte[] data)
        {
            public string Key { get; } = key;
            public byte[] Data { get; set; } = data;
        }

        private readonly Dictionary<string, LinkedListNode<Slot>> _map = [];
        private readonly LinkedList<Slot> _lru = [];

        [CountsMemory]
        private long _bytes;

        private static long Cost(Slot slot) => slot.Data.Length;

        public void Put(string key, byte[] data)
        {
            if (_map.TryGetValue(key, out var value))
            {
                _lru.Remove(value);
                _bytes -= value.Value.Data.Length;
            }
            var slot = new Slot(key, data);
            _map[key] = _lru.AddFirst(slot);
            _bytes += Cost(slot);
            Trim();
        }

        public void Merge(string key, byte[] merged)
        {
            if (!_map.TryGetValue(key, out var node))
                return;

            _bytes += merged.Length - node.Value.Data.Length;
            node.Value.Data = merged;
            Trim();
        }

        private void Trim()
        {
            while (_bytes > limit && _lru.Last is { } last)
            {
                _lru.RemoveLast();
                _map.Remove(last.Value.Key);
                _bytes -= Cost(last.Value);
            }
        }
    }
}

namespace TableRepeatsTheSizeOfEachEntry.Correct
{
    class Slot
    {
        public long Size;
    }

    class Thumbnails
    {
        readonly Dictionary<int, Slot> _slots = [];
        readonly Dictionary<int, long> _sizes = [];

        [CountsMemory]
        long _bytes;

        public void Reserve(int id) => _slots.TryAdd(id, new Slot());

        public void Fill(int id, byte[] image)
        {
            if (!_slots.TryGetValue(id, out var slot) || slot.Size != 0)
                return;
            slot.Size = image.Length;
            _bytes += slot.Size;
            _sizes[id] = slot.Size;
        }

        public void Remove(int id)
        {
            if (!_slots.Remove(id, out var slot))
                return;
            _bytes -= slot.Size;
            _sizes.Remove(id);
        }
    }
}
