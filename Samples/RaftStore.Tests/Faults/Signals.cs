using System.Diagnostics;

namespace RaftStore.Tests;

internal static class Signals
{
    /// <summary>Sends a Unix signal by name, because the numbers differ between systems.</summary>
    public static async Task SignalAsync(this Process process, string name)
    {
        using var shell = Process.Start("sh", ["-c", $"kill -s {name} {process.Id}"]);
        await shell.WaitForExitAsync();
        Assert.Equal(0, shell.ExitCode);
    }
}
