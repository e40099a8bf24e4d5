using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>A rented array or memory owner, which it does not keep alive. Used under the lock of its table.</summary>
internal sealed class Rental(bool isExempt)
{
    private WeakGCHandle<object> _buffer;
    private int _hash;

    /// <summary>Lets a set of rentals be searched for a buffer.</summary>
    public static IEqualityComparer<Rental> ByBuffer { get; } = new BufferComparer();

    public Claim Claim { get; } = new(MemoryHolderKind.RentedBuffer) { IsExempt = isExempt };

    /// <summary>Its index in the table's list.</summary>
    public int Position { get; set; }

    public bool IsCollected => !_buffer.TryGetTarget(out _);

    /// <summary>A finalizer may still return the buffer, so the handle lasts until none can reach it.</summary>
    public void Track(object buffer) =>
        (_buffer, _hash) = (
            new WeakGCHandle<object>(buffer, trackResurrection: true),
            RuntimeHelpers.GetHashCode(buffer)
        );

    public void Untrack() => _buffer.Dispose();

    private sealed class BufferComparer : IEqualityComparer<Rental>, IAlternateEqualityComparer<object, Rental>
    {
        public bool Equals(Rental? left, Rental? right) => left == right;

        public int GetHashCode(Rental rental) => rental._hash;

        public bool Equals(object buffer, Rental rental) =>
            rental._buffer.TryGetTarget(out object? target) && target == buffer;

        public int GetHashCode(object buffer) => RuntimeHelpers.GetHashCode(buffer);

        public Rental Create(object buffer) => throw new NotSupportedException("A buffer is only looked up.");
    }
}
