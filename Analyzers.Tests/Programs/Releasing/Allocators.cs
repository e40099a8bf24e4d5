namespace OwnerIsDropped.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public delegate IMemoryOwner<byte> Allocate(int size);

    public interface IAllocator
    {
        IMemoryOwner<byte> Take(int size);

        Task<IMemoryOwner<byte>> TakeAsync();
    }

    public sealed class Reader(IAllocator allocator, Allocate allocate)
    {
        public int FromInterface()
        {
            var owner = allocator.Take(1); // MT2001
            return owner.Memory.Length;
        }

        public async Task<int> FromTask()
        {
            var owner = await allocator.TakeAsync(); // MT2001
            return owner.Memory.Length;
        }

        public int FromDelegate()
        {
            var owner = allocate(1); // MT2001
            return owner.Memory.Length;
        }
    }
}

namespace OwnerIsDisposedOrPassedOn.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public interface IAllocator
    {
        IMemoryOwner<byte> Last { get; }

        IMemoryOwner<byte> Take(int size);

        T Get<T>();

        void Send(IMemoryOwner<byte> owner);
    }

    public sealed class Reader(IAllocator allocator)
    {
        public void Lent()
        {
            using var owner = allocator.Take(1);
            allocator.Send(owner);
        }

        public void MayBeTaken()
        {
            var owner = allocator.Take(1);
            allocator.Send(owner); // MT5001
        }

        public IMemoryOwner<byte> Returned() => allocator.Take(1);

        public IMemoryOwner<byte> Rented() => MemoryPool<byte>.Shared.Rent(1);

        public int LookedUp() => allocator.Last.Memory.Length + allocator.Get<IMemoryOwner<byte>>().Memory.Length;

        public int FromLambda()
        {
            Func<IMemoryOwner<byte>> rent = () => MemoryPool<byte>.Shared.Rent(1);
            using var owner = rent();
            return owner.Memory.Length;
        }
    }
}

namespace ConventionNeedsTheOption.Correct
{
    public static class Reader
    {
        public static int Peek(Func<int, System.Buffers.IMemoryOwner<byte>> allocate) => allocate(1).Memory.Length;
    }
}

namespace OwnerFromAnotherAssembly.Faulty
{
    // option: build_property.MemTracePools = true
    public sealed class Reader(Pool pool)
    {
        public int Dropped() => pool.Allocate(1).Memory.Length; // MT2001

        public int Disposed()
        {
            using var owner = pool.Allocate(1);
            return owner.Memory.Length;
        }
    }
}

namespace CallOnAnotherPathOnlyBorrows.Faulty
{
    public interface IUpdater
    {
        Lease Update(Lease lease);
    }

    public sealed class Store(Cache cache, IUpdater updater)
    {
        public void Update(int kind)
        {
            var lease = cache.RentReported(); // MT2001
            if (kind == 0)
                return;
            if (kind == 1)
                lease.Dispose();
            else
                updater.Update(lease).Dispose();
        }
    }
}
