using System.Diagnostics;

namespace RaftStore.Tests;

internal static class Signals
{
    /// <summary>Sends a Unix signal by name. <see cref="Process.Signal"/> has no name for STOP, and its number differs between systems.</summary>
    public static async Task SignalAsync(this Process process, string name) =>
        Assert.Equal(0, (await Process.RunAsync("sh", ["-c", $"kill -s {name} {process.Id}"])).ExitCode);
}
