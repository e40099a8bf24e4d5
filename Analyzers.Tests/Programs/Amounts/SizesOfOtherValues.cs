namespace EvictionSubtractsTheNewElement.Correct
{
    public sealed class Window(long limit)
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
            while (_bytes > limit)
            {
                _bytes -= _frames.Dequeue().Length;
            }
        }
    }
}

namespace EvictionSubtractsTheNewElement.Faulty
{
    public sealed class Window(long limit)
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
            while (_bytes > limit)
            {
                _frames.Dequeue(); // MT2008
                _bytes -= item.Length;
            }
        }
    }
}

namespace ReplacementSubtractsTheNewValue.Correct
{
    public sealed class Cache
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Put(string key, byte[] value)
        {
            if (_items.TryGetValue(key, out var old))
                _bytes -= old.Length;
            _items[key] = value;
            _bytes += value.Length;
        }
    }
}

namespace ReplacementSubtractsTheNewValue.Faulty
{
    public sealed class Cache
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Put(string key, byte[] value)
        {
            if (_items.TryGetValue(key, out var old))
                _bytes -= value.Length;
            _items[key] = value; // MT2008
            _bytes += value.Length;
        }
    }
}

namespace InsertionIsUndone.Correct
{
    public sealed class Window(long limit)
    {
        private readonly Stack<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Push(item);
            _bytes += item.Length;
            if (_bytes > limit)
            {
                _frames.Pop();
                _bytes -= item.Length; // MT5001
            }
        }
    }
}

namespace PrefixInPlaceOfTheKey.Correct
{
    public sealed class Cache
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += key.Length + value.Length;
        }

        public void RemoveAll(string prefix)
        {
            foreach (var key in _items.Keys.Where(key => key.StartsWith(prefix)).ToList())
            {
                _bytes -= key.Length + _items[key].Length;
                _items.Remove(key);
            }
        }
    }
}

namespace PrefixInPlaceOfTheKey.Faulty
{
    public sealed class Cache
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += key.Length + value.Length;
        }

        public void RemoveAll(string prefix)
        {
            foreach (var key in _items.Keys.Where(key => key.StartsWith(prefix)).ToList())
            {
                _bytes -= prefix.Length + _items[key].Length;
                _items.Remove(key); // MT2008
            }
        }
    }
}

namespace LengthBeforeEncoding.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(string text)
        {
            var item = System.Text.Encoding.UTF8.GetBytes(text);
            _frames.Enqueue(item);
            _bytes += item.Length;
        }

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace LengthBeforeEncoding.Faulty
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(string text)
        {
            var item = System.Text.Encoding.UTF8.GetBytes(text);
            _frames.Enqueue(item); // MT2008
            _bytes += text.Length;
        }

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace LengthBeforeACopy.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] data)
        {
            Console.WriteLine(System.Text.Encoding.UTF8.GetString(data));
            _frames.Enqueue(Scramble(data));
            _bytes += data.Length; // MT5001
        }

        private static byte[] Scramble(byte[] data) => Array.ConvertAll(data, part => (byte)~part);

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace EvictedElementStaysInTheIndex.Correct
{
    public sealed class Lru
    {
        private readonly Dictionary<int, LinkedListNode<(int Key, byte[] Value)>> _nodes = [];
        private readonly LinkedList<(int Key, byte[] Value)> _order = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int key, byte[] value)
        {
            _nodes.Add(key, _order.AddFirst((key, value)));
            _bytes += value.Length;
        }

        public void Evict()
        {
            if (_order.Last is not { } oldest)
                return;
            Unlink(oldest);
            _nodes.Remove(oldest.Value.Key);
        }

        private void Unlink(LinkedListNode<(int Key, byte[] Value)> node)
        {
            _order.Remove(node);
            _bytes -= node.Value.Value.Length;
        }
    }
}

namespace EvictedElementStaysInTheIndex.Faulty
{
    public sealed class Lru
    {
        private readonly Dictionary<int, LinkedListNode<(int Key, byte[] Value)>> _nodes = [];
        private readonly LinkedList<(int Key, byte[] Value)> _order = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int key, byte[] value)
        {
            _nodes.Add(key, _order.AddFirst((key, value)));
            _bytes += value.Length;
        }

        public void Evict()
        {
            if (_order.Last is not { } oldest)
                return;
            Unlink(oldest);
        }

        private void Unlink(LinkedListNode<(int Key, byte[] Value)> node)
        {
            _order.Remove(node); // MT2008
            _bytes -= node.Value.Value.Length;
        }
    }
}

namespace IndexIsClearedAfterTheList.Correct
{
    public sealed class Lru
    {
        private readonly Dictionary<int, LinkedListNode<(int Key, byte[] Value)>> _nodes = [];
        private readonly LinkedList<(int Key, byte[] Value)> _order = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int key, byte[] value)
        {
            _nodes.Add(key, _order.AddFirst((key, value)));
            _bytes += value.Length;
        }

        public void Clear()
        {
            while (_order.Last is { } oldest)
            {
                _order.RemoveLast();
                _bytes -= oldest.Value.Value.Length;
            }
            _nodes.Clear();
        }
    }
}

namespace IndexIsClearedAfterTheList.Faulty
{
    public sealed class Lru
    {
        private readonly Dictionary<int, LinkedListNode<(int Key, byte[] Value)>> _nodes = [];
        private readonly LinkedList<(int Key, byte[] Value)> _order = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int key, byte[] value)
        {
            _nodes.Add(key, _order.AddFirst((key, value)));
            _bytes += value.Length;
        }

        public void Clear()
        {
            while (_order.Last is { } oldest)
            {
                _order.RemoveLast(); // MT2008
                _bytes -= oldest.Value.Value.Length;
            }
        }
    }
}

namespace DictionaryOutlivesTheQueue.Correct
{
    public sealed class Sender
    {
        private readonly Dictionary<int, byte[]> _unconfirmed = [];
        private readonly List<byte[]> _unsent = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id, byte[] item)
        {
            _unconfirmed.Add(id, item);
            _unsent.Add(item);
            _bytes += item.Length;
        }

        public void Cancel(int id)
        {
            if (!_unconfirmed.Remove(id, out var item))
                return;
            _unsent.Remove(item);
            _bytes -= item.Length;
        }

        public void Send()
        {
            _bytes -= _unsent[0].Length;
            _unsent.RemoveAt(0);
        }

        public void Confirm(int id) => _unconfirmed.Remove(id);
    }
}
