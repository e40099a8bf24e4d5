namespace MemTrace.Analyzers.Tests.Tools;

/// <summary>Runs a tool in this process.</summary>
internal static class ToolRun
{
    /// <summary>What the tool prints. Fails the test if it has another exit code, or prints to the wrong stream.</summary>
    public static async Task<string> OutputAsync(
        Func<string[], TextWriter, TextWriter, Task<int>> tool,
        string[] args,
        int exitCode
    )
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var actual = await tool(args, output, error);
        Assert.True(actual == exitCode, $"The exit code is {actual}.\n{output}{error}");
        Assert.Empty((exitCode == 0 ? error : output).ToString());
        return $"{output}{error}";
    }
}
