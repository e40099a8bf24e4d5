using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>A rented array or memory owner, which it does not keep alive. Used under the lock of its table.</summary>
internal sealed class Rental(bool isExempt)
{
    private GCHandle _buffer;
    private int _hash;

    /// <summary>Lets a set of rentals be searched for a buffer.</summary>
    public static IEqualityComparer<object> ByBuffer { get; } = new BufferComparer();

    public ByteHolding Holding { get; } = new(MemoryHolderKind.RentedBuffer) { IsExempt = isExempt };

    /// <summary>Its index in the table's list.</summary>
    public int Position { get; set; }

    public bool IsCollected => _buffer.Target is null;

    /// <summary>A finalizer may still return the buffer, so the handle lasts until none can reach it.</summary>
    public void Track(object buffer) =>
        (_buffer, _hash) = (
            GCHandle.Alloc(buffer, GCHandleType.WeakTrackResurrection),
            RuntimeHelpers.GetHashCode(buffer)
        );

    public void Untrack()
    {
        if (_buffer.IsAllocated)
            _buffer.Free();
    }

    // A rental equals its buffer.
    private sealed class BufferComparer : IEqualityComparer<object>
    {
        public new bool Equals(object? left, object? right) =>
            left == right || Tracks(left, right) || Tracks(right, left);

        public int GetHashCode(object value) =>
            value is Rental rental ? rental._hash : RuntimeHelpers.GetHashCode(value);

        private static bool Tracks(object? value, object? buffer) =>
            value is Rental { _buffer.IsAllocated: true } rental && rental._buffer.Target == buffer;
    }
}
