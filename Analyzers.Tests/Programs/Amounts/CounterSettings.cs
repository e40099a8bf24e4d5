namespace CountedUnderASetting.Correct
{
    public sealed class Store(long limit)
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            if (limit > 0)
                _bytes += item.Length;
        }

        public void Take()
        {
            if (_ready.TryDequeue(out var item) && limit > 0)
                _bytes -= item.Length;
        }
    }
}

namespace SettingBehindAProperty.Correct
{
    public sealed class Store(long? limit)
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly long? _limit = limit;

        [CountsMemory]
        private long _bytes;

        private bool HasLimit => _limit is not null;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            if (HasLimit)
                _bytes += item.Length;
        }

        public void Take()
        {
            if (_ready.TryDequeue(out var item) && HasLimit)
                _bytes -= item.Length;
        }
    }
}

namespace OnlyTheAdditionHasTheSetting.Faulty
{
    public sealed class Store(bool counts)
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item); // MT2008
            if (counts)
                _bytes += item.Length;
        }

        public void Take()
        {
            if (_ready.TryDequeue(out var item))
                _bytes -= item.Length;
        }
    }
}

namespace RemovalIsNotCountedUnderTheSetting.Faulty
{
    public sealed class Store(bool counts)
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            if (counts)
                _bytes += item.Length;
        }

        public void Take() => _ready.Dequeue(); // MT2008
    }
}

namespace EvictionTestsOnlyTheCounter.Correct
{
    public sealed class Store(uint limit)
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item); // MT5001
            if (limit > 0)
                _bytes += item.Length;
        }

        public void Trim()
        {
            while (_bytes > limit)
                _bytes -= _ready.Dequeue().Length;
        }
    }
}

namespace FlagChangesBetweenCalls.Faulty
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        private bool _counts;

        public void Start() => _counts = true;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item); // MT2008
            if (_counts)
                _bytes += item.Length;
        }
    }
}
