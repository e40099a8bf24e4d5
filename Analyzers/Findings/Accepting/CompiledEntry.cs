using System.Globalization;
using System.Text.RegularExpressions;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>An assembly-level <c>SuppressMessage</c> of a project, as a baseline has it.</summary>
/// <param name="CheckId">The rule's id, and after a slash the name of a <see cref="MemberPart"/>, if any.</param>
/// <param name="Member">The documentation ID of its target.</param>
/// <param name="Max">The number of findings that it accepts, as in <c>MT1001 max 2</c>. Null if it accepts all. See <see cref="Allowances"/>.</param>
internal sealed record CompiledEntry(string CheckId, string Member, int? Max = null)
{
    private static readonly Regex MaxSuffix = new(" max ([0-9]{1,9})$");

    private static readonly DiagnosticDescriptor[] HolderRules =
    [
        Descriptors.MT1007BorrowKept,
        Descriptors.MT1010UncountedHolder,
        Descriptors.MT1011UncountedCollection,
        Descriptors.MT5002AnalysisStopped,
    ];

    public string? Part => CheckId.Split(['/'], 2).ElementAtOrDefault(1);

    /// <summary>Equal for two entries that differ only in their number.</summary>
    public (string CheckId, string Member) Key => (CheckId, Member);

    /// <summary>Whether <see cref="Acceptances"/> reads it, so that it survives a move.</summary>
    public bool IsForHolder => Max is null ? HolderRules.Any(IsOf) : Part is not null;

    /// <summary>The second argument of its attribute.</summary>
    public string Text => Max is null ? CheckId : $"{CheckId} max {Max}";

    /// <param name="text">The second argument of the attribute. A title may follow a colon.</param>
    /// <param name="member">The documentation ID of its target.</param>
    public static CompiledEntry Parse(string text, string member)
    {
        var checkId = text.Split(':')[0];
        return MaxSuffix.Match(checkId) is { Success: true } max
            ? new(checkId.Substring(0, max.Index), member, int.Parse(max.Groups[1].Value, CultureInfo.InvariantCulture))
            : new(checkId, member);
    }

    public static IEnumerable<CompiledEntry> AllOf(Compilation project) =>
        ProjectDiagnostics.GlobalSuppressions(project).Select(entry => Parse(entry.CheckId, entry.Member));

    public bool IsOf(DiagnosticDescriptor rule) => CheckId.Split('/')[0] == rule.Id;
}
