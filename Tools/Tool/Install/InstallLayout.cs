using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>Where an installation may write. All paths are full paths.</summary>
/// <param name="Root">The deepest folder that has the solution and its projects. No file outside of it is changed.</param>
/// <param name="Repository">The root of the Git repository, or else the solution's folder.</param>
/// <param name="Projects">The project files, in any language.</param>
internal sealed record InstallLayout(string Root, string Repository, IReadOnlyList<string> Projects)
{
    /// <summary>A restore may change these.</summary>
    public IEnumerable<string> LockFiles =>
        Projects.SelectMany(project => Directory.GetFiles(Path.GetDirectoryName(project)!, "packages*.lock.json"));

    /// <exception cref="BadInputException">A project is outside the repository.</exception>
    public static InstallLayout Of(string solutionFolder, IEnumerable<string> projectFiles)
    {
        List<string> projects = [.. projectFiles.Where(File.Exists).Distinct().Order(StringComparer.Ordinal)];

        // Without Git, nothing says that a folder above the solution belongs to it. It could be the user's home.
        var repository = Folders.RepositoryOf(solutionFolder) ?? solutionFolder;
        if (projects.Find(project => !Folders.Contains(repository, project)) is { } outside)
            throw new BadInputException(
                $"'{outside}' is outside of '{repository}'. --install changes only files in the Git repository, or else in the solution's folder. "
                    + "Name a solution that is above its projects, or add the package yourself and leave out --install."
            );

        var root = Folders
            .UpFrom(solutionFolder)
            .First(folder => projects.TrueForAll(project => Folders.Contains(folder, project)));
        return new(root, repository, projects);
    }

    /// <summary>The nearest file with one of the names, from a project's folder up to the root. If there is none, the one to create in the root.</summary>
    public string NearestFile(string project, params string[] names) =>
        Folders
            .UpFrom(Path.GetDirectoryName(project))
            .TakeWhile(folder => Folders.Contains(Root, folder))
            .SelectMany(folder => names.Select(name => Path.Combine(folder, name)))
            .FirstOrDefault(File.Exists)
        ?? Path.Combine(Root, names[0]);

    /// <summary>How a file names an entry of the root.</summary>
    public string RelativeTo(string file, string name) =>
        Folders.Relative(Path.GetDirectoryName(file)!, Path.Combine(Root, name));
}
