namespace SendLoopWithRetries.Correct
{
    public interface ITransport
    {
        ValueTask SendAsync(ReadOnlyMemory<byte> frame, CancellationToken token);
    }

    public sealed class Follower(EntryCache log, ITransport transport, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<CachedEntries> _window = new();
        private long _next = 1;

        public async Task PumpAsync(CancellationToken token)
        {
            while (_window.Count < 8 && _next <= log.LastIndex)
            {
                CachedEntries message = log.CopyRange(_next, log.LastIndex + 1, 65536);
                trace.Report(message);
                _window.Enqueue(message);
                _next = message.EndIndex;
                await SendAsync(message, token);
            }
        }

        private async Task SendAsync(CachedEntries message, CancellationToken token)
        {
            byte[] frame = Encode(message);
            trace.Add(frame.Length);
            try
            {
                for (int attempt = 1; ; attempt++)
                {
                    try
                    {
                        await transport.SendAsync(frame, token);
                        return;
                    }
                    catch (IOException) when (attempt < 3)
                    {
                        await Task.Delay(attempt, token);
                    }
                }
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }

        private static byte[] Encode(CachedEntries message)
        {
            byte[] frame = new byte[message.Sum(entry => entry.Data.Length)];
            Span<byte> rest = frame;
            foreach (LogEntry entry in message.Span)
            {
                entry.Data.Span.CopyTo(rest);
                rest = rest[entry.Data.Length..];
            }
            return frame;
        }

        public void Dispose()
        {
            while (_window.TryDequeue(out CachedEntries? message))
                message.Dispose();
        }
    }
}

namespace SendLoopWithRetries.Faulty
{
    public interface ITransport
    {
        ValueTask SendAsync(ReadOnlyMemory<byte> frame, CancellationToken token);
    }

    public sealed class Follower(EntryCache log, ITransport transport, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<CachedEntries> _window = new();
        private long _next = 1;

        public async Task PumpAsync(CancellationToken token)
        {
            while (_window.Count < 8 && _next <= log.LastIndex)
            {
                CachedEntries message = log.CopyRange(_next, log.LastIndex + 1, 65536);
                trace.Report(message);
                _window.Enqueue(message);
                _next = message.EndIndex;
                await SendAsync(message, token);
            }
        }

        private async Task SendAsync(CachedEntries message, CancellationToken token)
        {
            byte[] frame = Encode(message);
            trace.Add(frame.Length); // MT2001
            try
            {
                for (int attempt = 1; ; attempt++)
                {
                    try
                    {
                        await transport.SendAsync(frame, token);
                        return;
                    }
                    catch (IOException) when (attempt < 3)
                    {
                        await Task.Delay(attempt, token);
                    }
                }
            }
            catch (TimeoutException)
            {
                trace.Subtract(frame.Length);
            }
        }

        private static byte[] Encode(CachedEntries message)
        {
            byte[] frame = new byte[message.Sum(entry => entry.Data.Length)];
            Span<byte> rest = frame;
            foreach (LogEntry entry in message.Span)
            {
                entry.Data.Span.CopyTo(rest);
                rest = rest[entry.Data.Length..];
            }
            return frame;
        }

        public void Dispose()
        {
            while (_window.TryDequeue(out CachedEntries? message))
                message.Dispose();
        }
    }
}

namespace SendLoopWithoutReport.Faulty
{
    public interface ITransport
    {
        ValueTask SendAsync(ReadOnlyMemory<byte> frame, CancellationToken token);
    }

    public sealed class Follower(EntryCache log, ITransport transport, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<CachedEntries> _window = new();
        private long _next = 1;

        public async Task PumpAsync(CancellationToken token)
        {
            while (_window.Count < 8 && _next <= log.LastIndex)
            {
                CachedEntries message = log.CopyRange(_next, log.LastIndex + 1, 65536); // MT1001
                _window.Enqueue(message);
                _next = message.EndIndex;
                await SendAsync(message, token);
            }
        }

        private async Task SendAsync(CachedEntries message, CancellationToken token)
        {
            byte[] frame = Encode(message);
            trace.Add(frame.Length);
            try
            {
                for (int attempt = 1; ; attempt++)
                {
                    try
                    {
                        await transport.SendAsync(frame, token);
                        return;
                    }
                    catch (IOException) when (attempt < 3)
                    {
                        await Task.Delay(attempt, token);
                    }
                }
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }

        private static byte[] Encode(CachedEntries message)
        {
            byte[] frame = new byte[message.Sum(entry => entry.Data.Length)];
            Span<byte> rest = frame;
            foreach (LogEntry entry in message.Span)
            {
                entry.Data.Span.CopyTo(rest);
                rest = rest[entry.Data.Length..];
            }
            return frame;
        }

        public void Dispose()
        {
            while (_window.TryDequeue(out CachedEntries? message))
                message.Dispose();
        }
    }
}

namespace WorkersOnLanes.Faulty
{
    using System.Text;

    public sealed record Put(int Key, ReadOnlyMemory<byte> Value);

    public sealed record Delete(int Key);

    public sealed record Noop;

    public union Command(Put, Delete, Noop);

    public interface IStore
    {
        ValueTask PutAsync(int key, ReadOnlyMemory<byte> value, CancellationToken token);
        ValueTask DeleteAsync(int key, CancellationToken token);
    }

    public sealed class ApplyPool(EntryCache log, IStore store, MemoryTrace trace)
    {
        private sealed record ApplyTask(int Group, CachedEntries Entries);

        private readonly Channel<ApplyTask>[] _lanes =
        [
            .. Enumerable.Range(0, 4).Select(_ => Channel.CreateBounded<ApplyTask>(64)),
        ];

        public async ValueTask ScheduleAsync(int group, long first, long end, CancellationToken token)
        {
            CachedEntries entries = log.CopyRange(first, end); // MT2001
            trace.Report(entries);
            await _lanes[group % _lanes.Length].Writer.WriteAsync(new ApplyTask(group, entries), token);
        }

        public Task RunAsync(CancellationToken token) => Task.WhenAll(_lanes.Select(lane => WorkAsync(lane, token)));

        private async Task WorkAsync(Channel<ApplyTask> lane, CancellationToken token)
        {
            try
            {
                await foreach (ApplyTask task in lane.Reader.ReadAllAsync(token))
                {
                    using CachedEntries entries = task.Entries;
                    foreach (LogEntry entry in entries)
                        await ApplyAsync(entry, token);
                }
            }
            finally
            {
                lane.Writer.TryComplete();
                while (lane.Reader.TryRead(out ApplyTask? left))
                    left.Entries.Dispose();
            }
        }

        private ValueTask ApplyAsync(LogEntry entry, CancellationToken token) =>
            Decode(entry) switch
            {
                Put put => store.PutAsync(put.Key, put.Value, token),
                Delete delete => store.DeleteAsync(delete.Key, token),
                Noop => ValueTask.CompletedTask,
            };

        private static Command Decode(LogEntry entry)
        {
            ReadOnlyMemory<byte> data = entry.Data;
            if (data.IsEmpty)
                return new Noop();
            int length = data.Span[1];
            int key = data.Span[2];
            if (data.Span[0] == 1)
                return new Put(key, data[(2 + length)..]);
            return new Delete(key);
        }
    }
}

namespace HelperIsAwaitedAfterTheRelease.Faulty
{
    public sealed class Sender(EntryCache log, MemoryTrace trace, Stream peer)
    {
        private readonly List<byte[]> _kept = [];

        public async Task PumpAsync(CancellationToken token)
        {
            CachedEntries message = log.CopyRange(1, 9);
            trace.Report(message);
            Task sending = SendAsync(message); // MT2005
            message.Dispose();
            await sending;
        }

        private async Task SendAsync(CachedEntries message)
        {
            await Task.Yield();
            foreach (LogEntry entry in message)
            {
                byte[] frame = entry.Data.ToArray();
                trace.Add(frame.Length);
                try
                {
                    await peer.WriteAsync(frame);
                }
                finally
                {
                    trace.Subtract(frame.Length);
                }
            }
        }
    }
}

namespace WindowIsOnlyCleared.Faulty
{
    public interface ITransport
    {
        ValueTask SendAsync(ReadOnlyMemory<byte> frame, CancellationToken token);
    }

    public sealed class Follower(EntryCache log, ITransport transport, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<CachedEntries> _window = new();
        private long _next = 1;

        public async Task PumpAsync(CancellationToken token)
        {
            while (_window.Count < 8 && _next <= log.LastIndex)
            {
                CachedEntries message = log.CopyRange(_next, log.LastIndex + 1, 65536);
                trace.Report(message);
                _window.Enqueue(message);
                _next = message.EndIndex;
                await SendAsync(message, token);
            }
        }

        private async Task SendAsync(CachedEntries message, CancellationToken token)
        {
            byte[] frame = Encode(message);
            trace.Add(frame.Length);
            try
            {
                for (int attempt = 1; ; attempt++)
                {
                    try
                    {
                        await transport.SendAsync(frame, token);
                        return;
                    }
                    catch (IOException) when (attempt < 3)
                    {
                        await Task.Delay(attempt, token);
                    }
                }
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }

        [TracksMemory]
        private static byte[] Encode(CachedEntries message)
        {
            byte[] frame = new byte[message.Sum(entry => entry.Data.Length)];
            Span<byte> rest = frame;
            foreach (LogEntry entry in message.Span)
            {
                entry.Data.Span.CopyTo(rest);
                rest = rest[entry.Data.Length..];
            }
            return frame;
        }

        public void Reject(long hint)
        {
            _window.Clear(); // MT2001
            _next = hint + 1;
        }

        public void Dispose()
        {
            while (_window.TryDequeue(out CachedEntries? message))
                message.Dispose();
        }
    }
}
