using System.Diagnostics;

namespace MemTrace.Tests.Caching;

/// <summary>Another process makes the calls, because it limits its heap.</summary>
public sealed class OutOfMemoryTests
{
    [Fact]
    public async Task CallOnAFullHeap_ChangesAllOrNothing_AndNeverFailsToFreeMemory()
    {
        Assert.SkipUnless(LongTests.AreEnabled, LongTests.SkipReason);
        string subject = Path.Combine(AppContext.BaseDirectory, "MemTrace.Tests.Subject.dll");
        var start = new ProcessStartInfo("dotnet", [subject, "out-of-memory"]) { RedirectStandardOutput = true };
        start.Environment["DOTNET_gcConcurrent"] = "0";
        using Process process = Process.Start(start)!;
        string[] lines;
        try
        {
            // A gate that a failed call did not leave would stop the process for ever.
            string output = await process
                .StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)
                .WaitAsync(TimeSpan.FromMinutes(3), TestContext.Current.CancellationToken);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            lines = output.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        }
        finally
        {
            process.Kill();
        }

        Assert.Equal(0, process.ExitCode);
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
