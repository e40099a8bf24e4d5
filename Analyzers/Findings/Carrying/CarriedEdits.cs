using MemTrace.Analyzers.Holders.Reuse;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>The edits since an earlier snapshot whose findings an editor still shows, so that neither engine runs. Immutable.</summary>
/// <remarks>
/// A build never has any. It loads each reference anew, also in a compiler server, and these edits need the very same references.
/// </remarks>
/// <param name="Basis">The analysis of that snapshot.</param>
/// <param name="Files">The files that have changed since.</param>
internal sealed record CarriedEdits(SharedAnalysis Basis, IReadOnlyList<EditedFile> Files)
{
    public static CarriedEdits None(SharedAnalysis analysis) => new(analysis, []);

    /// <summary>Null if the later snapshot needs its own analysis.</summary>
    public static CarriedEdits? Between(SharedAnalysis basis, SharedAnalysis later, CancellationToken cancellation)
    {
        var (old, now) = (basis.Compilation, later.Compilation);
        var differsOnlyInSource =
            Snapshot.HaveSameOptions(old, now)
            && AnalysisCache.AreAlike(basis.Options, later.Options)
            && old.References.SequenceEqual(now.References)
            && old.SyntaxTrees.Count() == now.SyntaxTrees.Count()
            && old.SyntaxTrees.Select(basis.OptionsOf).SequenceEqual(now.SyntaxTrees.Select(later.OptionsOf));
        if (!differsOnlyInSource)
            return null;

        List<EditedFile> files = [];
        foreach (var (before, after) in old.SyntaxTrees.Zip(now.SyntaxTrees, ValueTuple.Create))
        {
            if (before == after)
                continue;
            if (
                new EditCheck(new(basis, before, cancellation), new(later, after, cancellation)).Carried()
                is not { } file
            )
                return null;
            files.Add(file);
        }

        return new(basis, files);
    }

    /// <summary>The findings of the basis in one of today's files, without those whose code is gone.</summary>
    public IEnumerable<Finding> In(SyntaxTree file, DiagnosticDescriptor rule, CancellationToken cancellation) =>
        Files.FirstOrDefault(one => one.After == file) is { } edited
            ? Basis.Findings.In(edited.Before, rule, cancellation).Where(IsStillThere)
            : Basis.Findings.In(file, rule, cancellation);

    /// <summary>Today's place of some code of the basis.</summary>
    public Location Move(Location place) =>
        Files.FirstOrDefault(one => one.Before == place.SourceTree)?.Move(place.SourceSpan) ?? place;

    private bool IsStillThere(Finding finding) =>
        !Move((finding as HolderFinding)?.Call ?? finding.Location).SourceSpan.IsEmpty;
}
