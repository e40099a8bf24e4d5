namespace ConfiguredTaskIsRead.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ValueTask<byte[]> GetAsync(int id);
    }

    public sealed class Reader(IPages pages)
    {
        public async Task<int> MeasureAsync() => (await pages.GetAsync(1).ConfigureAwait(false)).Length;
    }
}

namespace TaskWithTimeoutIsRead.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ValueTask<byte[]> GetAsync(int id);
    }

    public sealed class Reader(IPages pages)
    {
        public async Task<int> MeasureAsync(TimeSpan limit) =>
            (await pages.GetAsync(1).AsTask().WaitAsync(limit)).Length;
    }
}

namespace ResultOfConfiguredTaskIsHeld.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        ValueTask<byte[]> GetAsync(int id);
    }

    public sealed class Reader(IPages pages)
    {
        public async Task SendAsync(Stream peer)
        {
            var page = await pages.GetAsync(1).ConfigureAwait(false);
            await peer.WriteAsync(page).ConfigureAwait(false); // MT1010
        }
    }
}

namespace StructOfNumbersIsStored.Correct
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public readonly record struct Sample(long Time, double? Level);

    public sealed class Viewer(ICache<Sample> cache)
    {
        public Sample Last { get; private set; }

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found;
        }
    }
}

namespace StructWithAddressIsStored.Faulty
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public readonly record struct Block(nint Start, int Length);

    public sealed class Viewer(ICache<Block> cache)
    {
        public Block Last { get; private set; } // MT1010

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found;
        }
    }
}

namespace ElementOfNumbersIsStored.Correct
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public readonly record struct Sample(long Time, double? Level);

    public sealed class Viewer(ICache<Sample[]> cache)
    {
        public Sample Last { get; private set; }

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found[0];
        }
    }
}

namespace ArrayOfStructsIsStored.Faulty
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public readonly record struct Sample(long Time, double? Level);

    public sealed class Viewer(ICache<Sample[]> cache)
    {
        public Sample[]? Last { get; private set; } // MT1010

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found;
        }
    }
}

namespace ArrayOfBuffersIsRead.Correct
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public sealed class Viewer(ICache<byte[][]> cache)
    {
        public int Last { get; private set; }

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found.Length;
        }
    }
}

namespace ArrayOfBuffersIsStored.Faulty
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public sealed class Viewer(ICache<byte[][]> cache)
    {
        public byte[][]? Last { get; private set; } // MT1010

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found;
        }
    }
}
