using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>Applies the baseline entries that accept a number of findings, such as <c>MT1001 max 2</c>. Thread-safe.</summary>
/// <remarks>
/// The compiler applies such a check id to nothing. An entry names no line, so that code can move. It therefore cannot tell which
/// finding is new, and accepts none of them once there are too many. Findings are counted in one file, because an editor asks for one.
/// </remarks>
/// <param name="project">The project that has the entries.</param>
/// <param name="entries">After a merge, two of them can have the same key.</param>
internal sealed class Allowances(Compilation project, IEnumerable<CompiledEntry> entries)
{
    private readonly ILookup<(string, string), int> _max = entries
        .Where(entry => entry.Max is not null)
        .ToLookup(entry => entry.Key, entry => entry.Max!.Value);

    /// <summary>The key of the entry that counts a finding. Null outside of C# declarations.</summary>
    public static (string CheckId, string Member)? EntryOf(FindingKey finding, Compilation project) =>
        finding.Part is { } part ? (part.CheckId(finding.Rule), part.Member)
        : EnclosingSymbol.At(finding.Location, project) is { } member
        && DocumentationCommentId.CreateDeclarationId(member) is { } id
            ? (finding.Rule.Id, id)
        : null;

    /// <summary>The allowance of each finding that has an entry.</summary>
    /// <param name="findings">All findings of one rule in a file or a type.</param>
    public ILookup<FindingKey, Allowance> For(IEnumerable<FindingKey> findings) =>
        (
            from finding in _max.Count == 0 ? [] : findings
            group finding by (Entry: EntryOf(finding, project), finding.Location.SourceTree) into peers
            where peers.Key.Entry is { } entry && _max.Contains(entry)
            let allowance = Count([.. peers], peers.Key.Entry!.Value)
            from finding in peers
            select (finding, allowance)
        ).ToLookup(pair => pair.finding, pair => pair.allowance);

    /// <summary>The same for one finding.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="peers">All findings in its file that have its entry. They are read only if that entry exists.</param>
    public Allowance? For(FindingKey finding, IEnumerable<FindingKey> peers) =>
        _max.Count > 0 && EntryOf(finding, project) is { } entry && _max.Contains(entry)
            ? Count([finding, .. peers], entry)
            : null;

    /// <summary>A finding that the source suppresses does not count.</summary>
    private Allowance Count(List<FindingKey> peers, (string, string) entry)
    {
        var (max, places) = (_max[entry].Max(), peers.Select(finding => finding.Location).Distinct().ToList());
        var suppressed =
            places.Count <= max ? [] : ProjectDiagnostics.SuppressedInSource(peers[0].Rule, places, project);
        return new(places.Except(suppressed).Count(), max);
    }
}

/// <summary>All that a baseline knows of a finding.</summary>
internal readonly record struct FindingKey(DiagnosticDescriptor Rule, Location Location, MemberPart? Part);

/// <param name="Count">The number of findings that share an entry.</param>
/// <param name="Max">The number that it accepts.</param>
internal sealed record Allowance(int Count, int Max)
{
    public bool Accepts => Count <= Max;
}
