using System.Numerics;

namespace MemTrace;

/// <summary>
/// What one cache keeps for reuse, within one budget: the accounts and records of released copies, and buffers for
/// copied payload. Used only inside the cache's gate.
/// </summary>
internal sealed class ReusePool(long maxIdleBytes)
{
    // A small copy does not get a much larger array, because the whole array would be charged to it.
    private const int LargestWaste = 4;
    private const int SmallestWasted = 16;
    private const int AccountsSearched = 8;

    private long _maxIdleBytes = maxIdleBytes;
    private PayloadPool _payload;

    // Linked by CopyAccount.Next.
    private CopyAccount? _oldestAccount;
    private CopyAccount? _newestAccount;

    public long IdleBytes { get; private set; }

    public long StorageBytes => _payload.StorageBytes;

    /// <summary>An account, and a cleared array with room for <paramref name="count"/> records.</summary>
    public (CopyAccount Account, LogEntry[] Records) RentCopy(int count)
    {
        CopyAccount? previous = null;
        CopyAccount? account = _oldestAccount;
        for (int searched = 0; account is not null && searched < AccountsSearched; searched++)
        {
            LogEntry[] records = account.IdleRecords!;
            if (records.Length >= count && records.Length <= Math.Max(SmallestWasted, (long)count * LargestWaste))
            {
                Remove(previous, account);
                return (account, records);
            }

            (previous, account) = (account, (CopyAccount?)account.Next);
        }

        return (new CopyAccount(), new LogEntry[BitOperations.RoundUpToPowerOf2((uint)count)]);
    }

    /// <summary>Keeps an account with its cleared records if they fit. Older ones make room.</summary>
    public void ReturnCopy(CopyAccount account, LogEntry[] records)
    {
        long bytes = SizeOf(records);
        if (bytes > _maxIdleBytes)
            return;

        while (_oldestAccount is not null && bytes > _maxIdleBytes - IdleBytes)
            Remove(null, _oldestAccount);
        if (bytes > _maxIdleBytes - IdleBytes)
            return;

        IdleBytes += bytes;
        account.IdleRecords = records;
        if (_newestAccount is null)
            _oldestAccount = account;
        else
            _newestAccount.Next = account;
        _newestAccount = account;
    }

    /// <summary>The same entry, with its payload in a buffer that belongs to the cache.</summary>
    public LogEntry CopyPayload(in LogEntry entry)
    {
        if (entry.PayloadLength == 0)
            return entry;

        int length = PayloadPool.LengthFor((int)entry.PayloadLength);
        byte[]? buffer = _payload.Take(length);
        if (buffer is not null)
            IdleBytes -= HeapSize.OfBytes(length);
        return entry.CopiedTo(buffer ?? GC.AllocateUninitializedArray<byte>(length));
    }

    /// <summary>Keeps a buffer of <see cref="CopyPayload"/> if it fits. Lengths that are out of use make room.</summary>
    public bool TryKeep(byte[] buffer)
    {
        long bytes = HeapSize.OfBytes(buffer.Length);
        if (bytes > _maxIdleBytes || !PayloadPool.Keeps(buffer.Length))
            return false;

        while (bytes > _maxIdleBytes - IdleBytes)
        {
            long dropped = _payload.DropOldestExcept(buffer.Length);
            if (dropped == 0)
                return false;
            IdleBytes -= dropped;
        }

        try
        {
            _payload.Put(buffer, buffer.Length);
        }
        catch (OutOfMemoryException)
        {
            // The caller is in the middle of dropping entries, and can do without the pool.
            return false;
        }

        IdleBytes += bytes;
        return true;
    }

    public void Clear() => (_oldestAccount, _newestAccount, _payload, IdleBytes) = (null, null, default, 0);

    /// <summary>Empties the pool, and keeps nothing from now on.</summary>
    public void Close()
    {
        _maxIdleBytes = 0;
        Clear();
    }

    private static long SizeOf(LogEntry[] records) => ObjectSizes.CopyAccount + HeapSize.OfArray(records);

    private void Remove(CopyAccount? previous, CopyAccount account)
    {
        if (previous is null)
            _oldestAccount = (CopyAccount?)account.Next;
        else
            previous.Next = account.Next;
        if (account.Next is null)
            _newestAccount = previous;

        IdleBytes -= SizeOf(account.IdleRecords!);
        (account.Next, account.IdleRecords) = (null, null);
    }
}
