using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Decides a case of the corpus in other styles: it must get the same rules, wherever in it. Thread-safe.</summary>
internal static class StyleCheck
{
    /// <summary>The case in all the styles at once, and only where that is decided wrong in each by itself.</summary>
    /// <returns>The wrong verdicts; null where the styles change nothing, or make a program that does not compile.</returns>
    public static async Task<IReadOnlyList<CorpusVerdict>?> MovedAsync(CorpusCase @case, IReadOnlyList<Style> styles, CancellationToken cancellationToken)
    {
        // Where any call may throw, another call is another path.
        styles = [.. styles.Where(style => style.Name is not ("StatementsLogged" or "LoggedAtEnd") || @case.Directives.Options.Count == 0)];
        var styled = InStyles(@case, styles);
        if (styled.Source == @case.Source)
            return null;
        var verdict = await CorpusAnalysis.JudgeAsync(styled, cancellationToken).ConfigureAwait(false);
        if (verdict.IsRight)
            return [];
        var compiles = verdict.Failures.IsEmpty || CorpusAnalysis.Compile(styled, cancellationToken).Failures.IsEmpty;
        var alone = new List<IReadOnlyList<CorpusVerdict>?>();
        foreach (var style in styles.Count > 1 ? styles : [])
            alone.Add(await MovedAsync(@case, [style], cancellationToken).ConfigureAwait(false));
        var moved = alone.SelectMany(verdicts => verdicts ?? []).ToArray();
        return moved.Length > 0 ? moved : compiles ? [verdict] : alone.Any(verdicts => verdicts is not null) ? [] : null;
    }

    /// <summary>Whether other styles of the case say anything: it is decided right, and nothing but its source names what is in it.</summary>
    public static bool AppliesTo(CorpusCase @case) =>
        @case.Directives is { Known: null, AnnotationLines.Count: 0 } && !@case.Source.Contains(CorpusCase.NextFile, StringComparison.Ordinal) && !@case.Source.Contains('#', StringComparison.Ordinal);

    private static CorpusCase InStyles(CorpusCase @case, IReadOnlyList<Style> styles)
    {
        var styled = @case;
        SemanticModel? model = null;
        foreach (var style in styles)
        {
            model ??= ModelOf(styled);
            if (style.Apply(model).ToFullString() is var source && source != styled.Source)
                (styled, model) = (styled with { Source = source }, null);
        }

        return styled with
        {
            Name = $"{@case.Name}, {string.Join('+', styles.Select(style => style.Name))}",
            Line = 1,
            Expected = [.. @case.Expected.Select(mark => mark with { Span = new TextSpan(0, styled.Source.Length) })],
            Directives = @case.Directives with { Sayings = [] },
        };
    }

    private static SemanticModel ModelOf(CorpusCase @case)
    {
        var (compilation, tree) = CorpusCompiler.Compile(@case);
        return compilation.GetSemanticModel(tree);
    }
}
