namespace MemTrace.Tool.Tests;

/// <summary>Runs <c>memtrace</c> in this process.</summary>
internal static class ToolRun
{
    /// <summary>What the tool prints. Fails the test if it has another exit code, or prints to the wrong stream.</summary>
    public static async Task<string> OutputAsync(string[] args, int exitCode, bool showsProgress = false)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var actual = await Tool.Program.RunAsync(args, new(output, error));
        Assert.True(actual == exitCode, $"The exit code is {actual}.\n{output}{error}");
        if (exitCode != 0 || !showsProgress)
            Assert.Empty((exitCode == 0 ? error : output).ToString());
        return $"{output}{error}";
    }
}
