namespace MemTrace.Hosting;

/// <summary>Gives each charged entry a row, by whose number the queues and heaps refer to it. Not thread-safe.</summary>
/// <remarks>
/// With references as links, each write would change old objects all over the heap, and the next collection would have to
/// scan them. Like the buckets of the real cache, rows are reused and never freed.
/// </remarks>
internal sealed class EntryTable
{
    public const int None = -1;

    // One array would double when memory is short.
    private const int PageBits = 11;
    private const int PageLength = 1 << PageBits;

    private readonly List<(Cell[] Cells, Links[] Links)> _pages = [];

    // Free rows are chained through Links.Newer.
    private int _firstFree = None;

    /// <summary>It may include entries that have just been released.</summary>
    public IEnumerable<TracedEntry> Entries =>
        _pages.SelectMany(page => page.Cells).Select(cell => cell.Entry).OfType<TracedEntry>();

    public TracedEntry EntryAt(int row) => CellAt(row)!;

    public ref Links LinksAt(int row) => ref _pages[row >> PageBits].Links[row & (PageLength - 1)];

    /// <summary>Allocates what the next <see cref="Add"/> needs, so that it cannot fail in the middle of a change.</summary>
    public void EnsureRoom()
    {
        if (_firstFree == None)
            AddPage();
    }

    public void Add(TracedEntry entry)
    {
        entry.Row = _firstFree;
        CellAt(entry.Row) = entry;
        ref Links links = ref LinksAt(entry.Row);
        (_firstFree, links.ExpiryIndex) = (links.Newer, None);
    }

    public void Free(int row)
    {
        CellAt(row) = null;
        (LinksAt(row).Newer, _firstFree) = (_firstFree, row);
    }

    private ref TracedEntry? CellAt(int row) => ref _pages[row >> PageBits].Cells[row & (PageLength - 1)].Entry;

    private void AddPage()
    {
        _pages.Add((new Cell[PageLength], new Links[PageLength]));
        for (int fromEnd = 1; fromEnd <= PageLength; fromEnd++)
            Free(_pages.Count * PageLength - fromEnd);
    }

    /// <summary>The rows of an entry's neighbors in its <see cref="EvictionQueue"/>, and its place in an <see cref="ExpiryHeap"/>.</summary>
    public struct Links
    {
        public int Older;
        public int Newer;
        public int ExpiryIndex;
    }

    // An array of references would check the type at each store.
    private struct Cell
    {
        public TracedEntry? Entry;
    }
}
