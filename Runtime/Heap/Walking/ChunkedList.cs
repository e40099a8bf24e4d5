using System.Collections;

namespace MemTrace;

/// <summary>A list that leaves no garbage when it grows, and has no array on the large object heap. Not thread-safe.</summary>
internal sealed class ChunkedList<T> : IEnumerable<T>
{
    private const int ChunkBits = 12;
    private const int ChunkLength = 1 << ChunkBits;

    // Most lists stay short, so the first chunk starts small.
    private Slot[][] _chunks = [new Slot[4]];
    private int _capacity = 4;

    public int Count { get; private set; }

    public ref T this[int index] => ref _chunks[index >> ChunkBits][index & (ChunkLength - 1)].Value;

    public void Add(T value)
    {
        if (Count == _capacity)
            Grow();
        this[Count++] = value;
    }

    public T RemoveLast()
    {
        ref T slot = ref this[--Count];
        T value = slot;
        slot = default!;
        return value;
    }

    public void Clear()
    {
        while (Count > 0)
            RemoveLast();
    }

    public IEnumerator<T> GetEnumerator()
    {
        for (int at = 0; at < Count; at++)
            yield return this[at];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private void Grow()
    {
        if (_capacity < ChunkLength)
        {
            Array.Resize(ref _chunks[0], 4 * _capacity);
            _capacity = _chunks[0].Length;
            return;
        }

        int chunk = _capacity >> ChunkBits;
        if (chunk == _chunks.Length)
            Array.Resize(ref _chunks, 2 * chunk);
        _chunks[chunk] = new Slot[ChunkLength];
        _capacity += ChunkLength;
    }

    // An array of structs needs no type check for a store.
    private struct Slot
    {
        public T Value;
    }
}
