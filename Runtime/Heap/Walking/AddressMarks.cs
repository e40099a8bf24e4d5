namespace MemTrace;

/// <summary>A set of objects, as one bit for each address. It keeps none of them alive. Not thread-safe.</summary>
/// <remarks>
/// An object moves only in a collection, and in CoreCLR an object of generation 2 only in a blocking full one.
/// <see cref="MayHaveMoved"/> reports those. One error remains. If a writer drops a marked object and a background collection
/// frees it, a new object at the same address is taken for marked. A reading beside a writer is not exact in any case.
/// </remarks>
internal sealed class AddressMarks
{
    private const int OldGeneration = 2;
    private const int BitsPerWord = 64;
    private const int WordsPerPage = 256;
    private const int BitsPerPage = WordsPerPage * BitsPerWord;

    private readonly Dictionary<nuint, ulong[]> _pages = [];
    private readonly Stack<ulong[]> _idlePages = [];

    // Objects that are allocated together are mostly visited together.
    private (nuint Number, ulong[]? Words) _lastPage;

    // The state of the collector that the marks are known to be valid for.
    private int _fullCollections;
    private long _blockingCollection;
    private int _allCollections;

    public AddressMarks() => Clear();

    /// <summary>Whether the process runs CoreCLR's own collector. Mono's and a standalone one may move objects in any collection.</summary>
    public static bool KnowsAges { get; } = IsBuiltInCollector(GC.MaxGeneration, GC.GetConfigurationVariables());

    /// <summary>Whether the set may have objects of any age. It is then valid only until the next collection.</summary>
    public bool HasYoung { get; private set; }

    // An object has at least three words, so no two start within the same two words.
    private static nuint BytesPerBit => 2 * (nuint)nint.Size;

    // Asking allocates.
    private static long LastBlockingCollection => GC.GetGCMemoryInfo(GCKind.FullBlocking).Index;

    // Mono does not count a full collection for the younger generation.
    private static int AllCollections => GC.CollectionCount(0) + GC.CollectionCount(GC.MaxGeneration);

    public static bool IsBuiltInCollector(int maxGeneration, IReadOnlyDictionary<string, object> settings) =>
        maxGeneration == OldGeneration
        && settings.ContainsKey("ConcurrentGC")
        && settings.GetValueOrDefault("GCName") is null or ""
        && settings.GetValueOrDefault("GCPath") is null or "";

    /// <summary>Large, pinned-heap and frozen objects are old from the start.</summary>
    public static bool IsOld(object value) => KnowsAges && GC.GetGeneration(value) >= OldGeneration;

    public void AllowYoung() => (HasYoung, _allCollections) = (true, AllCollections);

    /// <summary>Marks an object, which must be old unless <see cref="HasYoung"/>. Returns false if it is marked already.</summary>
    public bool Add(object value)
    {
        (nuint page, nuint bit) = Math.DivRem(ObjectAddress.Of(value) / BytesPerBit, BitsPerPage);
        ref ulong word = ref PageAt(page)[bit / BitsPerWord];
        ulong mask = 1UL << (int)(bit % BitsPerWord);
        bool isNew = (word & mask) == 0;
        word |= mask;
        return isNew;
    }

    /// <summary>Whether a collection has run that may move marked objects. No answer of the set is then reliable.</summary>
    public bool MayHaveMoved()
    {
        if (HasYoung && AllCollections != _allCollections)
            return true;

        int fullCollections = GC.CollectionCount(OldGeneration);
        if (fullCollections == _fullCollections)
            return false;
        if (LastBlockingCollection != _blockingCollection)
            return true;

        // Those were background collections.
        _fullCollections = fullCollections;
        return false;
    }

    public void Clear()
    {
        foreach (ulong[] words in _pages.Values)
        {
            Array.Clear(words);
            _idlePages.Push(words);
        }

        _pages.Clear();
        (_lastPage, HasYoung) = (default, false);

        // In this order, a collection between the two makes MayHaveMoved look again.
        _fullCollections = GC.CollectionCount(OldGeneration);
        _blockingCollection = LastBlockingCollection;
    }

    private ulong[] PageAt(nuint number)
    {
        if (_lastPage.Number == number && _lastPage.Words is { } last)
            return last;

        if (!_pages.TryGetValue(number, out ulong[]? words))
            _pages.Add(number, words = _idlePages.TryPop(out ulong[]? idle) ? idle : new ulong[WordsPerPage]);
        _lastPage = (number, words);
        return words;
    }
}
