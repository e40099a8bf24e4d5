// Live cells go to a rented scratch array and straight back. Only a checksum and offsets are kept.
namespace CompactionUsesScratch.Correct
{
    using System.Buffers;
    using System.Security.Cryptography;

    public sealed class SlottedPage
    {
        private readonly byte[] _page = new byte[16384];
        private readonly List<(int Offset, int Length)> _slots = [];
        private readonly byte[] _digest = new byte[32];
        private int _used;

        [LendsMemory]
        public ReadOnlyMemory<byte> Cell(int slot) => _page.AsMemory(_slots[slot].Offset, _slots[slot].Length);

        public void Add(ReadOnlySpan<byte> cell)
        {
            cell.CopyTo(_page.AsSpan(_used));
            _slots.Add((_used, cell.Length));
            _used += cell.Length;
        }

        public void Delete(int slot) => _slots.RemoveAt(slot);

        public void Compact()
        {
            byte[] scratch = ArrayPool<byte>.Shared.Rent(_page.Length);
            try
            {
                _page.CopyTo(scratch, 0);
                _used = 0;
                for (int i = 0; i < _slots.Count; i++)
                {
                    var (offset, length) = _slots[i];
                    Array.Copy(scratch, offset, _page, _used, length);
                    _slots[i] = (_used, length);
                    _used += length;
                }
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(scratch);
            }
            SHA256.HashData(_page, _digest);
        }
    }
}

// The transaction keeps and counts each working copy, and also returns it. The caller owes nothing.
namespace CountedWorkingCopyIsReturned.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Transaction(IPages pages)
    {
        private readonly Dictionary<int, byte[]> _dirty = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public Span<byte> Edit(int id) => _dirty.TryGetValue(id, out byte[]? page) ? page : Shadow(id);

        public void Zero(int id, int offset, int length) => Edit(id).Slice(offset, length).Clear();

        public void Abort()
        {
            _dirty.Clear();
            _bytes = 0;
        }

        private byte[] Shadow(int id)
        {
            byte[] copy = [.. pages.Get(id)];
            _dirty.Add(id, copy);
            _bytes += copy.Length;
            return copy;
        }
    }
}

// The active stream and the one being flushed are both in the computed total.
namespace DoubleStreamsAreMeasured.Correct
{
    public sealed class WriteAheadBuffer
    {
        private MemoryStream _active = new();
        private MemoryStream _flushing = new();

        [CountsMemory]
        public long Bytes => (long)_active.Capacity + _flushing.Capacity;

        [LendsMemory]
        public ReadOnlyMemory<byte> Read(int offset, int length) => _active.GetBuffer().AsMemory(offset, length);

        public void Append(ReadOnlySpan<byte> record) => _active.Write(record);

        public void Rotate()
        {
            if (_flushing.Length != 0)
                throw new InvalidOperationException("A flush is pending.");
            MemoryStream full = _active;
            _active = _flushing;
            _flushing = full;
        }

        public void Flush(Stream file)
        {
            _flushing.WriteTo(file);
            _flushing.SetLength(0);
        }
    }
}

// Each array is added when it is allocated, and subtracted only when it leaves the queue. Sealing moves it without a gap.
namespace ExchangedArrayStaysInTheTrace.Correct
{
    public sealed class Journal
    {
        private readonly MemoryTrace _trace;
        private readonly Queue<byte[]> _retired = new();
        private byte[] _current;

        public Journal(MemoryTrace trace)
        {
            _trace = trace;
            _current = Allocate();
        }

        [LendsMemory]
        public ReadOnlyMemory<byte> Read(int offset, int length) => _current.AsMemory(offset, length);

        public void Write(int offset, ReadOnlySpan<byte> record) => record.CopyTo(_current.AsSpan(offset));

        public void Seal() => _retired.Enqueue(Interlocked.Exchange(ref _current, Allocate()));

        public void FlushOne(Stream file)
        {
            if (!_retired.TryDequeue(out byte[]? segment))
                return;
            try
            {
                file.Write(segment);
            }
            finally
            {
                _trace.Subtract(segment.Length);
            }
        }

        private byte[] Allocate()
        {
            var segment = new byte[1 << 20];
            _trace.Add(segment.Length);
            return segment;
        }
    }
}

// with Replaced streams wait in a list that the constructor watches.
namespace FrozenStreamsAreWatched.Correct
{
    public sealed class Memtable
    {
        private readonly List<MemoryStream> _frozen = [];
        private MemoryStream _active = new();

        public Memtable(MemoryTrace trace)
        {
            trace.Child("frozen").Watch(this, static table => table._frozen);
            trace.Child("active").Gauge(this, static table => table._active.Capacity);
        }

        [LendsMemory]
        public ReadOnlyMemory<byte> Read(int offset, int length) => _active.GetBuffer().AsMemory(offset, length);

        public void Append(ReadOnlySpan<byte> record) => _active.Write(record);

        public void Freeze()
        {
            _frozen.Add(_active);
            _active = new MemoryStream();
        }

        public void Flush(Stream file)
        {
            foreach (MemoryStream table in _frozen)
                table.WriteTo(file);
            _frozen.Clear();
        }
    }
}

// .NET 11. Both encoded forms are counted for as long as they are kept. The JSON await waits only for a MemoryStream.
namespace JsonLinesAndBase64AreCounted.Correct
{
    using System.Buffers.Text;
    using System.Text.Json;

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class ChangeFeed(IPages pages)
    {
        private readonly Queue<byte[]> _lines = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public async Task PublishJsonAsync(int id)
        {
            using var output = new MemoryStream();
            await JsonSerializer.SerializeAsyncEnumerable(
                output,
                new[] { pages.Get(id) }.ToAsyncEnumerable(),
                topLevelValues: true
            );
            Keep(output.ToArray());
        }

        public void PublishText(int id) => Keep(Base64.EncodeToUtf8(pages.Get(id)));

        public void SendOne(Stream client)
        {
            byte[] line = _lines.Dequeue();
            _bytes -= line.Length;
            client.Write(line);
        }

        private void Keep(byte[] line)
        {
            _lines.Enqueue(line);
            _bytes += line.Length;
        }
    }
}

// The log doubles its one array. The old array is garbage at once, and the trace follows the capacity.
namespace LogGrowsItsArray.Correct
{
    public sealed class TailLog(MemoryTrace trace) : IDisposable
    {
        private byte[] _data = [];
        private int _used;

        [LendsMemory]
        public ReadOnlyMemory<byte> Read(int offset, int length) => _data.AsMemory(offset, length);

        public int Append(ReadOnlySpan<byte> record)
        {
            if (_used + record.Length > _data.Length)
                Grow(_used + record.Length);
            record.CopyTo(_data.AsSpan(_used));
            _used += record.Length;
            return _used - record.Length;
        }

        private void Grow(int needed)
        {
            byte[] old = _data;
            byte[] larger = new byte[Math.Max(needed, old.Length * 2)];
            trace.Add(larger.Length);
            Buffer.BlockCopy(old, 0, larger, 0, _used);
            _data = larger;
            trace.Subtract(old.Length);
        }

        public void Dispose()
        {
            trace.Subtract(_data.Length);
            _data = [];
            _used = 0;
        }
    }
}

// Each copy of the storage becomes the storage. Only one array is alive after any call, and the property measures it.
namespace LogTrimsItsPrefix.Correct
{
    public sealed class ReplicationBacklog
    {
        private byte[] _backlog = new byte[4096];
        private long _start;
        private int _used;

        [CountsMemory]
        public long Bytes => _backlog.Length;

        [LendsMemory]
        public ArraySegment<byte> Since(long position) =>
            new(_backlog, (int)(position - _start), _used - (int)(position - _start));

        public void Feed(ReadOnlySpan<byte> command)
        {
            if (_used + command.Length > _backlog.Length)
                Array.Resize(ref _backlog, 2 * (_used + command.Length));
            command.CopyTo(_backlog.AsSpan(_used));
            _used += command.Length;
        }

        public void Acknowledge(long position)
        {
            int drop = (int)(position - _start);
            _backlog = _backlog[drop.._used];
            _used -= drop;
            _start = position;
        }
    }
}

// An overwrite does not subtract. The old version is subtracted when it is vacuumed ().
namespace OldVersionsStayInTheCounter.Correct
{
    public sealed class VersionedRows
    {
        private readonly Dictionary<string, byte[]> _rows = [];
        private readonly Queue<(long Until, byte[] Row)> _old = new();

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        [LendsMemory]
        public byte[] Get(string key) => _rows[key];

        public void Put(string key, byte[] row, long transaction)
        {
            if (_rows.TryGetValue(key, out byte[]? previous))
                _old.Enqueue((transaction, previous));
            _rows[key] = row;
            _bytes += row.Length;
        }

        public void Vacuum(long oldestReader, Stream history)
        {
            while (_old.Count > 0 && _old.Peek().Until < oldestReader)
            {
                var (_, row) = _old.Dequeue();
                _bytes -= row.Length;
                history.Write(row);
            }
        }
    }
}

// The replaced array is counted for the whole wait.
namespace ReplacedArrayIsCountedWhileItIsSent.Correct
{
    public sealed class Shipper(MemoryTrace inFlight)
    {
        private byte[] _batch = new byte[1 << 18];
        private int _used;

        [LendsMemory]
        public ReadOnlyMemory<byte> Pending => _batch.AsMemory(0, _used);

        public void Append(ReadOnlySpan<byte> record)
        {
            record.CopyTo(_batch.AsSpan(_used));
            _used += record.Length;
        }

        public async Task ShipAsync(Stream follower, CancellationToken token)
        {
            (byte[] full, int length) = (_batch, _used);
            (_batch, _used) = (new byte[1 << 18], 0);
            inFlight.Add(full.Length);
            try
            {
                await follower.WriteAsync(full.AsMemory(0, length), token);
            }
            finally
            {
                inFlight.Subtract(full.Length);
            }
        }
    }
}

// with The replaced array goes to a short free list. Nothing reads its bytes before they are overwritten.
namespace ReplacedWindowGoesToAFreeList.Correct
{
    public sealed class ReadAhead(Stream file)
    {
        private const int WindowSize = 65536;
        private readonly Stack<byte[]> _free = new();
        private byte[] _window = new byte[WindowSize];

        [LendsMemory]
        public ReadOnlyMemory<byte> Peek(int offset, int length) => _window.AsMemory(offset, length);

        public void MoveTo(long position)
        {
            // Read into another array, so that a failed read leaves the present window intact.
            byte[] next = _free.TryPop(out byte[]? spare) ? spare : new byte[WindowSize];
            file.Position = position;
            file.ReadExactly(next);
            if (_free.Count < 2)
                _free.Push(_window);
            _window = next;
        }
    }
}

// A replaced array waits in a queue, whose own counter has it until it is written.
namespace SealedSegmentsAreCounted.Correct
{
    public sealed class SegmentedLog(int segmentSize)
    {
        private readonly Queue<Sealed> _sealed = new();
        private byte[] _head = new byte[segmentSize];
        private int _used;

        [CountsMemory]
        private long _sealedBytes;

        public long Bytes => _sealedBytes + _head.Length;

        [LendsMemory]
        public ReadOnlyMemory<byte> Tail(int offset) => _head.AsMemory(offset, _used - offset);

        public void Append(ReadOnlySpan<byte> record)
        {
            if (_used + record.Length > _head.Length)
            {
                _sealed.Enqueue(new Sealed(_head, _used));
                _sealedBytes += _head.Length;
                _head = new byte[Math.Max(segmentSize, record.Length)];
                _used = 0;
            }
            record.CopyTo(_head.AsSpan(_used));
            _used += record.Length;
        }

        public void Drain(Stream file)
        {
            while (_sealed.TryPeek(out Sealed segment))
            {
                file.Write(segment.Buffer, 0, segment.Used);
                _sealedBytes -= _sealed.Dequeue().Buffer.Length;
            }
        }

        private readonly record struct Sealed(byte[] Buffer, int Used);
    }
}

// Each snapshot of the one array is reserved before it is made, and the reservation lasts until it is dropped.
namespace SnapshotsCarryAReservation.Correct
{
    public sealed class AllocationBitmap(MemoryTrace trace, int size)
    {
        private readonly byte[] _bits = new byte[size];
        private readonly Queue<(byte[] Image, MemoryReservation Room)> _checkpoints = new();

        [LendsMemory]
        public ReadOnlyMemory<byte> Bits => _bits;

        public void Set(int page) => _bits[page >> 3] |= (byte)(1 << (page & 7));

        public bool TryCheckpoint()
        {
            if (!trace.TryReserve(_bits.Length, out var room))
                return false;
            _checkpoints.Enqueue(((byte[])_bits.Clone(), room));
            return true;
        }

        public void WriteOldest(Stream file)
        {
            var (image, room) = _checkpoints.Dequeue();
            using (room)
                file.Write(image);
        }
    }
}

// .NET 11. The stream over a copy is reserved while a peer is awaited. The other awaits read only memory, and end at once.
namespace StreamsOf11AreReservedOrNeverWait.Correct
{
    using System.Buffers;
    using System.IO.Compression;
    using System.Text.Json;

    public sealed record Mutation(long Sequence, int Table);

    public sealed class Segments(EntryCache log, MemoryTrace trace)
    {
        public async Task SendAsync(long index, Stream peer, CancellationToken token)
        {
            using CachedEntries one = log.CopyRange(index, index + 1);
            trace.Report(one);
            using var room = await trace.ReserveAsync(one[0].Data.Length, token);
            var copy = new byte[one[0].Data.Length];
            using (var sink = new WritableMemoryStream(copy))
                sink.Write(one[0].Data.Span);
            using var source = new ReadOnlyMemoryStream(copy);
            await source.CopyToAsync(peer, token);
        }

        public async Task<long> LastSequenceAsync(long index)
        {
            if (!log.TryGetEntry(index, out LogEntry entry))
                return -1;
            using var packed = new ReadOnlySequenceStream(new ReadOnlySequence<byte>(entry.Data));
            using var json = new ZstandardStream(packed, CompressionMode.Decompress);
            return (await JsonSerializer.DeserializeAsync<Mutation>(json))!.Sequence;
        }
    }
}

// The overwritten page is written to the rollback journal at once. The undo stack keeps only numbers.
namespace UndoGoesToAFile.Correct
{
    public sealed class JournaledPages(FileStream journal)
    {
        private readonly Dictionary<int, byte[]> _pages = [];
        private readonly Stack<(int Id, long Offset, int Length)> _undo = new();

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        [LendsMemory]
        public byte[] Get(int id) => _pages[id];

        public void Put(int id, byte[] page)
        {
            if (_pages.Remove(id, out byte[]? old))
            {
                _bytes -= old.Length;
                _undo.Push((id, journal.Position, old.Length));
                journal.Write(old);
            }
            _pages.Add(id, page);
            _bytes += page.Length;
        }

        public void Rollback()
        {
            while (_undo.TryPop(out var step))
            {
                var before = new byte[step.Length];
                RandomAccess.Read(journal.SafeFileHandle, before, step.Offset);
                if (_pages.Remove(step.Id, out byte[]? now))
                    _bytes -= now.Length;
                _pages.Add(step.Id, before);
                _bytes += before.Length;
            }
        }
    }
}

// The overwritten values are kept only in a local of a synchronous call, to make a batch atomic.
namespace UndoLastsOneCall.Correct
{
    public sealed class AtomicTable
    {
        private readonly Dictionary<string, byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        [LendsMemory]
        public byte[] Get(string key) => _rows[key];

        public bool TryApply(IReadOnlyList<KeyValuePair<string, byte[]>> batch, long quota)
        {
            var undo = new Stack<(string Key, byte[]? Before)>();
            foreach (var (key, value) in batch)
                undo.Push((key, Swap(key, value)));
            if (_bytes <= quota)
                return true;
            while (undo.TryPop(out var step))
                Swap(step.Key, step.Before);
            return false;
        }

        private byte[]? Swap(string key, byte[]? value)
        {
            if (_rows.Remove(key, out byte[]? old))
                _bytes -= old.Length;
            if (value is not null)
            {
                _rows.Add(key, value);
                _bytes += value.Length;
            }
            return old;
        }
    }
}

// An overwritten page moves from one counter to the other, and back in a rollback.
namespace UndoStackHasItsOwnCounter.Correct
{
    public sealed class Pager
    {
        private readonly Dictionary<int, byte[]> _pages = [];
        private readonly Stack<(int Id, byte[] Before)> _undo = new();

        [CountsMemory]
        private long _pageBytes;

        [CountsMemory]
        private long _undoBytes;

        public long Bytes => _pageBytes + _undoBytes;

        [LendsMemory]
        public byte[] Get(int id) => _pages[id];

        public void Put(int id, byte[] page)
        {
            if (_pages.Remove(id, out byte[]? before))
            {
                _pageBytes -= before.Length;
                _undo.Push((id, before));
                _undoBytes += before.Length;
            }
            _pages.Add(id, page);
            _pageBytes += page.Length;
        }

        public void Commit()
        {
            _undo.Clear();
            _undoBytes = 0;
        }

        public void Rollback()
        {
            while (_undo.TryPop(out var step))
            {
                _undoBytes -= step.Before.Length;
                if (_pages.Remove(step.Id, out byte[]? now))
                    _pageBytes -= now.Length;
                _pages.Add(step.Id, step.Before);
                _pageBytes += step.Before.Length;
            }
        }
    }
}

// The index and the stream are only other names for the one array, which is never replaced. No byte exists twice.
namespace ViewsOfThePresentArray.Correct
{
    public sealed class Arena
    {
        private readonly byte[] _arena;
        private readonly MemoryStream _writer;
        private readonly Dictionary<string, ReadOnlyMemory<byte>> _index = [];

        public Arena(int size)
        {
            _arena = new byte[size];
            _writer = new MemoryStream(_arena);
        }

        [CountsMemory]
        public long Bytes => _arena.Length;

        [LendsMemory]
        public ReadOnlyMemory<byte> At(int offset, int length) => _arena.AsMemory(offset, length);

        [LendsMemory]
        public ReadOnlyMemory<byte> Get(string key) => _index[key];

        public void Put(string key, ReadOnlySpan<byte> value)
        {
            int start = (int)_writer.Position;
            _writer.Write(value);
            _index[key] = _arena.AsMemory(start, value.Length);
        }

        public void Reset()
        {
            _index.Clear();
            _writer.Position = 0;
        }
    }
}

// The holder is watched, so it has no finding, and the member that returns its copy has none either.
namespace WatchedCopyIsReturned.Correct
{
    using System.Collections.Concurrent;

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class RepeatableRead
    {
        private readonly ConcurrentDictionary<int, byte[]> _seen = new();
        private readonly IPages _pages;

        public RepeatableRead(IPages pages, MemoryTrace trace)
        {
            _pages = pages;
            trace.Watch(this, static read => read._seen);
        }

        public byte[] Read(int id)
        {
            if (_seen.TryGetValue(id, out byte[]? page))
                return page;
            return _seen[id] = _pages.Get(id).ToArray();
        }

        public void End() => _seen.Clear();
    }
}

// .NET 11. Compressed copies wait in a counted queue. The long-lived encoder finishes each frame and is reset, so it keeps no page.
namespace ZstandardBlocksAreCounted.Correct
{
    using System.IO.Compression;

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class ColdTier(IPages pages)
    {
        private readonly ZstandardEncoder _encoder = new();
        private readonly Queue<byte[]> _blocks = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Demote(int id)
        {
            byte[] page = pages.Get(id);
            var scratch = new byte[ZstandardEncoder.GetMaxCompressedLength(page.Length)];
            _encoder.Compress(page, scratch, out _, out int written, isFinalBlock: true);
            _encoder.Reset();
            byte[] block = scratch[..written];
            _blocks.Enqueue(block);
            _bytes += block.Length;
        }

        public void WriteOne(Stream file)
        {
            byte[] block = _blocks.Dequeue();
            _bytes -= block.Length;
            using var zstd = new ZstandardStream(new ReadOnlyMemoryStream(block), CompressionMode.Decompress);
            zstd.CopyTo(file);
        }
    }
}
