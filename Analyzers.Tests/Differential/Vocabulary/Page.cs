using MemTrace;
using MemTrace.Analyzers.Tests.Differential.Execution;

namespace Vocabulary;

/// <summary>A copy that is not disposable. The trace releases it.</summary>
public class Page : LedgerCopy
{
    /// <inheritdoc/>
    public override bool HasReleaseHalf => true;

    /// <summary>All its bytes.</summary>
    [MemoryBytes]
    public long TotalBytes => Amount.Of(this, MemoryPortion.All);

    /// <summary>How many records it has.</summary>
    public int Count => HasRecords() ? 2 : 0;
}
