using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Checking;

/// <summary>Matches the diagnostics of an edited document with those that it had before.</summary>
internal sealed class DiagnosticChanges(AnalyzedDocument source, IEnumerable<TextChange> changes)
{
    private readonly TextChange[] _changes = [.. changes.OrderBy(change => change.Span.Start)];

    /// <summary>The edited text.</summary>
    public SourceText Text => source.Text.WithChanges(_changes);

    /// <summary>Where a location was before the edit. New text maps to the start of its change.</summary>
    public int OldStart(Location location)
    {
        var position = location.SourceSpan.Start;
        foreach (var change in _changes.TakeWhile(change => change.Span.Start <= position))
        {
            if (position < change.Span.Start + change.NewText!.Length)
                return change.Span.Start;
            position += change.Span.Length - change.NewText.Length;
        }

        return position;
    }

    public SyntaxNode OldMember(Location location) => source.MemberAt(OldStart(location));

    /// <summary>
    /// Matches diagnostics by position first. An edit can move a diagnostic, so the rest are matched within their member.
    /// </summary>
    /// <param name="before">The diagnostics before the edit.</param>
    /// <param name="after">The diagnostics after the edit.</param>
    /// <param name="targets">The diagnostics that the edit should remove. They are matched last.</param>
    public Comparison Compare(IEnumerable<Diagnostic> before, IEnumerable<Diagnostic> after, Diagnostic[] targets)
    {
        var targetKeys = new HashSet<(string, TextSpan)>(targets.Select(KeyOf));
        // The host may pass a target that the project's configuration hides from the check.
        var unmatched = before.Where(old => !targetKeys.Contains(KeyOf(old))).Concat(targets).ToList();
        var remaining = new Dictionary<(string, TextSpan), Diagnostic>();
        var moved = Match(after, (old, start) => old == start);
        var added = Match(moved, (old, start) => source.MemberAt(old) == source.MemberAt(start));
        return new Comparison(added, remaining);

        List<Diagnostic> Match(IEnumerable<Diagnostic> diagnostics, Func<int, int, bool> isSame)
        {
            var rest = new List<Diagnostic>();
            foreach (var now in diagnostics)
            {
                var start = OldStart(now.Location);
                var index = unmatched.FindIndex(old =>
                    IsOfSameKind(old, now) && isSame(old.Location.SourceSpan.Start, start)
                );
                if (index < 0)
                {
                    rest.Add(now);
                    continue;
                }

                remaining[KeyOf(unmatched[index])] = now;
                unmatched.RemoveAt(index);
            }

            return rest;
        }
    }

    /// <summary>A report that a field owes is another fault than one that its member owes, and has another fix.</summary>
    private static bool IsOfSameKind(Diagnostic old, Diagnostic now) =>
        old.Id == now.Id && ReportAtStore.AppliesTo(old) == ReportAtStore.AppliesTo(now);

    private static (string, TextSpan) KeyOf(Diagnostic diagnostic) => (diagnostic.Id, diagnostic.Location.SourceSpan);

    internal sealed record Comparison(List<Diagnostic> Added, Dictionary<(string, TextSpan), Diagnostic> Remaining)
    {
        /// <summary>The diagnostic after the edit, or null if it is gone.</summary>
        public Diagnostic? After(Diagnostic before) => Remaining.TryGetValue(KeyOf(before), out var now) ? now : null;
    }
}
