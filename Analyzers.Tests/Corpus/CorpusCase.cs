using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Corpus;

/// <summary>One program of the corpus, with the findings that it must get.</summary>
/// <param name="File">Name of the case file, without its extension.</param>
/// <param name="Name">Name of the case, unique in its file.</param>
/// <param name="Line">One-based line of the case's first source line in its file.</param>
/// <param name="Source">The program without markup.</param>
/// <param name="Expected">What the markup says must be found.</param>
/// <param name="Directives">How the program is compiled and judged.</param>
internal sealed record CorpusCase(
    string File,
    string Name,
    int Line,
    string Source,
    IReadOnlyList<ExpectedFinding> Expected,
    CorpusDirectives Directives)
{
    /// <summary>The line with which another source file of the program begins.</summary>
    public const string NextFile = "\n// next file\n";

    /// <summary>File and case name, as every listing shows it.</summary>
    public string DisplayName => $"{File}/{Name}";

    /// <summary>What samples are drawn by, so that programs which come and go leave the others where they are. The same in every process, unlike the hash of a string.</summary>
    public int Number => DisplayName.Aggregate(17, static (number, letter) => ((number * 31) + letter) & int.MaxValue);

    /// <summary>Where the program's source files stand in <see cref="Source"/>.</summary>
    public IEnumerable<TextSpan> Files()
    {
        var start = 0;
        foreach (var text in Source.Split(NextFile))
        {
            yield return new TextSpan(start, text.Length);
            start += text.Length + NextFile.Length;
        }
    }

    /// <summary>The path under which one of <see cref="Files"/> is compiled.</summary>
    public string PathOf(TextSpan file) => file.Start == 0 ? $"/{DisplayName}.cs" : $"/{DisplayName}.{file.Start}.cs";

    /// <summary>Where a place stands in <see cref="Source"/>; null for one outside of the program.</summary>
    public TextSpan? SpanOf(Location place) => Files()
        .Where(file => PathOf(file) == place.SourceTree?.FilePath)
        .Select(file => (TextSpan?)new TextSpan(file.Start + place.SourceSpan.Start, place.SourceSpan.Length))
        .FirstOrDefault();
}
