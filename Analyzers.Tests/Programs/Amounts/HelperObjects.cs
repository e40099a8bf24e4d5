namespace HelperMissesADrop.Correct
{
    public sealed class Gauge
    {
        [CountsMemory]
        private long _bytes;

        internal void Raise(byte[] frame) => Change(frame.Length);

        internal void Lower(byte[] frame) => Change(-frame.Length);

        private void Change(long bytes) => Interlocked.Add(ref _bytes, bytes);
    }

    public sealed class Backlog(Gauge gauge)
    {
        private readonly Queue<byte[]> _frames = new();

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            gauge.Raise(frame);
        }

        public void Send() => gauge.Lower(_frames.Dequeue());

        public void Drop() => gauge.Lower(_frames.Dequeue());
    }
}

namespace HelperMissesADrop.Faulty
{
    public sealed class Gauge
    {
        [CountsMemory]
        private long _bytes;

        internal void Raise(byte[] frame) => Change(frame.Length);

        internal void Lower(byte[] frame) => Change(-frame.Length);

        private void Change(long bytes) => Interlocked.Add(ref _bytes, bytes);
    }

    public sealed class Backlog(Gauge gauge)
    {
        private readonly Queue<byte[]> _frames = new();

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            gauge.Raise(frame);
        }

        public void Send() => gauge.Lower(_frames.Dequeue());

        public void Drop() => _frames.Dequeue(); // MT2008
    }
}

namespace EachCollectionHasItsOwnHelper.Correct
{
    public sealed class Gauge
    {
        [CountsMemory]
        private long _bytes;

        internal void Raise(byte[] frame) => Change(frame.Length);

        internal void Lower(byte[] frame) => Change(-frame.Length);

        private void Change(long bytes) => Interlocked.Add(ref _bytes, bytes);
    }

    public sealed class Backlog(Gauge gauge)
    {
        private readonly Queue<byte[]> _frames = new();
        private readonly Queue<byte[]> _sent = new();
        private readonly Gauge _sentBytes = new();

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            gauge.Raise(frame);
        }

        public void Send() => gauge.Lower(_frames.Dequeue());

        public void Start()
        {
            var frame = _frames.Dequeue();
            gauge.Lower(frame);
            _sent.Enqueue(frame);
            _sentBytes.Raise(frame);
        }

        public void Finish() => _sentBytes.Lower(_sent.Dequeue());
    }
}

namespace EachCollectionHasItsOwnHelper.Faulty
{
    public sealed class Gauge
    {
        [CountsMemory]
        private long _bytes;

        internal void Raise(byte[] frame) => Change(frame.Length);

        internal void Lower(byte[] frame) => Change(-frame.Length);

        private void Change(long bytes) => Interlocked.Add(ref _bytes, bytes);
    }

    public sealed class Backlog(Gauge gauge)
    {
        private readonly Queue<byte[]> _frames = new();
        private readonly Queue<byte[]> _sent = new();
        private readonly Gauge _sentBytes = new();

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            gauge.Raise(frame);
        }

        public void Send() => gauge.Lower(_frames.Dequeue());

        public void Start()
        {
            var frame = _frames.Dequeue();
            gauge.Lower(frame);
            _sent.Enqueue(frame);
            _sentBytes.Raise(frame);
        }

        public void Finish() => _sentBytes.Lower(_sent.Dequeue());

        public void Abort() => _sent.Clear(); // MT2008
    }
}

namespace ConsumerLowersTheSharedHelper.Correct
{
    public sealed class Gauge
    {
        [CountsMemory]
        private long _bytes; // MT5001

        internal void Raise(byte[] frame) => Change(frame.Length);

        internal void Lower(byte[] frame) => Change(-frame.Length);

        private void Change(long bytes) => Interlocked.Add(ref _bytes, bytes);
    }

    public sealed class Consumer(Backlog backlog, Gauge gauge)
    {
        public void Run() => gauge.Lower(backlog.Take());
    }

    public sealed class Backlog(Gauge gauge)
    {
        private readonly Queue<byte[]> _frames = new();

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            gauge.Raise(frame);
        }

        public void Send() => gauge.Lower(_frames.Dequeue());

        public byte[] Take() => _frames.Dequeue(); // MT5001
    }
}
