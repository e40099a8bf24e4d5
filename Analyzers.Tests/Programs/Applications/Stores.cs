namespace CompressedStaleSize.Correct
{
    public sealed class FlushBlock
    {
        private byte[] _data;

        public FlushBlock(byte[] data) => _data = data;

        public ReadOnlySpan<byte> Data => _data;

        [MemoryBytes]
        public long Size => _data.Length;

        [ChangesMemory]
        public void Compress()
        {
            var end = _data.Length;
            while (end > 0 && _data[end - 1] == 0)
                end--;
            _data = _data[..end];
        }
    }

    public interface IBlockBuilder
    {
        [TracksMemory]
        FlushBlock Finish();
        bool Worthwhile { get; }
    }

    public sealed class WriteBuffers
    {
        private long _n;

        public void Plus([ReportsMemory] long n) => _n += n;

        public long N => _n;
    }

    public sealed class TableWriter
    {
        private readonly Stream _file;
        private readonly WriteBuffers _buffers;
        private readonly List<(long Offset, long Length)> _index = new();
        private long _offset;

        public TableWriter(Stream file, WriteBuffers buffers)
        {
            _file = file;
            _buffers = buffers;
        }

        public void WriteBlock(IBlockBuilder builder, bool compress)
        {
            var block = builder.Finish();
            if (compress && builder.Worthwhile)
                block.Compress();
            var size = block.Size;
            _buffers.Plus(size);
            _file.Write(block.Data);
            _index.Add((_offset, size));
            _offset += size;
        }
    }
}

namespace CompressedStaleSizeSizeBeforeCompress.Faulty
{
    public sealed class FlushBlock
    {
        private byte[] _data;

        public FlushBlock(byte[] data) => _data = data;

        public ReadOnlySpan<byte> Data => _data;

        [MemoryBytes]
        public long Size => _data.Length;

        [ChangesMemory]
        public void Compress()
        {
            var end = _data.Length;
            while (end > 0 && _data[end - 1] == 0)
                end--;
            _data = _data[..end];
        }
    }

    public interface IBlockBuilder
    {
        [TracksMemory]
        FlushBlock Finish();
        bool Worthwhile { get; }
    }

    public sealed class WriteBuffers
    {
        private long _n;

        public void Plus([ReportsMemory] long n) => _n += n;

        public long N => _n;
    }

    public sealed class TableWriter
    {
        private readonly Stream _file;
        private readonly WriteBuffers _buffers;
        private readonly List<(long Offset, long Length)> _index = new();
        private long _offset;

        public TableWriter(Stream file, WriteBuffers buffers)
        {
            _file = file;
            _buffers = buffers;
        }

        public void WriteBlock(IBlockBuilder builder, bool compress)
        {
            var block = builder.Finish();
            var size = block.Size;
            if (compress && builder.Worthwhile)
                block.Compress();
            _buffers.Plus(size); // MT1005
            _file.Write(block.Data);
            _index.Add((_offset, size));
            _offset += size;
        }
    }
}

namespace PrefetchOwnedTask.Correct
{
    public sealed class Extent
    {
        public long Start { get; init; }
        public byte[] Bytes { get; init; } = [];

        [MemoryBytes]
        public long Size => Bytes.Length;
    }

    public interface IExtentFile
    {
        [TracksMemory]
        Task<Extent> ReadAsync(long start);
    }

    public interface IExtentTrace
    {
        void Count([ReportsMemory] Extent extent);
    }

    public sealed class SequentialReader : IAsyncDisposable
    {
        private readonly IExtentFile _file;
        private readonly IExtentTrace _trace;

        [OwnsMemory]
        private Task<Extent>? _ahead;
        private long _position;

        public SequentialReader(IExtentFile file, IExtentTrace trace)
        {
            _file = file;
            _trace = trace;
        }

        public async Task<byte[]> NextAsync()
        {
            var current = _ahead ?? _file.ReadAsync(_position);
            _ahead = null;
            var extent = await current;
            _trace.Count(extent);
            _position = extent.Start + extent.Size;
            _ahead = _file.ReadAsync(_position);
            return extent.Bytes;
        }

        public async ValueTask DisposeAsync()
        {
            if (_ahead == null)
                return;
            _trace.Count(await _ahead);
            _ahead = null;
        }
    }
}

namespace PrefetchOwnedTaskSeekDropsAhead.Faulty
{
    public sealed class Extent
    {
        public long Start { get; init; }
        public byte[] Bytes { get; init; } = [];

        [MemoryBytes]
        public long Size => Bytes.Length;
    }

    public interface IExtentFile
    {
        [TracksMemory]
        Task<Extent> ReadAsync(long start);
    }

    public interface IExtentTrace
    {
        void Count([ReportsMemory] Extent extent);
    }

    public sealed class SequentialReader : IAsyncDisposable
    {
        private readonly IExtentFile _file;
        private readonly IExtentTrace _trace;

        [OwnsMemory]
        private Task<Extent>? _ahead;
        private long _position;

        public SequentialReader(IExtentFile file, IExtentTrace trace)
        {
            _file = file;
            _trace = trace;
        }

        public async Task<byte[]> NextAsync()
        {
            var current = _ahead ?? _file.ReadAsync(_position);
            _ahead = null;
            var extent = await current;
            _trace.Count(extent);
            _position = extent.Start + extent.Size;
            _ahead = _file.ReadAsync(_position);
            return extent.Bytes;
        }

        public void Seek(long position)
        {
            _position = position;
            _ahead = null; // MT1001
        }

        public async ValueTask DisposeAsync()
        {
            if (_ahead == null)
                return;
            _trace.Count(await _ahead);
            _ahead = null;
        }
    }
}

namespace LogReaderSegmentsRoll.Correct
{
    public sealed class MappedSegment : IDisposable
    {
        public long Base { get; init; }
        public long Next { get; init; }
        public byte[] View { get; init; } = [];

        [MemoryBytes]
        public long Mapped => View.Length;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface ISegmentDirectory
    {
        [TracksMemory]
        MappedSegment Map(long offset);
        long End { get; }
    }

    public interface IMapTrace
    {
        void Mapped([ReportsMemory] MappedSegment segment);
    }

    public sealed class LogCursor : IDisposable
    {
        private readonly ISegmentDirectory _directory;
        private readonly IMapTrace _trace;

        [OwnsMemory(MemoryPortion.None)]
        private MappedSegment? _segment;
        private long _offset;

        public LogCursor(ISegmentDirectory directory, IMapTrace trace, long offset)
        {
            _directory = directory;
            _trace = trace;
            _offset = offset;
        }

        public bool TryRead(out byte value)
        {
            value = 0;
            if (_offset >= _directory.End)
                return false;
            if (_segment is null || _offset < _segment.Base || _offset >= _segment.Next)
                Open(_offset);
            value = _segment!.View[(int)(_offset - _segment.Base)];
            _offset++;
            return true;
        }

        public void Seek(long offset) => _offset = offset;

        private void Open(long offset)
        {
            Close();
            var segment = _directory.Map(offset);
            _trace.Mapped(segment);
            _segment = segment;
        }

        private void Close()
        {
            _segment?.Dispose();
            _segment = null;
        }

        public void Dispose() => Close();
    }
}

namespace LogReaderSegmentsRollOpenWithoutClose.Faulty
{
    public sealed class MappedSegment : IDisposable
    {
        public long Base { get; init; }
        public long Next { get; init; }
        public byte[] View { get; init; } = [];

        [MemoryBytes]
        public long Mapped => View.Length;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface ISegmentDirectory
    {
        [TracksMemory]
        MappedSegment Map(long offset);
        long End { get; }
    }

    public interface IMapTrace
    {
        void Mapped([ReportsMemory] MappedSegment segment);
    }

    public sealed class LogCursor : IDisposable
    {
        private readonly ISegmentDirectory _directory;
        private readonly IMapTrace _trace;

        [OwnsMemory(MemoryPortion.None)]
        private MappedSegment? _segment;
        private long _offset;

        public LogCursor(ISegmentDirectory directory, IMapTrace trace, long offset)
        {
            _directory = directory;
            _trace = trace;
            _offset = offset;
        }

        public bool TryRead(out byte value)
        {
            value = 0;
            if (_offset >= _directory.End)
                return false;
            if (_segment is null || _offset < _segment.Base || _offset >= _segment.Next)
                Open(_offset);
            value = _segment!.View[(int)(_offset - _segment.Base)];
            _offset++;
            return true;
        }

        public void Seek(long offset) => _offset = offset;

        private void Open(long offset)
        {
            var segment = _directory.Map(offset);
            _trace.Mapped(segment);
            _segment = segment; // MT2001
        }

        private void Close()
        {
            _segment?.Dispose();
            _segment = null;
        }

        public void Dispose() => Close();
    }
}

namespace CoalescingWriter.Correct
{
    public sealed class EncodedEntry
    {
        public long Lsn { get; init; }
        public byte[] Frame { get; init; } = [];

        [MemoryBytes]
        public int FrameSize => Frame.Length;
    }

    public interface IEntryEncoder
    {
        [TracksMemory]
        EncodedEntry Encode(object command);
    }

    public interface IWriteTrace
    {
        void Add([ReportsMemory] long bytes);
    }

    public sealed class CoalescingWriter
    {
        private const int Target = 64 * 1024;
        private readonly IEntryEncoder _encoder;
        private readonly IWriteTrace _trace;
        private readonly Stream _output;

        public CoalescingWriter(IEntryEncoder encoder, IWriteTrace trace, Stream output) =>
            (_encoder, _trace, _output) = (encoder, trace, output);

        public long WriteAll(IEnumerable<object> commands)
        {
            long written = 0,
                unreported = 0;
            var buffered = 0;
            foreach (var command in commands)
            {
                var entry = _encoder.Encode(command);
                unreported += entry.FrameSize;
                buffered += entry.Frame.Length;
                _output.Write(entry.Frame);
                if (buffered >= Target)
                {
                    _output.Flush();
                    _trace.Add(unreported);
                    written += unreported;
                    unreported = 0;
                    buffered = 0;
                }
            }
            _trace.Add(unreported);
            _output.Flush();
            return written + unreported;
        }
    }
}

namespace CoalescingWriterRestForgotten.Faulty
{
    public sealed class EncodedEntry
    {
        public long Lsn { get; init; }
        public byte[] Frame { get; init; } = [];

        [MemoryBytes]
        public int FrameSize => Frame.Length;
    }

    public interface IEntryEncoder
    {
        [TracksMemory]
        EncodedEntry Encode(object command);
    }

    public interface IWriteTrace
    {
        void Add([ReportsMemory] long bytes);
    }

    public sealed class CoalescingWriter
    {
        private const int Target = 64 * 1024;
        private readonly IEntryEncoder _encoder;
        private readonly IWriteTrace _trace;
        private readonly Stream _output;

        public CoalescingWriter(IEntryEncoder encoder, IWriteTrace trace, Stream output) =>
            (_encoder, _trace, _output) = (encoder, trace, output);

        public long WriteAll(IEnumerable<object> commands)
        {
            long written = 0,
                unreported = 0;
            var buffered = 0;
            foreach (var command in commands)
            {
                var entry = _encoder.Encode(command); // MT1002
                unreported += entry.FrameSize;
                buffered += entry.Frame.Length;
                _output.Write(entry.Frame);
                if (buffered >= Target)
                {
                    _output.Flush();
                    _trace.Add(unreported);
                    written += unreported;
                    unreported = 0;
                    buffered = 0;
                }
            }
            _output.Flush();
            return written + unreported;
        }
    }
}

namespace SharedFlushHelper.Correct
{
    public sealed class Segment : IDisposable
    {
        public int Id { get; init; }
        public byte[] Bytes { get; init; } = [];

        [MemoryBytes]
        public long Size => Bytes.Length;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface ISegmentPool
    {
        [TracksMemory(MemoryPortion.None)]
        Segment Rent(int id);
    }

    public interface ISegmentFile
    {
        void Write(int id, byte[] bytes);
        void Sync();
    }

    public sealed class SegmentWriter(ISegmentPool pool, ISegmentFile file, Action<string> log) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private Segment? _open;
        private readonly Lock _gate = new();
        private int _next,
            _failures;

        public void Roll()
        {
            lock (_gate)
            {
                Close();
                _open = pool.Rent(_next++);
            }
        }

        public void Sync()
        {
            lock (_gate)
            {
                Close();
                file.Sync();
            }
        }

        private void Close()
        {
            if (_open is not { } segment)
                return;
            _open = null;
            try
            {
                file.Write(segment.Id, segment.Bytes);
            }
            catch (IOException e)
            {
                _failures++;
                log($"segment {segment.Id}: {e.Message}");
            }
            finally
            {
                segment.Dispose();
            }
        }

        public void Dispose()
        {
            lock (_gate)
                Close();
        }
    }
}

namespace SharedFlushHelper_FailedWriteReleasedTwice.Faulty
{
    public sealed class Segment : IDisposable
    {
        public int Id { get; init; }
        public byte[] Bytes { get; init; } = [];

        [MemoryBytes]
        public long Size => Bytes.Length;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface ISegmentPool
    {
        [TracksMemory(MemoryPortion.None)]
        Segment Rent(int id);
    }

    public interface ISegmentFile
    {
        void Write(int id, byte[] bytes);
        void Sync();
    }

    public sealed class SegmentWriter(ISegmentPool pool, ISegmentFile file, Action<string> log) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private Segment? _open;
        private readonly Lock _gate = new();
        private int _next,
            _failures;

        public void Roll()
        {
            lock (_gate)
            {
                Close();
                _open = pool.Rent(_next++);
            }
        }

        public void Sync()
        {
            lock (_gate)
            {
                Close();
                file.Sync();
            }
        }

        private void Close()
        {
            if (_open is not { } segment)
                return;
            _open = null;
            try
            {
                file.Write(segment.Id, segment.Bytes);
            }
            catch (IOException e)
            {
                _failures++;
                log($"segment {segment.Id}: {e.Message}");
                segment.Dispose();
            }
            finally
            {
                segment.Dispose(); // MT2003
            }
        }

        public void Dispose()
        {
            lock (_gate)
                Close();
        }
    }
}

namespace AsyncLeaseAwaitUsing.Correct
{
    public sealed class RemoteBuffer : IAsyncDisposable
    {
        public Memory<byte> Memory { get; init; }

        [MemoryBytes]
        public long Rented => Memory.Length;

        [ReleasesMemory]
        public ValueTask DisposeAsync() => default;
    }

    public interface IBufferBroker
    {
        [TracksMemory]
        ValueTask<RemoteBuffer> RentAsync(int size, CancellationToken token);
    }

    public interface IBrokerTrace
    {
        void Rented([ReportsMemory] RemoteBuffer buffer);
    }

    public sealed class Uploader(
        IBufferBroker broker,
        IBrokerTrace trace,
        Func<ReadOnlyMemory<byte>, CancellationToken, Task> put
    )
    {
        public async Task<long> UploadAsync(Stream source, CancellationToken token)
        {
            await using var buffer = await broker.RentAsync(1 << 16, token);
            trace.Rented(buffer);
            long total = 0;
            for (; ; )
            {
                var read = await source.ReadAsync(buffer.Memory, token);
                if (read == 0)
                    return total;
                try
                {
                    await put(buffer.Memory[..read], token);
                }
                catch (TimeoutException) when (total == 0)
                {
                    return -1;
                }
                total += read;
            }
        }
    }
}

namespace AsyncLeaseAwaitUsingTimeoutKeepsBuffer.Faulty
{
    public sealed class RemoteBuffer : IAsyncDisposable
    {
        public Memory<byte> Memory { get; init; }

        [MemoryBytes]
        public long Rented => Memory.Length;

        [ReleasesMemory]
        public ValueTask DisposeAsync() => default;
    }

    public interface IBufferBroker
    {
        [TracksMemory]
        ValueTask<RemoteBuffer> RentAsync(int size, CancellationToken token);
    }

    public interface IBrokerTrace
    {
        void Rented([ReportsMemory] RemoteBuffer buffer);
    }

    public sealed class Uploader(
        IBufferBroker broker,
        IBrokerTrace trace,
        Func<ReadOnlyMemory<byte>, CancellationToken, Task> put
    )
    {
        public async Task<long> UploadAsync(Stream source, CancellationToken token)
        {
            var buffer = await broker.RentAsync(1 << 16, token); // MT2001
            trace.Rented(buffer);
            long total = 0;
            for (; ; )
            {
                var read = await source.ReadAsync(buffer.Memory, token);
                if (read == 0)
                {
                    await buffer.DisposeAsync();
                    return total;
                }
                try
                {
                    await put(buffer.Memory[..read], token);
                }
                catch (TimeoutException) when (total == 0)
                {
                    return -1;
                }
                total += read;
            }
        }
    }
}

namespace PendingAppendBuffer.Late
{
    public sealed class PendingWrites
    {
        public int Count { get; init; }
        public long LastIndex { get; init; }

        [MemoryBytes]
        public long Weight { get; init; }
    }

    public interface IPendingSource
    {
        [TracksMemory]
        PendingWrites Collect();
    }

    public interface IPendingMemory
    {
        void Add([ReportsMemory] long bytes);
        bool Low { get; }
    }

    public sealed class AppendBuffer : IDisposable
    {
        [OwnsMemory]
        private readonly List<PendingWrites> _pending = new();
        private readonly IPendingSource _source;
        private readonly IPendingMemory _memory;
        private readonly Timer _timer;
        private readonly object _gate = new();

        public AppendBuffer(IPendingSource source, IPendingMemory memory)
        {
            (_source, _memory) = (source, memory);
            _timer = new Timer(
                _ =>
                {
                    lock (_gate)
                        Settle();
                },
                null,
                100,
                100
            );
        }

        public void Collect()
        {
            lock (_gate)
            {
                _pending.Add(_source.Collect()); // MT1006
                if (_memory.Low || _pending.Count > 16)
                    Settle();
            }
        }

        private void Settle()
        {
            foreach (var writes in _pending)
                _memory.Add(writes.Weight);
            _pending.Clear();
        }

        public void Dispose()
        {
            _timer.Dispose();
            lock (_gate)
                Settle();
        }
    }
}

namespace PendingAppendBuffer_CountAdded.Faulty
{
    public sealed class PendingWrites
    {
        public int Count { get; init; }
        public long LastIndex { get; init; }

        [MemoryBytes]
        public long Weight { get; init; }
    }

    public interface IPendingSource
    {
        [TracksMemory]
        PendingWrites Collect();
    }

    public interface IPendingMemory
    {
        void Add([ReportsMemory] long bytes);
        bool Low { get; }
    }

    public sealed class AppendBuffer : IDisposable
    {
        [OwnsMemory]
        private readonly List<PendingWrites> _pending = new();
        private readonly IPendingSource _source;
        private readonly IPendingMemory _memory;
        private readonly Timer _timer;
        private readonly object _gate = new();

        public AppendBuffer(IPendingSource source, IPendingMemory memory)
        {
            (_source, _memory) = (source, memory);
            _timer = new Timer(
                _ =>
                {
                    lock (_gate)
                        Settle();
                },
                null,
                100,
                100
            );
        }

        public void Collect()
        {
            lock (_gate)
            {
                _pending.Add(_source.Collect()); // MT1006
                if (_memory.Low || _pending.Count > 16)
                    Settle();
            }
        }

        private void Settle()
        {
            foreach (var writes in _pending)
                _memory.Add(writes.Count); // MT1005
            _pending.Clear();
        }

        public void Dispose()
        {
            _timer.Dispose();
            lock (_gate)
                Settle();
        }
    }
}

namespace SortSpill.Correct
{
    public sealed record Row(long Key, string Text);

    public sealed class RowBlock
    {
        public List<Row> Rows { get; init; } = new();

        [MemoryBytes(MemoryPortion.NonDangling)]
        public long HeaderBytes => Rows.Count * 24L;

        [MemoryBytes(MemoryPortion.Dangling)]
        public long TextBytes => Rows.Sum(r => r.Text.Length * 2L);
    }

    public interface IOperator
    {
        [TracksMemory]
        RowBlock? Next();
    }

    public interface IWorkMemory
    {
        long Left { get; }
        void Grant([ReportsMemory] long bytes);
        void Revoke([ReleasesMemory] long bytes);
    }

    public sealed class SortOperator(IOperator input, IWorkMemory memory, Func<IEnumerable<Row>, string> spill)
    {
        private readonly List<string> _runs = new();
        public IReadOnlyList<string> Runs => _runs;

        public void Open()
        {
            var pending = new List<Row>();
            long granted = 0;
            while (input.Next() is { } block) // MT2002
            {
                var size = block.HeaderBytes + block.TextBytes;
                memory.Grant(size);
                granted += size;
                pending.AddRange(block.Rows);
                if (memory.Left > 0)
                    continue;
                _runs.Add(spill(pending.OrderBy(r => r.Key)));
                pending.Clear();
                memory.Revoke(granted);
                granted = 0;
            }
            if (pending.Count > 0)
                _runs.Add(spill(pending.OrderBy(r => r.Key)));
            memory.Revoke(granted);
        }
    }
}

namespace SortSpill_HeadersForgotten.Faulty
{
    public sealed record Row(long Key, string Text);

    public sealed class RowBlock
    {
        public List<Row> Rows { get; init; } = new();

        [MemoryBytes(MemoryPortion.NonDangling)]
        public long HeaderBytes => Rows.Count * 24L;

        [MemoryBytes(MemoryPortion.Dangling)]
        public long TextBytes => Rows.Sum(r => r.Text.Length * 2L);
    }

    public interface IOperator
    {
        [TracksMemory]
        RowBlock? Next();
    }

    public interface IWorkMemory
    {
        long Left { get; }
        void Grant([ReportsMemory] long bytes);
        void Revoke([ReleasesMemory] long bytes);
    }

    public sealed class SortOperator(IOperator input, IWorkMemory memory, Func<IEnumerable<Row>, string> spill)
    {
        private readonly List<string> _runs = new();
        public IReadOnlyList<string> Runs => _runs;

        public void Open()
        {
            var pending = new List<Row>();
            long granted = 0;
            while (input.Next() is { } block) // MT1003
            {
                var size = block.TextBytes;
                memory.Grant(size);
                granted += size;
                pending.AddRange(block.Rows);
                if (memory.Left > 0)
                    continue;
                _runs.Add(spill(pending.OrderBy(r => r.Key)));
                pending.Clear();
                memory.Revoke(granted);
                granted = 0;
            }
            if (pending.Count > 0)
                _runs.Add(spill(pending.OrderBy(r => r.Key)));
            memory.Revoke(granted);
        }
    }
}
