using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>All inputs of a project's holder analysis at one time.</summary>
/// <param name="Compilation">The project as the editor has it.</param>
/// <param name="Options">Its additional files and build properties.</param>
/// <param name="Linked">What is made of both.</param>
internal sealed record Snapshot(Compilation Compilation, AnalyzerOptions Options, LinkedProjects Linked)
{
    private IEnumerable<SyntaxTree> Files => Linked.Projects.SelectMany(project => project.Compilation.SyntaxTrees);

    /// <summary>Whether two compilations are equal, apart from their files and references.</summary>
    public static bool HaveSameOptions(Compilation one, Compilation other) =>
        one.AssemblyName == other.AssemblyName
        // Each request chooses this option for itself.
        && one.Options.WithReportSuppressedDiagnostics(false)
            .Equals(other.Options.WithReportSuppressedDiagnostics(false));

    /// <summary>The edit of each file that a later snapshot has replaced. Null if more has changed than <see cref="BodyEdits"/> allows.</summary>
    public Dictionary<SyntaxTree, BodyEdits>? EditsTo(Snapshot later, CancellationToken cancellation)
    {
        if (!HasSettingsOf(later) || !DifferOnlyInLinkedFiles(Compilation, later.Compilation, compared: []))
            return null;
        Dictionary<SyntaxTree, BodyEdits> edits = [];
        foreach (var (before, after) in Changes(Files, later.Files))
        {
            if (BodyEdits.Of(before, after, cancellation) is not { } edit)
                return null;
            edits[before] = edit;
        }

        return edits;
    }

    private static IEnumerable<(T Before, T After)> Changes<T>(IEnumerable<T> before, IEnumerable<T> after)
        where T : class => before.Zip(after, ValueTuple.Create).Where(pair => pair.Item1 != pair.Item2);

    private static object SettingsOf(SourceProject project) =>
        (
            project.Compilation.AssemblyName,
            project.Compilation.SyntaxTrees.Count(),
            project.Contracts?.ChecksPools,
            project.IsTest,
            project.IsForNativeAot,
            project.ChecksLibraryCaches
        );

    /// <summary>An editor makes new options for each snapshot, so build properties are compared by their effects.</summary>
    private bool HasSettingsOf(Snapshot other) =>
        Options.AdditionalFiles.SequenceEqual(other.Options.AdditionalFiles)
        && Linked.Level == other.Linked.Level
        && ReferenceFollowing.IsOn(Compilation, Options) == ReferenceFollowing.IsOn(other.Compilation, other.Options)
        && Linked.Projects.Select(SettingsOf).SequenceEqual(other.Linked.Projects.Select(SettingsOf));

    /// <summary>Compares the editor's compilations, because the <see cref="Linker"/> can make new references each time.</summary>
    private bool DifferOnlyInLinkedFiles(
        Compilation before,
        Compilation after,
        HashSet<(Compilation, Compilation)> compared
    )
    {
        if (before == after || !compared.Add((before, after)))
            return true;
        return HaveSameOptions(before, after)
            && before.SyntaxTrees.Count() == after.SyntaxTrees.Count()
            && before.References.Count() == after.References.Count()
            && Changes(before.SyntaxTrees, after.SyntaxTrees).All(file => Linked.OwnerOf(file.Before) is not null)
            && Changes(before.References, after.References)
                .All(reference =>
                    reference is (CompilationReference old, CompilationReference now)
                    && old.Properties.Aliases.SequenceEqual(now.Properties.Aliases)
                    && DifferOnlyInLinkedFiles(old.Compilation, now.Compilation, compared)
                );
    }
}
