namespace BesideManualRelease.Correct
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, Budget budget, Stream peer)
    {
        public async Task SendAsync(int id)
        {
            byte[] copy = pages.Get(id).ToArray();
            using var lease = budget.Reserve(copy.Length);
            await peer.WriteAsync(copy);
        }

        public async Task SendByHandAsync(int id, MemoryTrace trace)
        {
            byte[] copy = pages.Get(id).ToArray();
            trace.Add(copy.Length);
            try
            {
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace DisposalReleasesNothing.Faulty
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => GC.SuppressFinalize(this);
    }

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, Budget budget, Stream peer)
    {
        public async Task SendAsync(int id)
        {
            byte[] copy = pages.Get(id).ToArray(); // MT2001
            using var lease = budget.Reserve(copy.Length);
            await peer.WriteAsync(copy);
        }

        public async Task SendByHandAsync(int id, MemoryTrace trace)
        {
            byte[] copy = pages.Get(id).ToArray();
            trace.Add(copy.Length);
            try
            {
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace Grown.Correct
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Grow([ReportsMemory] long more)
        {
            trace.Add(more);
            bytes += more;
        }

        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, Budget budget, Stream peer)
    {
        public async Task SendAsync(int id)
        {
            byte[] copy = pages.Get(id).ToArray();
            using var lease = budget.Reserve(0);
            lease.Grow(copy.Length);
            await peer.WriteAsync(copy);
        }

        public async Task SendByHandAsync(int id, MemoryTrace trace)
        {
            byte[] copy = pages.Get(id).ToArray();
            trace.Add(copy.Length);
            try
            {
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace InOutParameter.Correct
{
    public abstract class Budget
    {
        public abstract bool TryReserve([ReportsMemory(When = true)] long bytes, out IDisposable lease);
    }

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, Budget budget, Stream peer)
    {
        public async Task SendAsync(int id)
        {
            byte[] copy = pages.Get(id).ToArray();
            if (!budget.TryReserve(copy.Length, out var lease))
                return;
            using (lease)
                await peer.WriteAsync(copy);
        }

        public async Task SendByHandAsync(int id, MemoryTrace trace)
        {
            byte[] copy = pages.Get(id).ToArray();
            trace.Add(copy.Length);
            try
            {
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace EarlyReturn.Faulty
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Sender(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            var lease = budget.Reserve(frame.Length); // MT2001
            if (!peer.CanWrite)
                return;
            peer.Write(frame);
            lease.Dispose();
        }
    }
}

namespace EarlyReturn.Correct
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Sender(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            var lease = budget.Reserve(frame.Length);
            try
            {
                if (!peer.CanWrite)
                    return;
                peer.Write(frame);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace UnknownDisposal.Faulty
{
    public abstract class Budget
    {
        public abstract IDisposable Reserve([ReportsMemory] long bytes);
    }

    public sealed class Sender(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            var lease = budget.Reserve(frame.Length); // MT2001
            peer.Write(frame);
        }
    }
}

namespace UnknownDisposal.Correct
{
    public abstract class Budget
    {
        public abstract IDisposable? Reserve([ReportsMemory] long bytes);
    }

    public sealed class Sender(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            var lease = budget.Reserve(frame.Length);
            if (lease == null)
                return;
            using (lease)
                peer.Write(frame);
        }
    }
}

namespace EndedByAnotherMethod.Correct
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Complete() => Dispose();

        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Sender(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            var lease = budget.Reserve(frame.Length);
            try
            {
                peer.Write(frame);
            }
            finally
            {
                lease.Complete();
            }
        }
    }
}

// A lease needs its own disposal, even if its budget has another way to end it.
namespace LeftToItsBudget.Faulty
{
    public sealed class Budget(MemoryTrace trace)
    {
        private readonly List<Lease> _leases = [];

        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            var lease = new Lease(trace, bytes);
            _leases.Add(lease);
            return lease;
        }

        public void End() => _leases.ForEach(lease => lease.Dispose());
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Sender(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            budget.Reserve(frame.Length); // MT2001
            peer.Write(frame);
        }
    }
}

namespace TrackedAndStored.Faulty
{
    public sealed class Budget(MemoryTrace trace)
    {
        [TracksMemory(MemoryPortion.None)]
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Lease> _leases = [];

        public void Add(byte[] frame) => _leases.Enqueue(budget.Reserve(frame.Length));

        public void Complete() => _leases.Dequeue().Dispose();

        public void Drop() => _leases.Dequeue(); // MT2001
    }
}

namespace InElements_BesideACountedQueue.Correct
{
    public interface IBudget
    {
        IDisposable Reserve([ReportsMemory] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Outbox(IBudget budget)
    {
        private readonly Queue<byte[]> _plain = [];
        private readonly Queue<(byte[] Frame, IDisposable Lease)> _leased = [];

        public void Add(byte[] frame)
        {
            _plain.Enqueue(frame);
            budget.Charge(frame.Length);
        }

        public void Drop() => budget.Refund(_plain.Dequeue().Length);

        public void AddLeased(byte[] frame) => _leased.Enqueue((frame, budget.Reserve(frame.Length)));

        public void DropLeased() => _leased.Dequeue().Lease.Dispose(); // MT5001
    }
}

namespace OfATrackedCopy_IsPassedOn.Correct
{
    public interface IBudget
    {
        IDisposable Reserve([ReportsMemory] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Sender(Cache cache, IBudget budget)
    {
        public void Send(Action<IDisposable> disposeLater)
        {
            var batch = cache.Take();
            disposeLater(budget.Reserve(batch.TotalBytes)); // MT5001
        }

        public void SendByHand()
        {
            var batch = cache.Take();
            budget.Charge(batch.TotalBytes);
            budget.Refund(batch.TotalBytes);
        }
    }
}

namespace Discarded.Faulty
{
    public sealed class Budget
    {
        private long _used;

        public Lease Reserve([ReportsMemory] long bytes)
        {
            _used += bytes;
            return new Lease(this, bytes);
        }

        public void Release([ReleasesMemory] long bytes) => _used -= bytes;

        public void Reset() => _used = 0;
    }

    public sealed class Lease(Budget budget, long bytes) : IDisposable
    {
        public void Dispose() => budget.Release(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Connection(Budget budget)
    {
        public void Open() => budget.Reserve(4096); // MT2001
    }
}
