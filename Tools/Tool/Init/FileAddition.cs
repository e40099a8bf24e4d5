using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Init;

/// <summary>New lines for the annotation file beside a project.</summary>
internal sealed record FileAddition(LoadedProject Project, IReadOnlyList<ProposedLine> Lines)
{
    public const string FileName = "MemTrace.Annotations.txt";

    private const string Header = "# To reject a line, put '# ' before it. 'memtrace init' adds a deleted line again.";

    public string Path => PathFor(Project);

    /// <summary>The lines under their reasons. Each group starts with an empty line.</summary>
    public IEnumerable<string> Content =>
        from line in Lines
        group line.Proposal.IsSure ? line.Text : $"# {line.Text}" by (
            line.Proposal.Reason,
            line.Proposal.Doubt
        ) into same
        let doubt = same.Key.Doubt is null ? null : $"# {same.Key.Doubt}"
        from text in new[] { "", $"# {same.Key.Reason}", doubt }.OfType<string>().Concat(same)
        select Words.Printable(text);

    /// <summary>Empty if there is no file.</summary>
    public static string ReadExisting(LoadedProject project) =>
        File.Exists(PathFor(project)) ? InputFile.Read(PathFor(project)) : "";

    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public static FileChange AppendAll(string path, IEnumerable<FileAddition> additions)
    {
        var file = UserFile.Read(path);
        var (start, newLine) = file.Text is "" ? (Header, Environment.NewLine) : (file.Text, file.NewLine);
        var lines = additions.SelectMany(addition => addition.Content).Select(line => line + newLine);
        return file.ChangeTo(start + (start.EndsWith('\n') ? "" : newLine) + string.Concat(lines));
    }

    private static string PathFor(LoadedProject project) =>
        System.IO.Path.Combine(System.IO.Path.GetDirectoryName(project.Path)!, FileName);
}
