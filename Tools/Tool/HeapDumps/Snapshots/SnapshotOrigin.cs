using System.Globalization;

namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <param name="Source">The process or the file, as the subject of a sentence.</param>
/// <param name="Time">When the dump was written.</param>
internal sealed record SnapshotOrigin(string Source, DateTimeOffset Time)
{
    public string Text =>
        string.Create(CultureInfo.InvariantCulture, $"{Source}, {Time.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC.");
}
