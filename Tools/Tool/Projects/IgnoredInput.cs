using MemTrace.Analyzers.Contracts;

namespace MemTrace.Tool.Projects;

/// <summary>Names the files and projects that a user may expect a command to read, and says how to include them.</summary>
internal static class IgnoredInput
{
    /// <summary>The start of MEMTRACE03. The workspace gives the messages of MSBuild without their codes.</summary>
    private const string MisnamedFile = "MemTrace does not read";

    /// <summary>The annotation files with a wrong name, and those that no project reads in the folders from each project up to the solution.</summary>
    public static IEnumerable<string> AnnotationFiles(IReadOnlyList<LoadedProject> projects, string solutionFolder)
    {
        var misnamed =
            from project in projects
            from message in project.BuildMessages
            where message.Contains(MisnamedFile, StringComparison.Ordinal)
            select $"{NameOf(project)}: {message}";
        var read = projects
            .SelectMany(project => project.Options.AdditionalFiles)
            .Where(AnnotationFile.IsAnnotationFile)
            .Select(file => Path.GetFullPath(file.Path));
        var unread = projects
            .SelectMany(project => FoldersBetween(project.Path, solutionFolder))
            .Distinct()
            .SelectMany(folder => Directory.GetFiles(folder, "MemTrace.Annotations*.txt"))
            .Except(read)
            .Order(StringComparer.Ordinal)
            .Select(file =>
                $"No checked project reads '{Path.GetRelativePath(solutionFolder, file)}'. Move it beside the project that declares its members, "
                + "list it in AdditionalFiles, or pass it to 'check' and 'map' with --annotations."
            );
        return misnamed.Distinct().Concat(unread);
    }

    /// <summary>A package can set <c>IsTestProject</c>, so the projects that have it are named too.</summary>
    public static IEnumerable<string> TestProjects(IEnumerable<LoadedProject> projects)
    {
        var names = projects
            .DistinctBy(project => project.Path)
            .Where(project => project.IsTest)
            .Select(NameOf)
            .ToList();
        if (names.Count > 0)
            yield return $"Taken for tests, so neither checked nor searched for caches: {string.Join(", ", names)}. "
                + "To include a project, set <IsTestProject>false</IsTestProject> in it.";
    }

    private static IEnumerable<string> FoldersBetween(string project, string solutionFolder) =>
        Folders
            .UpFrom(Path.GetDirectoryName(project))
            .TakeWhile(folder => Folders.Contains(solutionFolder, folder))
            .Append(solutionFolder);

    private static string NameOf(LoadedProject project) => Path.GetFileNameWithoutExtension(project.Path);
}
