namespace MemTrace.Tool.HeapDumps.Graph;

/// <summary>A list that grows without copying. A <see cref="List{T}"/> of millions leaves as much garbage as it has content.</summary>
internal sealed class ChunkedList<T>
{
    private const int ChunkLength = 1 << 15;

    private readonly List<T[]> _chunks = [];

    public int Count { get; private set; }

    public T this[int index] => _chunks[index / ChunkLength][index % ChunkLength];

    public void Add(T item)
    {
        if (Count % ChunkLength == 0)
            _chunks.Add(new T[ChunkLength]);
        _chunks[^1][Count % ChunkLength] = item;
        Count = checked(Count + 1);
    }

    /// <summary>Reads an item for the last time. A reader that goes in order frees the chunks behind it.</summary>
    public T Consume(int index)
    {
        var item = this[index];
        if (index % ChunkLength == ChunkLength - 1)
            _chunks[index / ChunkLength] = [];
        return item;
    }

    public Slice Between(int start, int end) => new(this, start, end);

    /// <summary>Its own enumerator, so that a loop allocates nothing.</summary>
    public struct Slice(ChunkedList<T> list, int start, int end)
    {
        private int _index = start - 1;

        public readonly T Current => list[_index];

        public bool MoveNext() => ++_index < end;

        public readonly Slice GetEnumerator() => this;
    }
}
