namespace UnboundedAndNeverCompleted.Correct
{
    public class Outbox(Cache cache)
    {
        readonly Channel<Lease> _queue = Channel.CreateUnbounded<Lease>();

        public void Post()
        {
            var lease = cache.RentReported();
            _queue.Writer.TryWrite(lease); // MT5001
        }

        public async Task RunAsync()
        {
            await foreach (var lease in _queue.Reader.ReadAllAsync())
                lease.Dispose();
        }
    }
}

namespace UnboundedAndCompleted.Faulty
{
    public class Outbox(Cache cache)
    {
        readonly Channel<Lease> _queue = Channel.CreateUnbounded<Lease>();

        public void Post()
        {
            var lease = cache.RentReported(); // MT2001
            _queue.Writer.TryWrite(lease);
        }

        public async Task RunAsync()
        {
            await foreach (var lease in _queue.Reader.ReadAllAsync())
                lease.Dispose();
        }

        public void Stop() => _queue.Writer.Complete();
    }
}

namespace DropCallbackCapturesTheTrace.Correct
{
    public class Logger(MemoryTrace trace)
    {
        readonly Channel<string> _lines = Channel.CreateBounded<string>(
            new(4) { FullMode = BoundedChannelFullMode.DropWrite },
            line => trace.Subtract(line.Length)
        );

        public void Log(string line)
        {
            trace.Add(line.Length);
            if (!_lines.Writer.TryWrite(line))
                trace.Subtract(line.Length);
        }

        public void Skip()
        {
            if (_lines.Reader.TryRead(out var line))
                trace.Subtract(line.Length);
        }
    }
}

namespace DropCallbackRunsBeforeTheAddition.Correct
{
    public class Logger(MemoryTrace trace)
    {
        readonly Channel<string> _lines = Channel.CreateBounded<string>(
            new(4) { FullMode = BoundedChannelFullMode.DropWrite },
            line => trace.Subtract(line.Length)
        );

        public void Log(string line)
        {
            if (_lines.Writer.TryWrite(line))
                trace.Add(line.Length);
        }

        public void Skip()
        {
            if (_lines.Reader.TryRead(out var line))
                trace.Subtract(line.Length);
        }
    }
}

namespace ReaderReturnsTheBuffers.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Spool(Stream file) : IDisposable
    {
        readonly Channel<byte[]> _queue = Channel.CreateUnbounded<byte[]>();

        public void Post()
        {
            var buffer = ArrayPool<byte>.Shared.Rent(8);
            if (!_queue.Writer.TryWrite(buffer))
                ArrayPool<byte>.Shared.Return(buffer);
        }

        public async Task RunAsync()
        {
            await foreach (var buffer in _queue.Reader.ReadAllAsync())
                ArrayPool<byte>.Shared.Return(buffer);
        }

        public void Dispose() => file.Dispose(); // MT5001
    }
}
