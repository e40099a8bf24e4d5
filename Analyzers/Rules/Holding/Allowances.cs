using System.Globalization;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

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
    public static (string CheckId, string Member)? KeyOf(Diagnostic finding, Compilation project) =>
        MemberPart.From(finding) is { } part ? (part.CheckId(finding.Descriptor), part.Member)
        : EnclosingSymbol.At(finding.Location, project) is { } member
        && DocumentationCommentId.CreateDeclarationId(member) is { } id
            ? (finding.Id, id)
        : null;

    /// <summary>Marks the accepted ones as suppressed, so that a tool still sees which entries are in use.</summary>
    /// <param name="findings">All findings of one rule in a file or a type.</param>
    public IEnumerable<Diagnostic> ApplyTo(IEnumerable<Diagnostic> findings) =>
        _max.Count == 0
            ? findings
            : from finding in findings
            group finding by (KeyOf(finding, project), finding.Location.SourceTree) into peers
            let excess = new Lazy<string?>(() => ExcessOf([.. peers]))
            from finding in peers
            select HasEntryFor(finding) ? Restated(finding, excess.Value) : finding;

    /// <summary>The same for one finding.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="peers">All findings in its file that have its key. They are read only if it has an entry.</param>
    public Diagnostic ApplyTo(Diagnostic finding, IEnumerable<Diagnostic> peers) =>
        _max.Count > 0 && HasEntryFor(finding) ? Restated(finding, ExcessOf([finding, .. peers])) : finding;

    private static Diagnostic Restated(Diagnostic finding, string? excess) =>
        Diagnostic.Create(
            finding.Id,
            finding.Descriptor.Category,
            finding.GetMessage(CultureInfo.InvariantCulture) + excess,
            finding.Severity,
            finding.DefaultSeverity,
            finding.Descriptor.IsEnabledByDefault,
            finding.WarningLevel,
            isSuppressed: excess is null,
            finding.Descriptor.Title,
            finding.Descriptor.Description,
            finding.Descriptor.HelpLinkUri,
            finding.Location,
            finding.AdditionalLocations,
            finding.Descriptor.CustomTags,
            finding.Properties
        );

    private bool HasEntryFor(Diagnostic finding) => KeyOf(finding, project) is { } key && _max.Contains(key);

    /// <summary>The end of their messages. Null if their entry accepts them. One that the source suppresses does not count.</summary>
    private string? ExcessOf(List<Diagnostic> peers)
    {
        var max = _max[KeyOf(peers[0], project)!.Value].Max();
        var places = peers.Select(finding => finding.Location).Distinct().ToList();
        var count =
            places.Count <= max
                ? places.Count
                : places.Except(ProjectDiagnostics.SuppressedInSource(peers, project)).Count();
        return count <= max ? null : $" There are {count} such findings here, and the baseline accepts {max}.";
    }
}
