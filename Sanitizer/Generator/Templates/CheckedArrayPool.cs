namespace MemTrace.Sanitizer.Generated
{
    using global::System.Buffers;

    [global::System.Diagnostics.CodeAnalysis.ExcludeFromCodeCoverage]
    internal static class CheckedArrayPool
    {
        public static T[] Rent<T>(ArrayPool<T> pool, int minimumLength, Site site)
        {
            site.CountCall();
            return IsBuiltIn(pool) ? Checker.Rent<T>(pool, minimumLength, site) : pool.Rent(minimumLength);
        }

        public static void Return<T>(ArrayPool<T> pool, T[] array, bool clearArray, Site site)
        {
            site.CountCall();
            if (IsBuiltIn(pool))
                Checker.Return(pool, array, clearArray, site);
            else
                pool.Return(array, clearArray);
        }

        // Any other pool must get every call, because it may count them or have rules of its own.
        private static bool IsBuiltIn<T>(ArrayPool<T> pool) => pool.GetType().Assembly == typeof(ArrayPool<T>).Assembly;
    }
}
