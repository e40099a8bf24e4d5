using System.Numerics;
using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>The cost of an object that several entries may reach. It is charged once, while it has a holder.</summary>
/// <remarks>Its cost refers only to shared objects that were made before it, so the counts of holders have no cycle.</remarks>
/// <param name="cost">What it keeps alive.</param>
/// <param name="members">The sorted identity hashes of the objects in it that may be cached themselves.</param>
internal sealed class SharedObject(EntryCost cost, int[] members)
{
    /// <summary>This record, and its place in the table of <see cref="SharedObjectTable"/>.</summary>
    public const int OverheadBytes = 152;

    // One bit for each hash of a key.
    private uint _keys;

    // Null once a second key has reached it.
    private int? _onlyKeyHash;

    public EntryCost Cost { get; } = cost;

    /// <summary>Its bytes with those of the shared objects behind it. One that it reaches in two ways counts twice.</summary>
    public long ReachableBytes { get; } =
        (cost.Shared ?? []).Aggregate(cost.Bytes, (sum, inner) =>
            Math.Min(sum + inner.ReachableBytes, EntrySizer.MaxBytes)
        );

    /// <summary>The charged entries and shared objects that refer to it. Changed under the ledger's lock.</summary>
    public int Holders { get; set; }

    public int PinnedHolders { get; set; }

    /// <summary>The link in the work list of <see cref="CostTotals"/>.</summary>
    public SharedObject? NextToCount { get; set; }

    public bool WasCharged { get; set; }

    /// <summary>Whether it has left the cache. If it comes back, it may have changed.</summary>
    public bool HasLeft => WasCharged && Holders == 0;

    /// <summary>Whether it is taken to live on without the cache. New entries then pay nothing for it.</summary>
    public bool IsApplicationState { get; set; }

    /// <summary>At least so many different keys have reached it.</summary>
    public int KeyCount => BitOperations.PopCount(_keys);

    /// <summary>Whether its cost includes this value, as that of a customer includes each of the customer's orders.</summary>
    public bool Contains(object value) => members.AsSpan().BinarySearch(RuntimeHelpers.GetHashCode(value)) >= 0;

    public bool IsOnlyOfKey(int keyHash) => _onlyKeyHash == keyHash && Holders <= 1;

    public void NoteKey(int keyHash)
    {
        if (_keys == 0)
            _onlyKeyHash = keyHash;
        else if (_onlyKeyHash is { } only && only != keyHash)
            _onlyKeyHash = null;

        uint bit = 1u << (int)(Hashing.Scatter(keyHash) >> 27);
        if ((_keys & bit) == 0)
            Interlocked.Or(ref _keys, bit);
    }
}
