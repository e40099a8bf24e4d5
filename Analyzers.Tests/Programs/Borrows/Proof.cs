namespace StreamComesFromALocal.Correct
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Pager
    {
        private readonly MemoryStream _stream;

        public Pager(byte[] page)
        {
            var stream = new MemoryStream(page);
            _stream = stream;
        }

        public void Fill(ICache cache, int id)
        {
            _stream.Write(cache.Get(id));
        }
    }
}

namespace StreamComesFromALocal.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Pager
    {
        private readonly MemoryStream _stream; // MT1010

        public Pager(byte[] page)
        {
            var stream = new MemoryStream(page.Length);
            _stream = stream;
        }

        public void Fill(ICache cache, int id)
        {
            _stream.Write(cache.Get(id));
        }
    }
}

namespace SubtypeIsKept.Correct
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Misses(ICache cache)
    {
        private readonly List<Missing> _misses = [];

        public void Check(int id)
        {
            if (cache.Get(id) is Missing missing)
                _misses.Add(missing);
        }
    }
}

namespace SubtypeIsKept.Faulty
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since, byte[] Stale) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Misses(ICache cache)
    {
        private readonly List<Missing> _misses = []; // MT1010

        public void Check(int id)
        {
            if (cache.Get(id) is Missing missing)
                _misses.Add(missing);
        }
    }
}

namespace SwitchMeasuresEachSubtype.Correct
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Shelf(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<IEntry> _kept = new();

        private static long Size(IEntry e) =>
            e switch
            {
                Blob b => b.Data.Length,
                _ => 0,
            };

        public void Add(int id)
        {
            IEntry entry = cache.Get(id);
            trace.Add(Size(entry));
            _kept.Enqueue(entry);
        }

        public void Drop() => trace.Subtract(Size(_kept.Dequeue()));
    }
}

namespace SwitchMeasuresEachSubtype.Faulty
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Shelf(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<IEntry> _kept = new(); // MT1010

        private static long Size(IEntry e) =>
            e switch
            {
                Blob b => b.Data.Length,
                _ => 0,
            };

        public void Add(int id)
        {
            IEntry entry = cache.Get(id);
            trace.Add(16); // MT5001
            _kept.Enqueue(entry);
        }

        public void Drop() => trace.Subtract(Size(_kept.Dequeue()));
    }
}

namespace WrapperIsCountedByItsLength.Correct
{
    public interface ICache
    {
        [LendsMemory]
        Stream Open(int id);
    }

    public sealed class View(Stream inner) : Stream
    {
        public override bool CanRead => true;
        public override bool CanSeek => inner.CanSeek;
        public override bool CanWrite => false;
        public override long Length => inner.Length;
        public override long Position
        {
            get => inner.Position;
            set => inner.Position = value;
        }

        public override void Flush() => inner.Flush();

        public override int Read(byte[] b, int at, int n) => inner.Read(b, at, n);

        public override long Seek(long at, SeekOrigin from) => inner.Seek(at, from);

        public override void SetLength(long n) => throw new NotSupportedException();

        public override void Write(byte[] b, int at, int n) => throw new NotSupportedException();
    }

    public sealed class Readers(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Stream> _open = new();

        public void Open(int id)
        {
            Stream view = new View(cache.Open(id));
            trace.Add(view.Length);
            _open.Enqueue(view);
        }

        public void Close() => trace.Subtract(_open.Dequeue().Length);
    }
}

namespace WrapperIsCountedByItsLength.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        Stream Open(int id);
    }

    public sealed class View(Stream inner) : Stream
    {
        public override bool CanRead => true;
        public override bool CanSeek => inner.CanSeek;
        public override bool CanWrite => false;
        public override long Length => inner.Length;
        public override long Position
        {
            get => inner.Position;
            set => inner.Position = value;
        }

        public override void Flush() => inner.Flush();

        public override int Read(byte[] b, int at, int n) => inner.Read(b, at, n);

        public override long Seek(long at, SeekOrigin from) => inner.Seek(at, from);

        public override void SetLength(long n) => throw new NotSupportedException();

        public override void Write(byte[] b, int at, int n) => throw new NotSupportedException();
    }

    public sealed class Readers(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Stream> _open = new(); // MT5001

        public void Open(int id)
        {
            Stream view = new View(cache.Open(id));
            trace.Add(id); // MT5001
            _open.Enqueue(view);
        }

        public void Close() => trace.Subtract(_open.Dequeue().Length);
    }
}

namespace WaiterGetsTheBorrow.Correct
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Worker(ICache cache)
    {
        private readonly Dictionary<int, TaskCompletionSource<byte[]>> _waiters = [];

        public void Answer(int id)
        {
            if (_waiters.Remove(id, out var waiter))
                waiter.SetResult(cache.Get(id));
        }
    }
}

namespace WaiterGetsTheBorrow.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Worker(ICache cache)
    {
        private readonly Dictionary<int, TaskCompletionSource<byte[]>> _waiters = []; // MT1010

        public void Answer(int id)
        {
            if (_waiters.TryGetValue(id, out var waiter))
                waiter.SetResult(cache.Get(id));
        }
    }
}

namespace EnumeratorHasCurrentBorrow.Correct
{
    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Cursor(ICache cache, string[] keys) : IEnumerator<Entry>
    {
        private int _next;

        private Entry? _current;

        public Entry Current => _current ?? throw new InvalidOperationException();

        object System.Collections.IEnumerator.Current => Current;

        public bool MoveNext()
        {
            _current = _next < keys.Length ? cache.Get(keys[_next++]) : null;
            return _current is not null;
        }

        public void Reset() => _next = 0;

        public void Dispose() => _current = null;
    }
}

namespace EnumeratorHasCurrentBorrow.Faulty
{
    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Cursor(ICache cache, string[] keys) : IEnumerator<Entry>
    {
        private readonly List<Entry> _seen = []; // MT1010
        private int _next;

        private Entry? _current;

        public Entry Current => _current ?? throw new InvalidOperationException();

        object System.Collections.IEnumerator.Current => Current;

        public bool MoveNext()
        {
            _seen.Add(cache.Get(keys[_next++]));
            return _current is not null;
        }

        public void Reset() => _next = 0;

        public void Dispose() => _current = null;
    }
}

namespace PooledObjectGetsTheBorrow.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Packet
    {
        public byte[]? Body { get; set; }
    }

    public sealed class Sender(ICache cache)
    {
        private readonly Stack<Packet> _free = new(); // MT1010

        public void Send(int id, Stream output)
        {
            var packet = _free.Pop();
            packet.Body = cache.Get(id);
            output.Write(packet.Body);
            _free.Push(packet);
        }
    }
}
