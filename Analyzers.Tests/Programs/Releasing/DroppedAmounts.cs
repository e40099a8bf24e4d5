namespace OnlyTheTrimmedLengthIsSubtracted.Faulty
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Preview(IClips clips, MemoryTrace trace)
    {
        public void Send(int id, int limit, Stream peer)
        {
            byte[] clip = clips.Copy(id); // MT2001
            int length = clip.Length;
            trace.Add(length);
            length = Math.Min(length, limit);
            peer.Write(clip, 0, length);
            trace.Subtract(length);
        }
    }
}

namespace TrimmedLengthAndRestAreSubtracted.Correct
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Preview(IClips clips, MemoryTrace trace)
    {
        public void Skip(int id, int limit)
        {
            byte[] clip = clips.Copy(id);
            trace.Add(clip.Length);
            int length = Math.Min(clip.Length, limit);
            trace.Subtract(clip.Length - length); // MT5001
            trace.Subtract(length);
        }
    }
}

namespace MoreIsSubtractedThanWasAdded.Faulty
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Preview(IClips clips, MemoryTrace trace)
    {
        public void Send(int id, Stream peer)
        {
            byte[] clip = clips.Copy(id); // MT2004
            trace.Add(clip.Length);
            peer.Write(clip);
            trace.Subtract(clip.Length + 24);
        }
    }
}

namespace HelperWritesToAChannelThatDrops.Faulty
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Player(IClips clips, MemoryTrace trace)
    {
        public void Play(int first, int second)
        {
            var jitter = Channel.CreateBounded<byte[]>(
                new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
            );
            Fill(jitter.Writer, [first, second]);
            while (jitter.Reader.TryRead(out byte[]? clip))
                trace.Subtract(clip.Length);
        }

        private void Fill(ChannelWriter<byte[]> writer, int[] ids)
        {
            foreach (int id in ids)
            {
                byte[] clip = clips.Copy(id); // MT2001
                trace.Add(clip.Length);
                if (!writer.TryWrite(clip))
                    trace.Subtract(clip.Length);
            }
        }
    }
}

namespace DisposalCancelsTheWorker.Faulty
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Mailer : IAsyncDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Mail> _outbox = Channel.CreateBounded<Mail>(8);
        private readonly CancellationTokenSource _stopping = new();
        private readonly MemoryTrace _trace;
        private readonly Task _worker;

        public Mailer(MemoryTrace trace)
        {
            _trace = trace;
            _worker = Task.Run(() => RunAsync(_stopping.Token));
        }

        public void Post(IClips clips, int id)
        {
            var mail = new Mail(id, clips.Copy(id));
            _trace.Add(mail.Cost);
            if (!_outbox.Writer.TryWrite(mail))
                _trace.Subtract(mail.Cost);
        }

        public async ValueTask DisposeAsync() // MT3004
        {
            _outbox.Writer.TryComplete();
            await _stopping.CancelAsync();
            try
            {
                await _worker;
            }
            catch (OperationCanceledException) { }
        }

        private async Task RunAsync(CancellationToken token)
        {
            await foreach (Mail mail in _outbox.Reader.ReadAllAsync(token))
                _trace.Subtract(mail.Cost);
        }

        private sealed record Mail(int Id, byte[] Clip)
        {
            public long Cost => Clip.Length + 512;
        }
    }
}

namespace DisposalCancelsTheWorker.Correct
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Mailer : IAsyncDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Mail> _outbox = Channel.CreateBounded<Mail>(8);
        private readonly CancellationTokenSource _stopping = new();
        private readonly MemoryTrace _trace;
        private readonly Task _worker;

        public Mailer(MemoryTrace trace)
        {
            _trace = trace;
            _worker = Task.Run(() => RunAsync(_stopping.Token));
        }

        public void Post(IClips clips, int id)
        {
            var mail = new Mail(id, clips.Copy(id));
            _trace.Add(mail.Cost);
            if (!_outbox.Writer.TryWrite(mail))
                _trace.Subtract(mail.Cost);
        }

        public async ValueTask DisposeAsync()
        {
            _outbox.Writer.TryComplete();
            await _stopping.CancelAsync();
            try
            {
                await _worker;
            }
            catch (OperationCanceledException) { }
            while (_outbox.Reader.TryRead(out Mail? unsent))
                _trace.Subtract(unsent.Cost);
        }

        private async Task RunAsync(CancellationToken token)
        {
            await foreach (Mail mail in _outbox.Reader.ReadAllAsync(token))
                _trace.Subtract(mail.Cost);
        }

        private sealed record Mail(int Id, byte[] Clip)
        {
            public long Cost => Clip.Length + 512;
        }
    }
}

namespace DisposalLetsTheWorkerFinish.Correct
{
    public interface IClips
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Mailer : IAsyncDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Mail> _outbox = Channel.CreateBounded<Mail>(8);
        private readonly CancellationTokenSource _stopping = new();
        private readonly MemoryTrace _trace;
        private readonly Task _worker;

        public Mailer(MemoryTrace trace)
        {
            _trace = trace;
            _worker = Task.Run(() => RunAsync(_stopping.Token));
        }

        public void Post(IClips clips, int id)
        {
            var mail = new Mail(id, clips.Copy(id));
            _trace.Add(mail.Cost);
            if (!_outbox.Writer.TryWrite(mail))
                _trace.Subtract(mail.Cost);
        }

        public async ValueTask DisposeAsync() // MT5001
        {
            _outbox.Writer.TryComplete();
            await _worker;
            await _stopping.CancelAsync();
        }

        private async Task RunAsync(CancellationToken token)
        {
            await foreach (Mail mail in _outbox.Reader.ReadAllAsync(token))
                _trace.Subtract(mail.Cost);
        }

        private sealed record Mail(int Id, byte[] Clip)
        {
            public long Cost => Clip.Length + 512;
        }
    }
}

namespace CounterDoesNotMeasureItsQueue.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Outbox(IPages pages)
    {
        private readonly Queue<Func<byte[]>> _bodies = [];

        [CountsMemory]
        private long _bytes; // MT5001

        public void Add(int id)
        {
            byte[] page = pages.Get(id);
            _bodies.Enqueue(() => page);
            _bytes += page.Length;
        }

        public void Drop() => _bodies.Dequeue();
    }
}

namespace RefundChangesAPlainField.Faulty
{
    public interface IPages
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    internal sealed class Budget
    {
        private long _used;

        public void Charge([ReportsMemory] long bytes) => Interlocked.Add(ref _used, bytes);

        public void Refund(long bytes) => Interlocked.Add(ref _used, -bytes);
    }

    internal sealed class Sender(IPages pages, Budget budget)
    {
        public void Send(int id, Stream peer)
        {
            byte[] page = pages.Get(id);
            budget.Charge(page.Length); // MT2001
            if (!peer.CanWrite)
                return;
            peer.Write(page);
            budget.Refund(page.Length);
        }
    }
}

namespace ImplementationGetsCachedBytesThroughAnInterface.Faulty
{
    public interface ISender
    {
        Task SendAsync(byte[] page, CancellationToken token);
    }

    public sealed class Sender(MemoryTrace trace, Stream peer) : ISender
    {
        public async Task SendAsync(byte[] page, CancellationToken token)
        {
            trace.Add(page.Length); // MT2001
            await peer.WriteAsync(page, token);
            trace.Subtract(page.Length);
        }
    }
}
