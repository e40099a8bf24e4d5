namespace ReturnsAgain.Faulty
{
    // option: build_property.MemTracePools = true
    public sealed class Window(Stream inner) : IDisposable
    {
        private readonly byte[] _bytes = System.Buffers.ArrayPool<byte>.Shared.Rent(64);

        public void Dispose()
        {
            inner.Dispose();
            System.Buffers.ArrayPool<byte>.Shared.Return(_bytes); // MT2007
        }
    }
}

namespace GuardedOrRepeatable.Correct
{
    // option: build_property.MemTracePools = true
    public sealed class Exchanged : IDisposable
    {
        private byte[]? _bytes = System.Buffers.ArrayPool<byte>.Shared.Rent(64);

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _bytes, null) is { } bytes)
                System.Buffers.ArrayPool<byte>.Shared.Return(bytes);
        }
    }

    public sealed class Flagged : IDisposable
    {
        private readonly byte[] _bytes = System.Buffers.ArrayPool<byte>.Shared.Rent(64);
        private int _state;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _state, 1) == 0)
                System.Buffers.ArrayPool<byte>.Shared.Return(_bytes);
        }
    }

    public sealed class Delegating : IDisposable
    {
        private readonly System.Buffers.IMemoryOwner<byte> _owner = System.Buffers.MemoryPool<byte>.Shared.Rent(64);

        public void Dispose() => _owner.Dispose();
    }

    public readonly struct Value() : IDisposable
    {
        private readonly byte[] _bytes = System.Buffers.ArrayPool<byte>.Shared.Rent(64);

        public void Dispose() => System.Buffers.ArrayPool<byte>.Shared.Return(_bytes);
    }
}

namespace SkippedByOtherCode.Faulty
{
    // option: build_property.MemTracePools = true
    public static class Pump
    {
        public static async Task AwaitAsync(Stream source)
        {
            byte[] body = System.Buffers.ArrayPool<byte>.Shared.Rent(64); // MT2002
            _ = await source.ReadAsync(body);
            System.Buffers.ArrayPool<byte>.Shared.Return(body);
        }

        public static void Invoke(Func<Stream> open, Action<Stream, byte[]> handle)
        {
            using Stream source = open();
            byte[] body = System.Buffers.ArrayPool<byte>.Shared.Rent(64); // MT2002
            handle(source, body);
            System.Buffers.ArrayPool<byte>.Shared.Return(body);
        }

        public static void PlainCall(Stream source)
        {
            byte[] body = System.Buffers.ArrayPool<byte>.Shared.Rent(64);
            _ = source.Read(body);
            System.Buffers.ArrayPool<byte>.Shared.Return(body);
        }
    }
}
