using System.Diagnostics;

namespace MemTrace.Testing;

/// <summary>Runs a program for a test.</summary>
public static class ChildProcess
{
    /// <summary>Returns the lines that it has printed. It must succeed.</summary>
    public static async Task<string[]> RunAsync(ProcessStartInfo start)
    {
        CancellationToken token = TestContext.Current.CancellationToken;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using Process process = Process.Start(start)!;
        try
        {
            Task<string> output = process.StandardOutput.ReadToEndAsync(token);
            Task<string> errors = process.StandardError.ReadToEndAsync(token);

            // A gate that a failed call did not leave would stop the process for ever.
            await Task.WhenAll(output, errors, process.WaitForExitAsync(token))
                .WaitAsync(TimeSpan.FromMinutes(10), token);
            Assert.True(process.ExitCode == 0, $"{await errors}{await output}The exit code is {process.ExitCode}.");
            return (await output).Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        }
        finally
        {
            process.Kill();
        }
    }
}
