using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>A set of old objects, as one bit for each address. It keeps none of them alive. Not thread-safe.</summary>
/// <remarks>
/// <para>
/// This is safe because an address is only a number here. Nothing is read or written through it, and it never becomes a
/// reference again. A wrong address can give a wrong sum, and nothing worse.
/// </para>
/// <para>
/// The sum is right because CoreCLR's collector moves an object of generation 2 only in a blocking full collection, which
/// <see cref="MayHaveMoved"/> reports. One error remains. If a writer drops a marked object and a background collection frees
/// it, a new object at the same address is taken for marked. A reading beside a writer is not exact in any case.
/// </para>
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

    public AddressMarks() => Clear();

    /// <summary>Whether the process runs CoreCLR's own collector. Mono's and a standalone one may move objects at other times.</summary>
    public static bool AreSupported { get; } = IsBuiltInCollector(GC.MaxGeneration, GC.GetConfigurationVariables());

    // An object has at least three words, so no two start within the same two words.
    private static nuint BytesPerBit => 2 * (nuint)nint.Size;

    // Asking allocates.
    private static long LastBlockingCollection => GC.GetGCMemoryInfo(GCKind.FullBlocking).Index;

    public static bool IsBuiltInCollector(int maxGeneration, IReadOnlyDictionary<string, object> settings) =>
        maxGeneration == OldGeneration
        && settings.ContainsKey("ConcurrentGC")
        && settings.GetValueOrDefault("GCName") is null or ""
        && settings.GetValueOrDefault("GCPath") is null or "";

    /// <summary>Whether an object may be added. Large, pinned-heap and frozen objects are old from the start.</summary>
    public static bool IsOld(object value) => GC.GetGeneration(value) >= OldGeneration;

    /// <summary>Marks an object that <see cref="IsOld"/> has accepted. Returns false if it is marked already.</summary>
    /// <remarks>It is not inlined, so that the address cannot be taken before that test, while the object could still move.</remarks>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public bool Add(object value)
    {
        nuint address = Unsafe.As<object, nuint>(ref value);
        (nuint page, nuint bit) = Math.DivRem(address / BytesPerBit, BitsPerPage);
        ref ulong word = ref PageAt(page)[bit / BitsPerWord];
        ulong mask = 1UL << (int)(bit % BitsPerWord);
        bool isNew = (word & mask) == 0;
        word |= mask;
        return isNew;
    }

    /// <summary>Whether a blocking full collection has run since <see cref="Clear"/>. No answer of the set is then reliable.</summary>
    public bool MayHaveMoved()
    {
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
        _lastPage = default;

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
