using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Wraps a <see cref="MemoryPool{T}"/>, charges rented memory to a trace node, and checks every return.</summary>
/// <remarks>
/// All members are safe from any thread. Memory counts with its length in bytes. An owner is never reused, so a second
/// <c>Dispose</c> is always noticed. Disposing this pool does not dispose the wrapped one, and owners stay valid.
/// </remarks>
/// <typeparam name="T">The type of the elements.</typeparam>
[SuppressMessage("ApiDesign", "RS0026", Justification = "C# prefers the method of this class to the override.")]
public sealed class TracedMemoryPool<T> : MemoryPool<T>
{
    private readonly MemoryPool<T> _pool;
    private readonly RentalBook _book;
    private volatile bool _isDisposed;

    /// <summary>Makes a pool that charges to the node.</summary>
    /// <param name="trace">The node. Several pools may share it.</param>
    /// <param name="pool">The pool that provides the memory, or null for <see cref="MemoryPool{T}.Shared"/>.</param>
    /// <param name="options">How the pool behaves, or null for the defaults.</param>
    /// <param name="filePath">Where the pool is made, filled in by the compiler.</param>
    /// <param name="lineNumber">Where the pool is made, filled in by the compiler.</param>
    /// <exception cref="ArgumentNullException"><paramref name="trace"/> is null.</exception>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public TracedMemoryPool(
        MemoryTrace trace,
        MemoryPool<T>? pool = null,
        TracedPoolOptions? options = null,
        [CallerFilePath] string filePath = "",
        [CallerLineNumber] int lineNumber = 0
    )
    {
        _book = new RentalBook(trace, options, filePath, lineNumber);
        _pool = pool ?? Shared;
    }

    /// <inheritdoc/>
    public override int MaxBufferSize => _pool.MaxBufferSize;

    /// <summary>
    /// Rents memory for a caller that sees only the base type. Its place is that of the pool, unless
    /// <see cref="TracedPoolOptions.CapturesStacks"/> is set.
    /// </summary>
    /// <inheritdoc cref="Rent(int, string, int)"/>
    public override IMemoryOwner<T> Rent(int minBufferSize = -1) => RentAt(minBufferSize, _book.OriginOf(null, 0));

    /// <summary>Rents memory, which counts in the trace until its owner is disposed. A limit never refuses it.</summary>
    /// <param name="minBufferSize">How many elements it must have at least, or -1 for the wrapped pool's default.</param>
    /// <param name="filePath">Where the memory is rented, filled in by the compiler.</param>
    /// <param name="lineNumber">Where the memory is rented, filled in by the compiler.</param>
    /// <exception cref="ObjectDisposedException">The pool is disposed.</exception>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public IMemoryOwner<T> Rent(
        int minBufferSize = -1,
        [CallerFilePath] string filePath = "",
        [CallerLineNumber] int lineNumber = 0
    ) => RentAt(minBufferSize, _book.OriginOf(filePath, lineNumber));

    /// <inheritdoc/>
    protected override void Dispose(bool disposing) => _isDisposed = true;

    private Owner RentAt(int minBufferSize, in CopyOrigin origin)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        IMemoryOwner<T> rented = _pool.Rent(minBufferSize);
        try
        {
            var owner = new Owner(rented, _book, origin);
            _book.Rentals.Add(owner, (long)rented.Memory.Length * Unsafe.SizeOf<T>(), origin);
            return owner;
        }
        catch
        {
            rented.Dispose();
            throw;
        }
    }

    private sealed class Owner(IMemoryOwner<T> rented, RentalBook book, CopyOrigin origin) : IMemoryOwner<T>
    {
        private IMemoryOwner<T>? _rented = rented;

        public Memory<T> Memory =>
            (
                _rented
                ?? throw new ObjectDisposedException(nameof(IMemoryOwner<>), $"The memory from {Place} is returned.")
            ).Memory;

        private string Place => $"{origin.FilePath}:{origin.LineNumber}";

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _rented, null) is not { } owner)
            {
                book.RefuseReturn($"the memory from {Place} back a second time");
                return;
            }

            book.Rentals.TryReturn(this);
            owner.Dispose();
        }
    }
}
