using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Testing;

/// <summary>A run of <c>dotnet test</c> with the sanitizer.</summary>
/// <param name="ExitCode">That of <c>dotnet test</c>. Null if no project could be tested.</param>
/// <param name="Reports">One for each test process.</param>
/// <param name="ReportFolder">Has their files, which the user may want to read.</param>
internal sealed record SanitizedRun(int? ExitCode, IReadOnlyList<SanitizerReport> Reports, string ReportFolder)
{
    public bool HasFailed => ExitCode != 0 || Reports.Any(report => report.Failed);

    public static async Task<SanitizedRun> StartAsync(
        LoadedSolution solution,
        string? framework,
        string[] arguments,
        TextWriter log
    )
    {
        if (await TestedProjects.ChooseAsync(solution, framework) is not { } path)
            return new(null, [], "");

        // A new folder has no reports of earlier runs.
        var (sdk, folder) = (solution.Sdk, Directory.CreateTempSubdirectory("memtrace-reports-").FullName);
        var keepsReports = false;
        using var cleanup = new Cleanup(() =>
        {
            SeparateOutput.RemoveAll(sdk.ScratchFolder, log);
            if (!keepsReports)
                Cleanup.DeleteFolder(folder);
        });
        List<string> all =
        [
            .. sdk.UsesTestingPlatform
                ? [InputFile.IsSolution(path) ? "--solution" : "--project"]
                : Array.Empty<string>(),
            path,
            "--no-restore",
            .. framework is not null ? ["--framework", framework] : Array.Empty<string>(),
            Sdk.PropertyArgument("MemTraceSanitize", "true"),
            Sdk.PropertyArgument("MemTraceSanitizeReports", folder),
            Sdk.PropertyArgument("GeneratePackageOnBuild", "false"),
            Sdk.PropertyArgument("_MemTraceScratchFolder", sdk.ScratchFolder),
            ImportArgument("CustomBeforeMicrosoftCommonTargets", "SeparateOutput.targets"),
            ImportArgument("CustomAfterDirectoryBuildTargets", "AddSanitizer.targets"),
            // The instrumented build is never kept, so there is none to reuse.
            .. arguments.Where(argument => argument != "--no-build"),
        ];
        log.WriteLine("Running the tests");
        var exitCode = await sdk.RunAsync("test", all, log.WriteLine);
        var reports = Directory.GetFiles(folder, "*.json");
        keepsReports = reports.Length > 0;
        return new(
            exitCode,
            [.. reports.Order(StringComparer.Ordinal).Select(SanitizerReport.Read)],
            keepsReports ? folder : ""
        );
    }

    private static string ImportArgument(string property, string file) =>
        Sdk.PropertyArgument(property, Path.Combine(AppContext.BaseDirectory, "sanitizer", file));
}
