using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>Puts files back as they were, unless <see cref="Keep"/> is called before its disposal. A signal such as Ctrl+C does the same.</summary>
internal sealed class FileBackup : IDisposable
{
    private readonly Dictionary<string, byte[]?> _contents;
    private readonly List<string> _newFolders;
    private readonly Cleanup _rollback;
    private bool _isKept;

    /// <param name="paths">The files that may be changed or created. Only their own folders may be missing.</param>
    public FileBackup(IEnumerable<string> paths)
    {
        _contents = paths.Distinct().ToDictionary(path => path, ContentOf);
        _newFolders = [.. _contents.Keys.Select(path => Path.GetDirectoryName(path)!).Where(IsMissing).Distinct()];
        _rollback = new(RollBack);

        static bool IsMissing(string folder) => !Path.Exists(folder);
    }

    public void Keep() => _isKept = true;

    public void Dispose() => _rollback.Dispose();

    private static byte[]? ContentOf(string path) => File.Exists(path) ? InputFile.ReadBytes(path) : null;

    private void RollBack()
    {
        if (_isKept)
            return;
        foreach (var (path, content) in _contents)
        {
            try
            {
                PutBack(path, content);
            }
            catch (BadInputException failure)
            {
                // The other files are still worth putting back.
                Console.Error.WriteLine($"A change was not undone. {failure.Message}");
            }
        }

        foreach (var folder in _newFolders.Where(Directory.Exists))
            Directory.Delete(folder);
    }

    private static void PutBack(string path, byte[]? content)
    {
        if (content is null && File.Exists(path))
            OutputFile.Delete(path);
        else if (content is not null && ContentOf(path)?.SequenceEqual(content) != true)
            OutputFile.Save(new FileChange(path, content));
    }
}
