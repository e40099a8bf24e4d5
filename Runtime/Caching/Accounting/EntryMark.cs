namespace MemTrace;

/// <summary>Where the payload of one cached entry is counted. A mutable struct: use it by reference.</summary>
internal struct EntryMark
{
    // A slot, or the complement of the number of holders.
    private int _value;

    /// <summary>An entry of <see cref="OwnedArrays"/> that no copy holds.</summary>
    public static EntryMark Owned => new() { _value = ~0 };

    public readonly bool IsOwned => _value < 0;

    /// <summary>Of an owned entry: how many reported copies hold it.</summary>
    public int Holders
    {
        readonly get => ~_value;
        set => _value = ~value;
    }

    /// <summary>
    /// Of an entry in the table: the slot that its data got. It saves a lookup, but is only a hint, because shrinking the
    /// table renumbers the slots.
    /// </summary>
    public readonly int Slot => _value;

    public static EntryMark InTable(int slot) => new() { _value = slot };
}
