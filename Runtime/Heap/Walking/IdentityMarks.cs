using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>A set of objects that stays valid when they move. It keeps none of them alive. Not thread-safe.</summary>
/// <remarks>Each object takes a weak handle, which only <see cref="Clear"/> frees.</remarks>
internal sealed class IdentityMarks
{
    /// <summary>A handle, its place in the list, and its share of all indexes that the set has had.</summary>
    public const int BytesPerObject = 36;

    private const int SmallestIndex = 64;

    private readonly ChunkedList<GCHandle> _handles = [];

    // Open addressing in the first _length slots, which is a power of two or zero. A slot has a handle's position plus one.
    private int[] _index = [];
    private int _length;

    public int Count => _handles.Count;

    /// <summary>The objects keep the order in which they were added. One that is collected is null.</summary>
    public object? this[int position] => _handles[position].Target;

    public bool Contains(object value) => _length > 0 && SlotOf(value) != 0;

    /// <returns>False if the set already has the object.</returns>
    public bool Add(object value)
    {
        if (2 * Count >= _length)
            Reindex(Math.Max(SmallestIndex, 2 * _length));
        ref int slot = ref SlotOf(value);
        if (slot != 0)
            return false;

        // In this order, no handle is lost if memory runs out.
        _handles.Add(default);
        _handles[Count - 1] = GCHandle.Alloc(value, GCHandleType.Weak);
        slot = Count;
        return true;
    }

    public void Clear()
    {
        while (Count > 0)
        {
            if (_handles.RemoveLast() is { IsAllocated: true } handle)
                handle.Free();
        }

        _length = 0;
    }

    private ref int SlotOf(object value)
    {
        int at = (int)(Hashing.Scatter(RuntimeHelpers.GetHashCode(value)) >> (32 - BitOperations.Log2((uint)_length)));
        while (_index[at] != 0 && this[_index[at] - 1] != value)
            at = (at + 1) & (_length - 1);
        return ref _index[at];
    }

    private void Reindex(int length)
    {
        if (_index.Length < length)
            _index = new int[length];
        else
            Array.Clear(_index, 0, length);
        _length = length;
        for (int position = 0; position < Count; position++)
        {
            if (this[position] is { } value)
                SlotOf(value) = position + 1;
        }
    }
}
