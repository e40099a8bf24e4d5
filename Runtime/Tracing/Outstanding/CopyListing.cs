using System.Collections;

namespace MemTrace;

/// <summary>
/// The copies of a <see cref="LeakReport"/>, in 16 bytes each. A leak can have millions, and it is listed when memory is
/// short. Thread-safe once it is filled.
/// </summary>
internal sealed class CopyListing : IReadOnlyList<OutstandingCopy>
{
    // Blocks stay out of the large object heap, and growing copies none of them.
    private const int BlockLength = 512;

    private readonly List<Row[]> _blocks = [];
    private readonly List<(CopyOrigin Origin, bool IsReported)> _sources = [];
    private readonly Dictionary<(CopyOrigin Origin, bool IsReported), int> _sourceNumbers = [];

    public int Count { get; private set; }

    public OutstandingCopy this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count, nameof(index));
            (long first, int entries, int source) = _blocks[index / BlockLength][index % BlockLength];
            (CopyOrigin origin, bool isReported) = _sources[source];
            return new(first, first + entries, isReported, origin.FilePath, origin.LineNumber) { Stack = origin.Stack };
        }
    }

    public void Add(HoldingRecord copy)
    {
        var source = (copy.Origin, !copy.IsUnreportedCopy);
        if (!_sourceNumbers.TryGetValue(source, out int number))
        {
            _sourceNumbers.Add(source, number = _sources.Count);
            _sources.Add(source);
        }

        if (Count % BlockLength == 0)
            _blocks.Add(new Row[BlockLength]);
        _blocks[^1][Count++ % BlockLength] = new Row(copy.FirstIndex, copy.Entries, number);
    }

    public IEnumerator<OutstandingCopy> GetEnumerator()
    {
        for (int index = 0; index < Count; index++)
            yield return this[index];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private readonly record struct Row(long FirstIndex, int Entries, int Source);
}
