namespace MemTrace;

/// <summary>
/// Reads lists of holdings in short steps, so that no writer waits for a long list. A holding that exists throughout is
/// read exactly once. Not thread-safe, but several readers may be in one list.
/// </summary>
/// <param name="minimumAge">Younger holdings are left out.</param>
/// <param name="visit">Gets each holding, oldest first, outside of the gate.</param>
internal sealed class HoldingReader(TimeSpan minimumAge, Action<HoldingRecord> visit)
{
    private const int StepLength = 128;

    // This also ends the walk of a list that grows faster than it is read.
    private readonly long _latest = Environment.TickCount64 - (long)minimumAge.TotalMilliseconds;
    private readonly Cursor _cursor = new();
    private HoldingRecord[]? _step;

    /// <summary>The caller must not be inside the gate.</summary>
    public void Read(MemoryTrace node, ref Gate gate, ref HoldingList list)
    {
        if (list.Oldest is null)
            return;

        _step ??= new HoldingRecord[StepLength];
        gate.Enter();
        list.InsertBefore(list.Oldest, _cursor);
        gate.Exit();
        try
        {
            for (int count = StepLength; count == StepLength; )
            {
                gate.Enter();
                count = Advance(node, ref list, _step);
                gate.Exit();
                foreach (HoldingRecord record in _step.AsSpan(0, count))
                    visit(record);
            }
        }
        finally
        {
            gate.Enter();
            list.Remove(_cursor);
            gate.Exit();
        }
    }

    private int Advance(MemoryTrace node, ref HoldingList list, HoldingRecord[] records)
    {
        int count = 0;
        Holding? next = _cursor.Next;
        for (; next is not null && next.TakenAt <= _latest && count < records.Length; next = next.Next)
        {
            if (next.TryDescribe(node, out records[count]))
                count++;
        }

        list.Remove(_cursor);
        list.InsertBefore(next, _cursor);
        return count;
    }

    /// <summary>Keeps the reader's place while the holdings around it are released.</summary>
    private sealed class Cursor : Holding
    {
        // No reader stops at it.
        public Cursor() => TakenAt = long.MinValue;

        public override bool TryDescribe(MemoryTrace node, out HoldingRecord record)
        {
            record = default;
            return false;
        }
    }
}
