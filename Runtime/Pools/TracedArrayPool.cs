using System.Buffers;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Wraps an <see cref="ArrayPool{T}"/>, charges rented arrays to a trace node, and checks every return.</summary>
/// <remarks>
/// All members are safe from any thread. An array counts with its whole size on the heap, and stays alive until it is
/// returned. A second return cannot be noticed once the array has been rented again, because it is the same object.
/// </remarks>
/// <typeparam name="T">The type of the elements.</typeparam>
public sealed class TracedArrayPool<T> : ArrayPool<T>
{
    private const int MaxSpareClaims = 256;

    private readonly ArrayPool<T> _pool;
    private readonly RentalBook _book;
    private readonly Lock _lock = new();
    private readonly Dictionary<T[], Claim> _rented = [];

    // Reusing claims keeps the steady state free of allocations, which is why a pool is used.
    private readonly Stack<Claim> _spareClaims = new(MaxSpareClaims);

    /// <summary>Makes a pool that charges to the node.</summary>
    /// <param name="trace">The node. Several pools may share it.</param>
    /// <param name="pool">The pool that provides the arrays, or null for <see cref="ArrayPool{T}.Shared"/>.</param>
    /// <param name="options">How the pool behaves, or null for the defaults.</param>
    /// <param name="filePath">Where the pool is made, filled in by the compiler.</param>
    /// <param name="lineNumber">Where the pool is made, filled in by the compiler.</param>
    /// <exception cref="ArgumentNullException"><paramref name="trace"/> is null.</exception>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public TracedArrayPool(
        MemoryTrace trace,
        ArrayPool<T>? pool = null,
        TracedPoolOptions? options = null,
        [CallerFilePath] string filePath = "",
        [CallerLineNumber] int lineNumber = 0
    )
    {
        _book = new RentalBook(trace, options, filePath, lineNumber);
        _pool = pool ?? Shared;
    }

    /// <summary>
    /// Rents an array for a caller that sees only the base type. Its place is that of the pool, unless
    /// <see cref="TracedPoolOptions.CapturesStacks"/> is set.
    /// </summary>
    /// <inheritdoc cref="Rent(int, string, int)"/>
    public override T[] Rent(int minimumLength) => RentAt(minimumLength, _book.OriginOf(null, 0));

    /// <summary>Rents an array, which counts in the trace until it is returned. A limit never refuses it.</summary>
    /// <param name="minimumLength">How many elements it must have at least.</param>
    /// <param name="filePath">Where the array is rented, filled in by the compiler.</param>
    /// <param name="lineNumber">Where the array is rented, filled in by the compiler.</param>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public T[] Rent(int minimumLength, [CallerFilePath] string filePath = "", [CallerLineNumber] int lineNumber = 0) =>
        RentAt(minimumLength, _book.OriginOf(filePath, lineNumber));

    /// <summary>Returns an array. One that is not rented from this pool now is left untouched, and counted.</summary>
    /// <param name="array">The array.</param>
    /// <param name="clearArray">Whether the wrapped pool clears it.</param>
    /// <exception cref="ArgumentNullException"><paramref name="array"/> is null.</exception>
    /// <exception cref="InvalidOperationException">
    /// The array is not rented, and <see cref="TracedPoolOptions.ThrowsOnInvalidReturn"/> is set.
    /// </exception>
    public override void Return(T[] array, bool clearArray = false)
    {
        ArgumentNullException.ThrowIfNull(array);
        if (array.Length == 0)
            return;

        if (TryRelease(array))
            _pool.Return(array, clearArray);
        else
            _book.RefuseReturn($"an array of {array.Length} elements that was already returned, or is not its own");
    }

    private T[] RentAt(int minimumLength, in CopyOrigin origin)
    {
        // Pools give the same empty array to everybody.
        T[] array = _pool.Rent(minimumLength);
        if (array.Length == 0)
            return array;

        try
        {
            Charge(array, origin);
            return array;
        }
        catch
        {
            _pool.Return(array);
            throw;
        }
    }

    private void Charge(T[] array, in CopyOrigin origin)
    {
        lock (_lock)
        {
            Claim claim = _spareClaims.TryPop(out Claim? spare) ? spare : new Claim(MemoryHolderKind.RentedBuffer);
            claim.Origin = origin;
            _rented.EnsureCapacity(_rented.Count < _rented.Capacity ? 0 : 2 * _rented.Count + 1);
            _book.Claims.Rent(claim, HeapSize.OfArray(array));

            // If the array is already here, it went straight back to the wrapped pool. That rental stays listed as a leak.
            _rented[array] = claim;
        }
    }

    private bool TryRelease(T[] array)
    {
        lock (_lock)
        {
            if (!_rented.Remove(array, out Claim? claim))
                return false;

            _book.Claims.Release(claim);
            if (_spareClaims.Count < MaxSpareClaims)
                _spareClaims.Push(claim);
            return true;
        }
    }
}
