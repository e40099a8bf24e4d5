using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>Where an installation may write. All paths are full paths.</summary>
/// <param name="Root">The deepest folder that has the solution and its projects. No file outside of it is changed.</param>
/// <param name="Repository">The root of the Git repository, or else <paramref name="Root"/>.</param>
/// <param name="Projects">The project files, in any language.</param>
internal sealed record InstallLayout(string Root, string Repository, IReadOnlyList<string> Projects)
{
    /// <exception cref="BadInputException">A project is outside the repository.</exception>
    public static InstallLayout Of(string solutionFolder, IEnumerable<string> projectFiles)
    {
        List<string> projects = [.. projectFiles.Where(File.Exists).Distinct().Order(StringComparer.Ordinal)];
        var repository = FoldersFrom(solutionFolder)
            .FirstOrDefault(folder => Path.Exists(Path.Combine(folder, ".git")));
        var root = FoldersFrom(solutionFolder)
            .Where(folder => repository is null || IsIn(repository, folder))
            .FirstOrDefault(folder => projects.TrueForAll(project => IsIn(folder, project)));
        if (root is not null)
            return new(root, repository ?? root, projects);

        var limit = repository ?? solutionFolder;
        throw new BadInputException(
            $"'{projects.Find(project => !IsIn(limit, project))}' is outside of '{limit}', and --install changes no file there. "
                + "Add the package MemTrace to each project yourself, and run 'memtrace init'."
        );
    }

    public static bool IsIn(string folder, string path) =>
        Path.GetRelativePath(folder, path) is var relative
        && !Path.IsPathRooted(relative)
        && relative.Split(Path.DirectorySeparatorChar)[0] != "..";

    /// <summary>The folder, and then each one above it.</summary>
    public static IEnumerable<string> FoldersFrom(string? folder)
    {
        for (; folder is not null; folder = Path.GetDirectoryName(folder))
            yield return folder;
    }

    /// <summary>The nearest file with one of the names, from a project's folder up to the root. If there is none, the one to create in the root.</summary>
    public string NearestFile(string project, params string[] names) =>
        FoldersFrom(Path.GetDirectoryName(project))
            .TakeWhile(folder => IsIn(Root, folder))
            .SelectMany(folder => names.Select(name => Path.Combine(folder, name)))
            .FirstOrDefault(File.Exists)
        ?? Path.Combine(Root, names[0]);

    /// <summary>How a file names an entry of the root.</summary>
    public string RelativeTo(string file, string name) =>
        Path.GetRelativePath(Path.GetDirectoryName(file)!, Path.Combine(Root, name))
            .Replace(Path.DirectorySeparatorChar, '/');
}
