using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Testing;

/// <summary>A run of <c>dotnet test</c> with the sanitizer.</summary>
/// <param name="ExitCode">That of <c>dotnet test</c>. Null if no project could be tested.</param>
/// <param name="Reports">One for each test process.</param>
/// <param name="ReportFolder">Has their files, which the user may want to read.</param>
internal sealed record SanitizedRun(int? ExitCode, IReadOnlyList<SanitizerReport> Reports, string ReportFolder)
{
    public bool HasFailed => ExitCode != 0 || Reports.Any(report => report.Failed);

    /// <summary>Tests the projects that have restored, since one that has not would stop the whole run.</summary>
    public static async Task<SanitizedRun> StartAsync(
        LoadedSolution solution,
        string? framework,
        string[] arguments,
        TextWriter log
    )
    {
        var (sdk, path) = (solution.Sdk, solution.File.Path);
        var usable = solution
            .Projects.Where(project => project is { Problems: [], SkipReason: null })
            .Where(project =>
                framework is null || project.Frameworks.Contains(framework, StringComparer.OrdinalIgnoreCase)
            )
            .Select(project => project.Path)
            .ToList();
        if (usable.Count == 0)
            return new(null, [], "");
        if (usable.Count < solution.Projects.Count)
        {
            path = Path.Combine(sdk.ScratchFolder, "Tested.slnf");
            solution.File.WriteFilter(path, usable);
        }

        // A new folder has no reports of earlier runs.
        var folder = Directory.CreateTempSubdirectory("memtrace-reports-").FullName;
        List<string> all =
        [
            .. sdk.UsesTestingPlatform
                ? [InputFile.IsProject(path) ? "--project" : "--solution"]
                : Array.Empty<string>(),
            path,
            "--no-restore",
            .. framework is not null ? ["--framework", framework] : Array.Empty<string>(),
            Sdk.PropertyArgument("MemTraceSanitize", "true"),
            Sdk.PropertyArgument("MemTraceSanitizeReports", folder),
            Sdk.PropertyArgument(
                "CustomAfterDirectoryBuildTargets",
                Path.Combine(AppContext.BaseDirectory, "sanitizer", "AddSanitizer.targets")
            ),
            .. arguments,
        ];
        log.WriteLine("Running the tests");
        var exitCode = await sdk.RunAsync("test", all, log.WriteLine);
        if (Directory.GetFileSystemEntries(folder) is [])
        {
            Directory.Delete(folder);
            return new(exitCode, [], "");
        }

        return new(
            exitCode,
            [.. Directory.GetFiles(folder, "*.json").Order(StringComparer.Ordinal).Select(SanitizerReport.Read)],
            folder
        );
    }
}
