using System.Collections;

namespace MemTrace.Analyzers.Domain;

/// <summary>A map whose keys are values, in the order in which they were added.</summary>
/// <remarks>
/// A state has few entries and is copied at every fork. One array that is searched from the start is faster for that than a hash table.
/// The value of a key may be replaced during an enumeration. Keys may not be added or removed.
/// </remarks>
internal sealed class ValueMap<TKey, TValue> : IEnumerable<KeyValuePair<TKey, TValue>>
    where TKey : Value
{
    private const int SpareEntries = 3;

    private Entry[] _entries = [];

    public int Count { get; private set; }

    public IEnumerable<TKey> Keys => this.Select(entry => entry.Key);

    public IEnumerable<TValue> Values => this.Select(entry => entry.Value);

    public TValue this[TKey key]
    {
        get => _entries[IndexOf(key)].Value;
        set
        {
            var index = IndexOf(key);
            if (index < 0 && Count == _entries.Length)
                Array.Resize(ref _entries, 2 * Count + SpareEntries);
            _entries[index < 0 ? Count++ : index] = new(key.Hash, key, value);
        }
    }

    public bool ContainsKey(TKey key) => IndexOf(key) >= 0;

    public bool TryGetValue(TKey key, [System.Diagnostics.CodeAnalysis.MaybeNullWhen(false)] out TValue value)
    {
        var index = IndexOf(key);
        value = index < 0 ? default : _entries[index].Value;
        return index >= 0;
    }

    public void Remove(TKey key)
    {
        if (IndexOf(key) is not (>= 0 and var index))
            return;

        Array.Copy(_entries, index + 1, _entries, index, --Count - index);
        _entries[Count] = default;
    }

    public ValueMap<TKey, TValue> Clone()
    {
        var clone = new ValueMap<TKey, TValue> { _entries = new Entry[Count + SpareEntries], Count = Count };
        Array.Copy(_entries, clone._entries, Count);
        return clone;
    }

    public Enumerator GetEnumerator() => new(this);

    IEnumerator<KeyValuePair<TKey, TValue>> IEnumerable<KeyValuePair<TKey, TValue>>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private int IndexOf(Value key)
    {
        var (entries, hash) = (_entries, key.Hash);
        for (var i = 0; i < Count; i++)
        {
            if (entries[i].Hash == hash && (ReferenceEquals(entries[i].Key, key) || key.Equals(entries[i].Key)))
                return i;
        }

        return -1;
    }

    private readonly record struct Entry(int Hash, TKey Key, TValue Value);

    public struct Enumerator(ValueMap<TKey, TValue> map) : IEnumerator<KeyValuePair<TKey, TValue>>
    {
        private int _index = -1;

        public readonly KeyValuePair<TKey, TValue> Current => new(map._entries[_index].Key, map._entries[_index].Value);

        readonly object IEnumerator.Current => Current;

        public bool MoveNext() => ++_index < map.Count;

        public void Reset() => _index = -1;

        public readonly void Dispose() { }
    }
}
