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
