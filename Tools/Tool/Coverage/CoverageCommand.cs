using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Coverage;

/// <summary>Prints how many copies of each project are clean, faulty and undecided.</summary>
internal static class CoverageCommand
{
    /// <summary>Returns 0 if the report was printed, whatever its verdicts are, and 1 for bad input.</summary>
    public static Task<int> RunAsync(string[] args, TextWriter output, TextWriter error) =>
        new ToolCommand(
            "Prints how many copies of each project are clean, faulty and undecided.",
            "dotnet run --project Tools/Coverage -c Release -- <solution|project|folder>"
        ).RunAsync(args, output, error, async (path, settings, _) =>
        {
            var report = new CoverageReport(output);
            await foreach (var project in ProjectLoader.LoadAsync(path, settings, new()))
                await report.AddAsync(project);
        });
}
