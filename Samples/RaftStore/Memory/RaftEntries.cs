using System.Collections;
using DotNext.Net.Cluster.Consensus.Raft;
using MemTrace;

namespace RaftStore;

/// <summary>A copy as DotNext reads it. It is valid until the copy is released.</summary>
internal readonly struct RaftEntries(IReadOnlyList<LogEntry> entries) : IReadOnlyList<BinaryLogEntry>
{
    public int Count => entries.Count;

    public BinaryLogEntry this[int index] => Convert(entries[index]);

    public IEnumerator<BinaryLogEntry> GetEnumerator() => entries.Select(Convert).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static BinaryLogEntry Convert(LogEntry entry) => new() { Term = entry.Term, Content = entry.Data };
}
