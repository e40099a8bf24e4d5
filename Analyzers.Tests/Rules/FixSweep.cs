using MemTrace.Analyzers.Tests.Corpus;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>The programs of the corpus that have findings, as projects to fix them in.</summary>
internal static class FixSweep
{
    // A whole sweep takes minutes; another offset takes another sample.
    public const int Stride = 23;
    public const int Offset = 3;

    /// <summary>In the order of the corpus.</summary>
    public static IEnumerable<CorpusCase> All() =>
        CorpusFile.All.Where(item => item.Expected.Any() && item.Directives is { Known: null, AnnotationLines.Count: 0, Unsafe: false });

    /// <summary>One of so many, whichever by its name.</summary>
    public static IEnumerable<CorpusCase> Sample(int stride = Stride, int offset = Offset) => All().Where(item => item.Number % stride == offset % stride);

    public static Task<FixWorkspace> OpenAsync(CorpusCase item) =>
        FixWorkspace.CreateAsync(item.Source.Split(CorpusCase.NextFile), item.Directives.TopLevel, item.Directives.Options.Values.Contains("all"));
}
