using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace MemTrace.Tool.Projects;

/// <summary>Runs the .NET SDK that a solution's <c>global.json</c> asks for, or the newest one if that is not installed.</summary>
internal sealed partial class Sdk : IDisposable
{
    /// <summary>A warning, such as a new advisory for a package, is no reason to refuse a report.</summary>
    private const string IgnoreWarnings = "-p:TreatWarningsAsErrors=false";

    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("memtrace-");
    private readonly Cleanup _scratchRemoval;
    private readonly GlobalJson? _globalJson;

    /// <summary>The working folder decides which SDK runs, wherever the project is.</summary>
    private string _workingFolder;

    private Sdk(SolutionFile file, IReadOnlyDictionary<string, string> properties)
    {
        _scratchRemoval = new(() => Cleanup.DeleteFolder(ScratchFolder));
        (_workingFolder, _globalJson) = (file.Folder, GlobalJson.Find(file.Folder));
        if (file.Solution is { } solution)
            Properties["SolutionDir"] = Path.GetDirectoryName(solution) + Path.DirectorySeparatorChar;
        foreach (var (name, value) in properties)
            Properties[name] = value;
    }

    /// <summary>A temporary folder in which the same SDK applies. It is deleted with this object.</summary>
    public string ScratchFolder => _scratch.FullName;

    /// <summary>Says that another SDK is used than <c>global.json</c> asks for. Null otherwise.</summary>
    public string? Substitution { get; private set; }

    public bool UsesTestingPlatform => _globalJson?.UsesTestingPlatform ?? false;

    /// <summary>The global MSBuild properties of every command.</summary>
    internal Dictionary<string, string> Properties { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <exception cref="BadInputException">No SDK is installed.</exception>
    public static async Task<Sdk> FindAsync(SolutionFile file, IReadOnlyDictionary<string, string> properties)
    {
        var sdk = new Sdk(file, properties);
        try
        {
            await sdk.ChooseAsync();
            return sdk;
        }
        catch
        {
            sdk.Dispose();
            throw;
        }
    }

    /// <summary>The argument that sets a property. MSBuild would split a value at a comma or a semicolon.</summary>
    public static string PropertyArgument(string name, string value) =>
        $"-p:{name}={value.Replace(";", "%3B").Replace(",", "%2C")}";

    /// <summary>Runs a command with the global properties, and returns its exit code.</summary>
    /// <param name="verb">Such as <c>test</c>.</param>
    /// <param name="arguments">They come after the properties.</param>
    /// <param name="onLine">Gets each line of both output streams, one at a time.</param>
    public Task<int> RunAsync(string verb, IEnumerable<string> arguments, Action<string> onLine) =>
        StartAsync([verb, .. Properties.Select(pair => PropertyArgument(pair.Key, pair.Value)), .. arguments], onLine);

    /// <summary>The first line of each error in the output of a command. All of it, if no line is an error of MSBuild.</summary>
    public static List<string> ErrorsIn(IReadOnlyList<string> lines)
    {
        var errors = lines
            .Select(line => ErrorLine().Match(line))
            .Where(match => match.Success)
            .Select(match => match.Groups["error"].Value);
        var details = errors.Any() ? errors : lines.Where(line => !string.IsNullOrWhiteSpace(line));
        return [.. details.Select(line => line.Trim()).Distinct()];
    }

    public static bool IsError(string line) => ErrorLine().IsMatch(line);

    public void Dispose() => _scratchRemoval.Dispose();

    /// <summary>Null on success. The locked mode keeps NuGet from rewriting a <c>packages.lock.json</c>.</summary>
    internal Task<ProjectProblem?> RestoreAsync(string path) => RunQuietlyAsync("restore", path, "--locked-mode");

    /// <summary>Null on success. It writes new packages to a <c>packages.lock.json</c>, also if the project asks for the locked mode.</summary>
    internal Task<ProjectProblem?> RestoreUnlockedAsync(string path) =>
        RunQuietlyAsync("restore", path, "-p:RestoreLockedMode=false");

    /// <summary>Null on success.</summary>
    internal Task<ProjectProblem?> BuildAsync(string path) => RunQuietlyAsync("build", path, "--no-restore");

    /// <summary>The target frameworks of a project that the workspace cannot load. Empty if MSBuild cannot read it either.</summary>
    internal async Task<string[]> FrameworksOfAsync(string project)
    {
        foreach (var property in (string[])["TargetFramework", "TargetFrameworks"])
        {
            List<string> lines = [];
            if (await RunAsync("msbuild", [project, $"-getProperty:{property}"], lines.Add) != 0)
                break;
            var names = string.Concat(lines)
                .Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            if (names.Length > 0)
                return names;
        }

        return [];
    }

    private async Task ChooseAsync()
    {
        var isInstalled = _globalJson?.SdkVersion is null || await StartAsync(["--version"], _ => { }) == 0;
        _globalJson?.CopyTo(ScratchFolder, keepsSdk: isInstalled);
        if (isInstalled)
            return;

        _workingFolder = ScratchFolder;
        List<string> lines = [];
        if (await StartAsync(["--version"], lines.Add) != 0)
            throw new BadInputException($"No .NET SDK can be used:\n{string.Join('\n', lines)}");
        Substitution =
            $"'{_globalJson!.Path}' asks for the .NET SDK {_globalJson.SdkVersion}, which is not installed. The SDK {lines[^1]} is used.";
    }

    private async Task<ProjectProblem?> RunQuietlyAsync(string verb, string path, string option)
    {
        List<string> lines = [];
        string[] arguments =
        [
            path,
            option,
            IgnoreWarnings,
            "--verbosity",
            "quiet",
            "--nologo",
            "--disable-build-servers",
        ];
        if (await RunAsync(verb, arguments, lines.Add) == 0)
            return null;

        return ProjectProblem.OfCommand(verb, lines);
    }

    private async Task<int> StartAsync(IEnumerable<string> arguments, Action<string> onLine)
    {
        var start = new ProcessStartInfo(Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", arguments)
        {
            WorkingDirectory = _workingFolder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,

            // A node that stays alive would keep the output streams open.
            Environment = { ["MSBUILDDISABLENODEREUSE"] = "1", ["DOTNET_NOLOGO"] = "1" },
        };
        using var process = new Process { StartInfo = start };
        try
        {
            process.Start();
        }
        catch (Win32Exception failure)
        {
            throw new BadInputException(
                $"Cannot run '{start.FileName}'. Put the .NET SDK on the PATH. {failure.Message}"
            );
        }

        using var stop = new Cleanup(() => Stop(process));
        await foreach (var line in process.ReadAllLinesAsync())
            onLine(line.Content);
        await process.WaitForExitAsync();
        return process.ExitCode;
    }

    /// <summary>A build that went on would write to folders that are about to be deleted.</summary>
    private static void Stop(Process process)
    {
        if (process.HasExited)
            return;
        process.Kill(entireProcessTree: true);
        process.WaitForExit(TimeSpan.FromSeconds(10));
    }

    /// <summary>An error of MSBuild, between the file that raised it and the project that was built. Its further lines are indented.</summary>
    [GeneratedRegex(@": (?<error>error ?\w*: \S.*?)( \[[^\[\]]+\])?$")]
    private static partial Regex ErrorLine();
}
