namespace MemTrace.Sanitizer.Generated
{
    using global::System;
    using global::System.Buffers;
    using global::System.Threading;

    [global::System.Diagnostics.CodeAnalysis.ExcludeFromCodeCoverage]
    internal static class CheckedMemoryPool
    {
        public static IMemoryOwner<T> Rent<T>(MemoryPool<T> pool, int minBufferSize, Site site)
        {
            site.CountCall();

            // The real pool throws for a size that is out of range.
            if (pool != MemoryPool<T>.Shared || minBufferSize < -1 || minBufferSize > pool.MaxBufferSize)
                return pool.Rent(minBufferSize);

            int length = minBufferSize == -1 ? Checker.DefaultLength<T>() : minBufferSize;
            return new Owner<T>(Checker.Rent<T>(ArrayPool<T>.Shared, length, site));
        }

        // As with the real owner, a second Dispose does nothing.
        private sealed class Owner<T> : IMemoryOwner<T>
        {
            private T[] _array;

            public Owner(T[] array) => _array = array;

            public Memory<T> Memory => _array ?? throw new ObjectDisposedException(nameof(IMemoryOwner<T>));

            public void Dispose()
            {
                T[] array = Interlocked.Exchange(ref _array, null);
                if (array != null)
                    Checker.Return(ArrayPool<T>.Shared, array, false, Site.OwnerDispose);
            }
        }
    }
}
