using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Checking;

/// <summary>Checks the code that an edit changes outside of the file of its finding.</summary>
internal static class OtherFiles
{
    /// <summary>The first compiler diagnostic or warning that is new there, as an <see cref="Objection.Reason"/>. Null if there is none.</summary>
    /// <param name="edit">No other edit in the solution may have changed these files.</param>
    /// <param name="edited">The solution with the edit.</param>
    /// <param name="cancellationToken">Cancels the work.</param>
    public static async Task<string?> ObjectionAsync(
        SourceEdit edit,
        Solution edited,
        CancellationToken cancellationToken
    )
    {
        foreach (var other in edit.Others)
        {
            var (before, changes) = (other.Source, new DiagnosticChanges(other.Source, other.Changes));
            var after = await before.EditedAsync(edited, cancellationToken).ConfigureAwait(false);
            if (
                changes.Compare(before.Problems(cancellationToken), after.Problems(cancellationToken), []).Added
                is [var problem, ..]
            )
                return Objection.ToCompilerProblem(problem).Reason;

            var findings = changes.Compare(
                await before.ShownAsync(cancellationToken).ConfigureAwait(false),
                await after.ShownAsync(cancellationToken).ConfigureAwait(false),
                []
            );
            if (findings.Added.Find(added => added.DefaultSeverity >= DiagnosticSeverity.Warning) is { } finding)
                return Objection.To(finding).Reason;
        }

        return null;
    }
}
