using System.Numerics;
using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>The objects that a walk has visited. Not thread-safe.</summary>
/// <remarks>Unlike a <see cref="HashSet{T}"/>, it is cleared in proportion to its count, so a large value slows no later one.</remarks>
internal sealed class IdentitySet
{
    // Most values have a few objects. To compare them all is faster than to give each a hash code.
    private const int MaxUnindexed = 8;

    private readonly List<object> _items = [];

    // Open addressing in the first _length slots, which is a power of two or zero. A slot has an item's position plus one.
    private int[] _index = [];
    private int _length;

    public int Capacity => _items.Capacity;

    public int Count => _items.Count;

    /// <summary>The objects keep the order in which they were added.</summary>
    public object this[int position] => _items[position];

    public bool Contains(object value) => _length == 0 ? ContainsUnindexed(value) : SlotOf(value) != 0;

    /// <returns>False if the set already has the object.</returns>
    public bool Add(object value)
    {
        if (_items.Count < MaxUnindexed)
            return AddUnindexed(value);

        if (2 * _items.Count >= _length)
            Reindex(4 * _items.Count);
        ref int slot = ref SlotOf(value);
        if (slot != 0)
            return false;

        _items.Add(value);
        slot = _items.Count;
        return true;
    }

    public void Clear()
    {
        _items.Clear();
        _length = 0;
    }

    private bool ContainsUnindexed(object value)
    {
        foreach (object item in _items)
        {
            if (item == value)
                return true;
        }

        return false;
    }

    private bool AddUnindexed(object value)
    {
        if (ContainsUnindexed(value))
            return false;

        _items.Add(value);
        return true;
    }

    private ref int SlotOf(object value)
    {
        int at = (int)(Hashing.Scatter(RuntimeHelpers.GetHashCode(value)) >> (32 - BitOperations.Log2((uint)_length)));
        while (_index[at] != 0 && _items[_index[at] - 1] != value)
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
        for (int position = 0; position < _items.Count; position++)
            SlotOf(_items[position]) = position + 1;
    }
}
