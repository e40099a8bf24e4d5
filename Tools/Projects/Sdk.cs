using System.Diagnostics;

namespace MemTrace.Projects;

/// <summary>Runs the .NET SDK in the folder of a solution or project, so that its <c>global.json</c> applies.</summary>
/// <remarks>Each method throws <see cref="BadInputException"/> with the SDK's own output if the command fails.</remarks>
internal static class Sdk
{
    /// <summary>A warning, such as a new advisory for a package, is no reason to refuse a report.</summary>
    private const string IgnoreWarnings = "-p:TreatWarningsAsErrors=false";

    /// <summary>The locked mode keeps NuGet from rewriting a <c>packages.lock.json</c>.</summary>
    public static Task RestoreAsync(string path) => RunAsync("restore", path, "--locked-mode");

    public static Task BuildAsync(string path) => RunAsync("build", path, "--no-restore");

    private static async Task RunAsync(string verb, string path, string option)
    {
        var start = new ProcessStartInfo(
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            [verb, path, option, IgnoreWarnings, "--verbosity", "quiet", "--nologo", "--disable-build-servers"]
        )
        {
            WorkingDirectory = Path.GetDirectoryName(path),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var output = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(),
            process.StandardError.ReadToEndAsync()
        );
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new BadInputException($"'dotnet {verb}' fails for '{path}':\n{string.Concat(output).Trim()}");
    }
}
