using System.Diagnostics;

namespace MemTrace.Tests.Support;

/// <summary>Runs the program in <c>Subject/</c>, for tests that need other settings of the runtime.</summary>
internal static class SubjectProcess
{
    public static string AssemblyPath { get; } = Path.Combine(AppContext.BaseDirectory, "MemTrace.Tests.Subject.dll");

    /// <summary>Returns the lines that it has printed. It must succeed.</summary>
    /// <param name="command">Its argument.</param>
    /// <param name="variables">Environment variables, as <c>NAME=VALUE</c>.</param>
    public static async Task<string[]> RunAsync(string command, params string[] variables)
    {
        var start = new ProcessStartInfo("dotnet", [AssemblyPath, command]) { RedirectStandardOutput = true };
        foreach (string[] parts in variables.Select(variable => variable.Split('=')))
            start.Environment[parts[0]] = parts[1];
        using Process process = Process.Start(start)!;
        try
        {
            // A gate that a failed call did not leave would stop the process for ever.
            string output = await process
                .StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)
                .WaitAsync(TimeSpan.FromMinutes(3), TestContext.Current.CancellationToken);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.Equal(0, process.ExitCode);
            return output.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        }
        finally
        {
            process.Kill();
        }
    }
}
