namespace MemTrace.Sanitizer.Running;

/// <summary>The MSBuild properties of the running program. Its build writes them to a file, one on each line.</summary>
internal sealed record Settings(string Project, string Framework, bool LeaksAreErrors, string ReportFolder)
{
    public const string FileName = "MemTrace.Sanitizer.settings";

    /// <summary>Reads the file in the first folder that has one.</summary>
    public static Settings Read(params string[] folders)
    {
        string path = folders.Select(folder => Path.Combine(folder, FileName)).FirstOrDefault(File.Exists)
            ?? throw new InvalidOperationException(
                $"This code was built with MemTraceSanitize=true, but the program in '{folders[0]}' was not, so a fault might not fail the run. "
                    + "Add the package MemTrace.Analyzers to the test project or app too."
            );

        if (
            File.ReadAllLines(path)
            is not [string project, string framework, string leaks and ("report" or "error"), string reports]
        )
            throw new InvalidOperationException($"'{path}' is damaged. Build again with MemTraceSanitize=true.");

        return new Settings(project, framework, leaks == "error", Path.Combine(Path.GetDirectoryName(path), reports));
    }
}
