using System.Collections.Concurrent;
using System.Diagnostics;
using MemTrace.Sanitizer.Testing;

namespace MemTrace.Sanitizer.Reporting;

/// <summary>A fault, with the test and the stack of its first occurrence.</summary>
internal sealed record FaultRecord(Fault Fault, long Count, string? Test, StackTrace? Stack);

/// <summary>The faults of a run. The number of sites bounds its size. The ledger's lock guards it.</summary>
internal sealed class FaultLog
{
    private readonly Dictionary<Fault, FaultRecord> _records = [];

    /// <summary>New faults that no test fails for. They may be taken without the lock.</summary>
    public ConcurrentQueue<Fault> OutsideOfTests { get; } = new();

    public void Add(Fault fault, TestScope? test, StackTrace? stack)
    {
        var record = new FaultRecord(fault, 1, test?.Name, stack);
        test?.FirstFault ??= record;
        if (_records.TryGetValue(fault, out FaultRecord? known))
        {
            _records[fault] = known with { Count = known.Count + 1 };
            return;
        }

        _records.Add(fault, record);
        if (test is null)
            OutsideOfTests.Enqueue(fault);
    }

    public FaultRecord[] ToArray() => [.. _records.Values];
}
