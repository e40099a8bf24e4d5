using MemTrace.Tool.Baselines;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Fixing;

/// <summary>Lets the fixes see what the baseline accepts, and drops the entries of what they have fixed. It never adds an entry.</summary>
/// <param name="loaded">The solution as it is on disk.</param>
internal sealed class BaselineFix(Solution loaded)
{
    /// <exception cref="BadInputException">A baseline has other content.</exception>
    public Solution WithoutEntries(IEnumerable<SolutionProject> projects)
    {
        var files = projects
            .Select(project => BaselineFile.PathFor(project.Path))
            .Where(path => BaselineFile.Read(path) is not []);
        return loaded.WithDocumentText(
            files.SelectMany(path => loaded.GetDocumentIdsWithFilePath(path)),
            SourceText.From("")
        );
    }

    /// <summary>An entry that the first check did not need stays, because other options may find its warning.</summary>
    /// <exception cref="BadInputException">A baseline cannot be written.</exception>
    public async Task<List<FileEdit>> DropFixedAsync(SolutionResult before, SolutionResult after)
    {
        List<FileEdit> edits = [];
        var files = CheckedBaseline
            .AllOf(before)
            .Join(CheckedBaseline.AllOf(after), old => old.FullPath, now => now.FullPath, ValueTuple.Create);
        foreach (var (old, now) in files)
        {
            var fixedEntries = Baseline
                .NeedsOf(old)
                .Zip(Baseline.NeedsOf(now))
                .Index()
                .Where(needs => needs.Item.Second < needs.Item.First)
                .ToList();
            if (
                fixedEntries is []
                || SolutionEdits.DocumentsOf(old.FullPath, loaded).FirstOrDefault() is not { } document
            )
                continue;
            var (text, root) = (
                await document.GetTextAsync(),
                (CompilationUnitSyntax)(await document.GetSyntaxRootAsync())!
            );
            var entries = BaselineFile.Read(old.FullPath);
            var changes = fixedEntries
                .SelectMany(needs => Shrink(entries[needs.Index], root.AttributeLists[needs.Index], needs.Item.Second))
                .ToList();
            if (changes is [])
                continue;
            edits.Add(new(old.FullPath, text, text.WithChanges(changes)));
            edits[^1].ThrowIfUnwritable();
        }

        return edits;
    }

    /// <summary>Drops an entry, or lowers its number to the findings that are left.</summary>
    private static IEnumerable<TextChange> Shrink(BaselineEntry entry, AttributeListSyntax code, int left) =>
        left == 0 ? [new(TextSpan.FromBounds(code.SpanStart, code.FullSpan.End), "")]
        : left < entry.Max ? [new(code.Span, BaselineFile.WithMax(entry, left).Attribute)]
        : [];
}
