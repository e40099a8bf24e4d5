using MemTrace.Tests.Support;

namespace MemTrace.Heaps.Tests;

/// <summary>Another process makes the calls, because it limits its heap.</summary>
public sealed class OutOfMemoryTests
{
    [Fact, LongTest]
    public async Task CallOnAFullHeap_ChangesAllOrNothing_AndNeverFailsToFreeMemory()
    {
        string[] lines = await SubjectProcess.RunAsync("out-of-memory", "DOTNET_gcConcurrent=0");

        Assert.All(lines, line => Assert.Contains(" intact ", line, StringComparison.Ordinal));
        HashSet<string> failed =
        [
            .. lines.Select(line => line.Split(' ')).Where(words => words[1] == "threw").Select(words => words[0]),
        ];
        Assert.Superset(
            new HashSet<string> { "Append", "Overwrite", "Prepend", "CopyRange", "CopyOf", "Report" },
            failed
        );
        Assert.Empty(failed.Intersect(["Release", "CompactTo", "Evict", "TruncateFrom", "Reset"]));
    }
}
