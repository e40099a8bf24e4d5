namespace AddedBeforeARefusal.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _bytes += item.Length;
            if (item.Length > 1024)
            {
                _bytes -= item.Length;
                return;
            }
            _frames.Enqueue(item);
        }

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace AddedBeforeARefusal.Faulty
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _bytes += item.Length; // MT2008
            if (item.Length > 1024)
            {
                return;
            }
            _frames.Enqueue(item);
        }

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace AddedForAKeyThatIsThere.Correct
{
    public sealed class Cache
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            if (_items.ContainsKey(key))
                return;
            _items[key] = value;
            _bytes += value.Length;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var value))
                _bytes -= value.Length;
        }
    }
}

namespace AddedForAKeyThatIsThere.Faulty
{
    public sealed class Cache
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            if (!_items.ContainsKey(key))
                _items[key] = value;
            _bytes += value.Length; // MT2008
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var value))
                _bytes -= value.Length;
        }
    }
}

namespace ElementWaitsInAField.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();
        private byte[]? _current;

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _bytes += item.Length; // MT5001
            if (_current is null)
                _current = item;
            else
                _frames.Enqueue(item);
        }

        public void Finish()
        {
            _bytes -= _current!.Length;
            _current = null;
        }

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace CallerInsertsWhatItsHelperHasCounted.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            if (!TryPutSmall(item))
                _frames.Enqueue(item);
        }

        private bool TryPutSmall(byte[] item)
        {
            _bytes += item.Length;
            if (item.Length > 1024)
                return false;
            _frames.Enqueue(item);
            return true;
        }

        public void Take() => _bytes -= _frames.Dequeue().Length;
    }
}

namespace SubtractedWithoutARemoval.Correct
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

        public byte[]? Take(string key)
        {
            if (!_items.Remove(key, out var value))
                return null;
            _bytes -= value.Length;
            return value;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var value))
                _bytes -= value.Length;
        }
    }
}

namespace SubtractedWithoutARemoval.Faulty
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

        public byte[]? Take(string key)
        {
            if (!_items.TryGetValue(key, out var value))
                return null;
            _bytes -= value.Length; // MT2008
            return value;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var value))
                _bytes -= value.Length;
        }
    }
}

namespace FlushKeepsItsElements.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
        }

        public void Flush(Stream file)
        {
            foreach (var frame in _frames)
            {
                file.Write(frame);
                _bytes -= frame.Length;
            }
            _frames.Clear();
        }
    }
}

namespace FlushKeepsItsElements.Faulty
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
        }

        public void Flush(Stream file)
        {
            foreach (var frame in _frames)
            {
                file.Write(frame);
                _bytes -= frame.Length; // MT2008
            }
        }
    }
}

namespace OtherCodeEmptiesTheCollection.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
        }

        public void Flush(Action<Queue<byte[]>> drain)
        {
            _bytes -= _frames.Sum(frame => frame.Length); // MT5001
            drain(_frames);
        }
    }
}

namespace ElementShrinksInPlace.Correct
{
    public sealed class Cache
    {
        private readonly List<Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Add(Page page)
        {
            _pages.Add(page);
            _bytes += page.Data.Length;
        }

        public void Shed()
        {
            foreach (var page in _pages)
            {
                _bytes -= page.Data.Length; // MT5001
                page.Data = [];
            }
        }

        public sealed class Page
        {
            public byte[] Data = [];
        }
    }
}

namespace MethodOfAnElementChangesItsSize.Correct
{
    public sealed class Cache
    {
        private readonly Dictionary<string, Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, Page value)
        {
            _pages.Add(key, value);
            _bytes += value.Data.Length;
        }

        public void Write(string key, byte[] data)
        {
            var page = _pages[key];
            _bytes += data.Length - page.Data.Length;
            page.Replace(data);
        }

        public sealed class Page
        {
            public byte[] Data = [];

            public void Replace(byte[] data) => Data = data;
        }
    }
}

namespace MethodOfAnElementChangesItsSize.Faulty
{
    public sealed class Cache
    {
        private readonly Dictionary<string, Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, Page value)
        {
            _pages.Add(key, value);
            _bytes += value.Data.Length;
        }

        public void Write(string key, byte[] data)
        {
            var page = _pages[key];
            page.Replace(data);
        }

        public sealed class Page
        {
            public byte[] Data = [];

            public void Replace(byte[] data) => Data = data; // MT2008
        }
    }
}

namespace ResetAfterSomeRemovals.Correct
{
    public sealed class Window
    {
        private readonly List<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Add(item);
            _bytes += item.Length;
        }

        public void Purge(int limit)
        {
            _frames.RemoveRange(0, _frames.Count);
            _bytes = 0;
        }
    }
}

namespace ResetAfterSomeRemovals.Faulty
{
    public sealed class Window
    {
        private readonly List<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Add(item);
            _bytes += item.Length;
        }

        public void Purge(int limit)
        {
            _frames.RemoveAll(frame => frame.Length > limit);
            _bytes = 0; // MT2008
        }
    }
}

namespace WriteIsCanceled.Correct
{
    public sealed class Outbox
    {
        private readonly Channel<byte[]> _frames = Channel.CreateBounded<byte[]>(4);

        [CountsMemory]
        private long _bytes;

        public async Task PostAsync(byte[] item, CancellationToken token)
        {
            await _frames.Writer.WriteAsync(item, token);
            _bytes += item.Length;
        }

        public void Drain()
        {
            while (_frames.Reader.TryRead(out var frame))
                _bytes -= frame.Length;
        }
    }
}

namespace WriteIsCanceled.Faulty
{
    public sealed class Outbox
    {
        private readonly Channel<byte[]> _frames = Channel.CreateBounded<byte[]>(4);

        [CountsMemory]
        private long _bytes;

        public async Task PostAsync(byte[] item, CancellationToken token)
        {
            _bytes += item.Length; // MT2008
            await _frames.Writer.WriteAsync(item, token);
        }

        public void Drain()
        {
            while (_frames.Reader.TryRead(out var frame))
                _bytes -= frame.Length;
        }
    }
}

namespace HelperGetsARemovedElement.Correct
{
    public sealed class Sender
    {
        private readonly Dictionary<string, byte[]> _items = [];
        private readonly Queue<byte[]> _retries = new();

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Fail(string key, bool retry)
        {
            if (_items.Remove(key, out var value))
                Reschedule(value, retry);
        }

        public void Retry() => _bytes -= _retries.Dequeue().Length;

        private void Reschedule(byte[] value, bool retry)
        {
            if (retry)
                _retries.Enqueue(value);
            else
                _bytes -= value.Length;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var value))
                _bytes -= value.Length;
        }
    }
}

namespace HelperGetsARemovedElement.Faulty
{
    public sealed class Sender
    {
        private readonly Dictionary<string, byte[]> _items = [];
        private readonly Queue<byte[]> _retries = new();

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Fail(string key, bool retry)
        {
            if (_items.Remove(key, out var value)) // MT2008
                Reschedule(value, retry);
        }

        public void Retry() => _bytes -= _retries.Dequeue().Length;

        private void Reschedule(byte[] value, bool retry)
        {
            if (retry)
                _retries.Enqueue(value);
            else if (value.Length > 16)
                _bytes -= value.Length;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var value))
                _bytes -= value.Length;
        }
    }
}

namespace FailedSendIsSwallowed.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
        }

        public async Task SendAsync(Stream peer)
        {
            var frame = _frames.Dequeue();
            _bytes -= frame.Length;
            try
            {
                await peer.WriteAsync(frame);
            }
            catch (IOException) { }
        }

        public void Send(Stream peer)
        {
            var frame = _frames.Dequeue();
            try
            {
                peer.Write(frame);
            }
            catch (IOException) { }
            finally
            {
                _bytes -= frame.Length;
            }
        }
    }
}

namespace FailedSendIsSwallowed.Faulty
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _frames = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            _bytes += item.Length;
        }

        public async Task SendAsync(Stream peer)
        {
            var frame = _frames.Dequeue(); // MT2008
            try
            {
                await peer.WriteAsync(frame);
                _bytes -= frame.Length;
            }
            catch (IOException) { }
        }

        public void Send(Stream peer)
        {
            var frame = _frames.Dequeue(); // MT2008
            try
            {
                peer.Write(frame);
                _bytes -= frame.Length;
            }
            catch (IOException) { }
        }
    }
}

namespace MissIsFilledAfterAnAwait.Correct
{
    public sealed class Cache(Func<string, Task<byte[]>> load)
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public async Task FillAsync(string key)
        {
            lock (_items)
            {
                if (_items.ContainsKey(key))
                    return;
            }
            var value = await load(key);
            lock (_items)
            {
                if (_items.TryAdd(key, value))
                    _bytes += value.Length;
            }
        }
    }
}

namespace MissIsFilledAfterAnAwait.Faulty
{
    public sealed class Cache(Func<string, Task<byte[]>> load)
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public async Task FillAsync(string key)
        {
            lock (_items)
            {
                if (_items.ContainsKey(key))
                    return;
            }
            var value = await load(key);
            lock (_items)
            {
                _items[key] = value; // MT2008
                _bytes += value.Length;
            }
        }
    }
}

namespace SemaphoreIsHeldAcrossTheAwait.Correct
{
    public sealed class Cache(Func<string, Task<byte[]>> load)
    {
        private readonly ConcurrentDictionary<string, byte[]> _items = new();
        private readonly SemaphoreSlim _gate = new(1);

        [CountsMemory]
        private long _bytes;

        public async Task FillAsync(string key)
        {
            await _gate.WaitAsync();
            try
            {
                if (_items.ContainsKey(key))
                    return;
                var value = await load(key);
                _items[key] = value; // MT5001
                _bytes += value.Length;
            }
            finally
            {
                _gate.Release();
            }
        }
    }
}

namespace EndlessWorkerSkipsASubtraction.Faulty
{
    public sealed class Indexer(Stream disk)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Post(byte[] body)
        {
            if (_queue.Writer.TryWrite(body))
                _bytes += body.Length;
        }

        public async Task RunAsync(int limit)
        {
            while (true)
            {
                var body = await _queue.Reader.ReadAsync(); // MT2008
                if (body.Length > limit)
                    continue;
                _bytes -= body.Length;
                await disk.WriteAsync(body.AsMemory(0, limit));
            }
        }
    }
}

namespace EndlessWorkerSkipsASubtraction.Correct
{
    public sealed class Indexer(Stream disk)
    {
        private readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        [CountsMemory]
        private long _bytes;

        public void Post(byte[] body)
        {
            if (_queue.Writer.TryWrite(body))
                _bytes += body.Length;
        }

        public async Task RunAsync(int limit)
        {
            while (true)
            {
                var body = await _queue.Reader.ReadAsync();
                _bytes -= body.Length;
                await disk.WriteAsync(body.AsMemory(0, limit));
            }
        }
    }
}

namespace TraceGetsTheCounterAfterItsReset.Faulty
{
    public sealed class Image(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _rows = new();
        private long _bytes;

        public void Add(byte[] row)
        {
            _rows.Enqueue(row);
            _bytes += row.Length;
            trace.Add(row.Length);
        }

        public void DropOldest()
        {
            var row = _rows.Dequeue();
            _bytes -= row.Length;
            trace.Subtract(row.Length);
        }

        public void Clear()
        {
            _rows.Clear(); // MT2008
            _bytes = 0;
            trace.Subtract(_bytes);
        }
    }
}

namespace TraceGetsTheCounterAfterItsReset.Correct
{
    public sealed class Image(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _rows = new();
        private long _bytes;

        public void Add(byte[] row)
        {
            _rows.Enqueue(row);
            _bytes += row.Length;
            trace.Add(row.Length);
        }

        public void DropOldest()
        {
            var row = _rows.Dequeue();
            _bytes -= row.Length;
            trace.Subtract(row.Length);
        }

        public void Clear()
        {
            _rows.Clear();
            trace.Subtract(_bytes);
            _bytes = 0;
        }
    }
}

namespace ResetAfterAFailure.Faulty
{
    public sealed class Run(Stream disk)
    {
        private readonly Queue<byte[]> _keys = new();

        [CountsMemory]
        private long _bytes;

        public void Append(byte[] key)
        {
            _keys.Enqueue(key);
            _bytes += key.Length;
            try
            {
                disk.Flush();
            }
            catch
            {
                _bytes = 0; // MT2008
                throw;
            }
        }
    }
}

namespace ResetAfterAFailure.Correct
{
    public sealed class Run(Stream disk)
    {
        private readonly Queue<byte[]> _keys = new();

        [CountsMemory]
        private long _bytes;

        public void Append(byte[] key)
        {
            _keys.Enqueue(key);
            _bytes += key.Length;
            try
            {
                disk.Flush();
            }
            catch
            {
                _keys.Clear();
                _bytes = 0;
                throw;
            }
        }
    }
}

namespace OnlySomePathsClearBeforeAReset.Faulty
{
    public sealed class Pins
    {
        private readonly List<byte[]> _pinned = [];

        [CountsMemory]
        private long _bytes;

        public void Pin(byte[] tile)
        {
            _pinned.Add(tile);
            _bytes += tile.Length;
        }

        public void Clear(bool keep)
        {
            if (!keep)
                _pinned.Clear();
            _bytes = 0; // MT5001
        }
    }
}

namespace OnlySomePathsClearBeforeAReset.Correct
{
    public sealed class Pins
    {
        private readonly List<byte[]> _pinned = [];

        [CountsMemory]
        private long _bytes;

        public void Pin(byte[] tile)
        {
            _pinned.Add(tile);
            _bytes += tile.Length;
        }

        public void Clear(bool keep)
        {
            if (keep)
                return;
            _pinned.Clear();
            _bytes = 0;
        }
    }
}

namespace SubtractedBytesStayInAnotherCollection.Faulty
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _slots = new();

        [CountsMemory]
        private long _bytes;

        public List<byte[]> GivenUp { get; } = [];

        public void Admit(byte[] packet)
        {
            _slots.Enqueue(packet);
            _bytes += packet.Length;
        }

        public void GiveUp()
        {
            var packet = _slots.Dequeue();
            _bytes -= packet.Length;
            GivenUp.Add(packet); // MT5001
        }
    }
}

namespace SubtractedBytesStayInAnotherCollection.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _slots = new();

        [CountsMemory]
        private long _bytes;

        public List<int> GivenUp { get; } = [];

        public void Admit(byte[] packet)
        {
            _slots.Enqueue(packet);
            _bytes += packet.Length;
        }

        public void GiveUp()
        {
            var packet = _slots.Dequeue();
            _bytes -= packet.Length;
            GivenUp.Add(packet.Length);
        }
    }
}

namespace LoopPutsAnElementBack.Faulty
{
    public sealed class Spool
    {
        readonly Queue<byte[]> _letters = new();

        [CountsMemory]
        long _queued;

        public void Post(byte[] letter)
        {
            _letters.Enqueue(letter);
            _queued += letter.Length;
        }

        public void Flush(Func<byte[], bool> send)
        {
            while (_letters.TryPeek(out var next))
            {
                var isSent = send(next);
                _letters.Dequeue(); // MT5001
                if (!isSent)
                    _letters.Enqueue(next);
                _queued -= next.Length;
            }
        }
    }
}

namespace LoopPutsAnElementBack.Correct
{
    public sealed class Spool
    {
        readonly Queue<byte[]> _letters = new();

        [CountsMemory]
        long _queued;

        public void Post(byte[] letter)
        {
            _letters.Enqueue(letter);
            _queued += letter.Length;
        }

        public void Flush(Func<byte[], bool> send)
        {
            while (_letters.TryPeek(out var next))
            {
                var isSent = send(next);
                _letters.Dequeue();
                if (!isSent)
                    _letters.Enqueue(next);
                else
                    _queued -= next.Length;
            }
        }
    }
}
