namespace ClearResetInsert.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item, Stream file)
        {
            if (_bytes > 4096)
            {
                foreach (var old in _items)
                    file.Write(old);
                _items.Clear();
                _bytes = 0;
            }
            _items.Add(item);
            _bytes += item.Length;
        }
    }
}

namespace ResetClearInsert.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item, Stream file)
        {
            if (_bytes > 4096)
            {
                foreach (var old in _items)
                    file.Write(old);
                _bytes = 0;
                _items.Clear();
            }
            _items.Add(item);
            _bytes += item.Length;
        }
    }
}

namespace ResetInsertWithoutClear.Faulty
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item, Stream file)
        {
            if (_bytes > 4096)
            {
                foreach (var old in _items)
                    file.Write(old);
                _bytes = 0; // MT2008
            }
            _items.Add(item);
            _bytes += item.Length;
        }
    }
}

namespace NewListResetInsert.Correct
{
    public class Store
    {
        List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item, Stream file)
        {
            if (_bytes > 4096)
            {
                foreach (var old in _items)
                    file.Write(old);
                _items = [];
                _bytes = 0;
            }
            _items.Add(item);
            _bytes += item.Length;
        }
    }
}

namespace ResetWhileEmptyThenInsert.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            if (_items.Count == 0)
                _bytes = 0;
            _items.Add(item);
            _bytes += item.Length;
        }
    }
}

namespace DrainResetInsert.Correct
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Restart(byte[] first)
        {
            while (_items.Count > 0)
                _items.Dequeue();
            _bytes = 0;
            _items.Enqueue(first);
            _bytes += first.Length;
        }
    }
}

namespace RecountFromZero.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Recount()
        {
            _bytes = 0;
            foreach (var item in _items)
                _bytes += item.Length;
        }
    }
}

namespace RemoveThenRecountFromZero.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Prune()
        {
            _items.RemoveAll(item => item[0] == 0);
            _bytes = 0;
            foreach (var item in _items)
                _bytes += item.Length;
        }
    }
}

namespace ClearResetRefill.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Load(byte[][] all)
        {
            _items.Clear();
            _bytes = 0;
            foreach (var item in all)
            {
                _items.Add(item);
                _bytes += item.Length;
            }
        }
    }
}

namespace NegativeCountIsClamped.Correct
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            _bytes -= _items.Dequeue().Length;
            if (_bytes < 0)
                _bytes = 0;
        }
    }
}

namespace ClampedByMax.Correct
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            var item = _items.Dequeue();
            _bytes = Math.Max(0, _bytes - item.Length);
        }
    }
}

namespace ClearWhileTheCountIsZero.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Compact()
        {
            if (_bytes == 0)
                _items.Clear();
        }
    }
}
