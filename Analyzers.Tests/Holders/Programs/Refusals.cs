namespace ElseOfCompoundRefusal.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();

        public void Put(int id, bool closed)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (closed || budget.TryCharge(copy.Length) is not true)
                Console.WriteLine("refused");
            else
                _kept.Enqueue(copy);
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace EvictsUntilAccepted.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            while (!budget.TryCharge(copy.Length))
            {
                if (_kept.Count == 0)
                    return;
                Drop();
            }
            _kept.Enqueue(copy);
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace FalseMeansCountedButUnsent.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _kept = new();

        private bool TrySendOrCharge(byte[] data, FileStream? file)
        {
            if (file is not null)
            {
                file.Write(data);
                return true;
            }
            trace.Add(data.Length);
            return false;
        }

        public void Put(int id, FileStream? file)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!TrySendOrCharge(copy, file))
                _kept.Enqueue(copy);
        }

        public void Drop() => trace.Subtract(_kept.Dequeue().Length);
    }
}

namespace FalseOnlySignalsSoftLimit.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _kept = new();

        private bool TryStayUnderLimit(long size)
        {
            trace.Add(size);
            return _kept.Count < 100;
        }

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!TryStayUnderLimit(copy.Length))
            {
                Drop();
                _kept.Enqueue(copy);
            }
            else
                _kept.Enqueue(copy);
        }

        public void Drop() => trace.Subtract(_kept.Dequeue().Length);
    }
}

namespace FlagIsReassignedByRetry.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            bool ok = budget.TryCharge(copy.Length);
            if (!ok)
            {
                while (_kept.Count > 0)
                    Drop();
                ok = budget.TryCharge(copy.Length);
                if (ok)
                    _kept.Enqueue(copy);
            }
            else
                _kept.Enqueue(copy);
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace RefusalForcesTheCharge.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();

        public void Put(int id, bool urgent)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (budget.TryCharge(copy.Length))
                _kept.Enqueue(copy);
            else if (urgent)
            {
                _kept.Enqueue(copy);
                budget.Charge(copy.Length);
            }
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace RefusalKeepsCountedHalf.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (budget.TryCharge(copy.Length))
            {
                _kept.Enqueue(copy);
                return;
            }
            copy = copy[..(copy.Length / 2)];
            switch (budget.TryCharge(copy.Length))
            {
                case false:
                    return;
                default:
                    _kept.Enqueue(copy);
                    break;
            }
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace RefusalKeepsOnlyMetadata.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();
        private readonly List<(string Key, int Size)> _refused = new();

        public void Put(int id)
        {
            Page page = cache.Get(id);
            byte[] copy = page.Data.ToArray();
            if (budget.TryCharge(copy.Length) == false)
                _refused.Add((page.Key, copy.Length));
            else
                _kept.Enqueue(copy);
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace RefusalRetriesAfterDelay.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer)
        {
            int size = cache.Get(id).Data.Length;
            if (!trace.TryReserve(size, out var probe))
            {
                await Task.Delay(10);
                byte[] copy = cache.Get(id).Data.ToArray();
                if (!trace.TryReserve(copy.Length, out var room))
                    return;
                using var held = room;
                await peer.WriteAsync(copy);
            }
            else
                probe.Dispose();
        }
    }
}

namespace RefusedCopyGoesToOverflow.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();
        private readonly List<byte[]> _overflow = new(); // uncounted

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!budget.TryCharge(copy.Length))
            {
                _overflow.Add(copy);
                return;
            }
            _kept.Enqueue(copy);
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}

namespace WrapperInvertsTheAnswer.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(ICache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _kept = new();

        private bool TryReject(byte[] data) => !budget.TryCharge(data.Length);

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!TryReject(copy))
                _kept.Enqueue(copy);
        }

        public void Drop() => budget.Refund(_kept.Dequeue().Length);
    }
}
