namespace MemTrace.Tool.Projects;

/// <summary>Finds and reads the files that a command line names.</summary>
internal static class InputFile
{
    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public static string Read(string path) => Read(path, File.ReadAllText);

    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public static byte[] ReadBytes(string path) => Read(path, File.ReadAllBytes);

    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public static T Read<T>(string path, Func<string, T> read)
    {
        try
        {
            return read(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"Cannot read '{path}'. {CauseOf(failure, path)}");
        }
    }

    /// <summary>Why a file could not be opened. For a folder, .NET says only that access is denied.</summary>
    public static string CauseOf(Exception failure, string path) =>
        Directory.Exists(path) ? "It is a folder. Name a file." : failure.Message;

    /// <summary>The full path of the file itself, behind any symbolic links.</summary>
    public static string TargetOf(string path) =>
        new FileInfo(path) is { LinkTarget: not null } link
            ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName
            : Path.GetFullPath(path);

    public static bool IsProject(string path) => Path.GetExtension(path).ToLowerInvariant() is ".csproj";

    /// <summary>The SDK builds a C# file as a file-based app, with a project that it makes from the file's <c>#:</c> lines.</summary>
    public static bool IsApp(string path) => Path.GetExtension(path).ToLowerInvariant() is ".cs";

    public static bool IsSolution(string path) =>
        Path.GetExtension(path).ToLowerInvariant() is ".sln" or ".slnx" or ".slnf";

    /// <summary>The full path of a solution, a project or a file-based app. A folder stands for its only solution, or else its only filter or project.</summary>
    /// <exception cref="BadInputException">There is none, or more than one.</exception>
    public static string FindSolutionOrProject(string path)
    {
        if (File.Exists(path))
        {
            return IsSolution(path) || IsProject(path) || IsApp(path)
                ? Path.GetFullPath(path)
                : throw new BadInputException($"'{path}' is not a solution, a C# project or a C# file.");
        }

        if (!Directory.Exists(path))
            throw new BadInputException($"'{path}' does not exist.");

        var files = Directory.GetFiles(path).Order(StringComparer.Ordinal).ToList();
        Predicate<string>[] kinds = [file => IsSolution(file) && !IsFilter(file), IsFilter, IsProject];
        return (kinds.Select(files.FindAll).FirstOrDefault(found => found.Count > 0) ?? []) switch
        {
            [] => throw new BadInputException($"The folder '{path}' has no solution and no C# project."),
            [var only] => Path.GetFullPath(only),
            var several => throw new BadInputException(
                $"The folder '{path}' has {string.Join(", ", several.Select(Path.GetFileName))}. Name one of them."
            ),
        };
    }

    private static bool IsFilter(string path) => Path.GetExtension(path).ToLowerInvariant() is ".slnf";
}
