using System.Buffers;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Wraps an <see cref="ArrayPool{T}"/>, charges rented arrays to a trace node, and checks every return.</summary>
/// <remarks>
/// All members are safe from any thread. An array counts with its whole size on the heap until it is returned or garbage
/// collected. A second return cannot be noticed once the array has been rented again, because it is the same object.
/// </remarks>
/// <typeparam name="T">The type of the elements.</typeparam>
public sealed class TracedArrayPool<T> : ArrayPool<T>
{
    private readonly ArrayPool<T> _pool;
    private readonly RentalBook _book;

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

        if (_book.Rentals.TryReturn(array))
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
            _book.Rentals.Add(array, HeapSize.OfArray(array), origin);
            return array;
        }
        catch
        {
            _pool.Return(array);
            throw;
        }
    }
}
