namespace MemTrace.Tool.Testing;

/// <summary>Where <c>SeparateOutput.targets</c> has sent the instrumented build of a project.</summary>
/// <param name="Root">The folder that stands in for <c>bin</c>. Several builds may share it.</param>
/// <param name="Folder">The output folder inside it.</param>
/// <param name="UsualFolder">The output folder of an ordinary build.</param>
internal sealed record SeparateOutput(string Root, string Folder, string UsualFolder)
{
    private const string RootName = ".memtrace-bin";
    private const string ResultsName = "TestResults";

    /// <summary>Deletes the builds that are recorded in the scratch folder.</summary>
    public static void RemoveAll(string scratchFolder, TextWriter log)
    {
        var outputs = Directory.GetFiles(scratchFolder, "*.output").Select(Read).OfType<SeparateOutput>().ToList();
        foreach (var output in outputs)
            Cleanup.Attempt(() => output.KeepTestResults(log));
        foreach (var output in outputs)
            Cleanup.Attempt(() => Cleanup.DeleteFolder(output.Root));
    }

    /// <summary>Null for a record that an interruption has cut short. That must never name a folder of the user.</summary>
    private static SeparateOutput? Read(string record) =>
        File.ReadAllLines(record) is [var root, var folder, var usual] && Path.GetFileName(root) == RootName
            ? new(root, folder, usual)
            : null;

    /// <summary>Microsoft.Testing.Platform writes its logs beside the tests. MSTest may deploy instrumented assemblies there.</summary>
    private void KeepTestResults(TextWriter log)
    {
        var results = Path.Combine(Folder, ResultsName);
        if (!Directory.Exists(results))
            return;

        var files = Directory
            .GetFiles(results, "*", SearchOption.AllDirectories)
            .Where(file => Path.GetExtension(file) is not (".dll" or ".exe"))
            .ToList();
        foreach (var file in files)
        {
            var destination = Path.Combine(UsualFolder, Path.GetRelativePath(Folder, file));
            Directory.CreateDirectory(Path.GetDirectoryName(destination)!);
            File.Move(file, destination, overwrite: true);
        }

        if (files.Count > 0)
            log.WriteLine($"The test results were moved to {Path.Combine(UsualFolder, ResultsName)}");
    }
}
