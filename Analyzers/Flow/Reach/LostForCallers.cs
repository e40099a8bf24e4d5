using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Private code by itself knows nothing of what it is passed or captures: not that an array is new, that a list stands in a dictionary, or who reports a sum. Where all its calls are
/// followed, a copy that it seems to lose is lost only if one of these sees that too.
/// </summary>
internal sealed class LostForCallers(AnalysisContext context)
{
    private readonly Dictionary<Finding, IMethodSymbol?> _doubtful = [];
    private readonly List<(Frame Root, Verdict Verdict)> _callers = [];
    private readonly HashSet<Location> _handedOut = [];
    private readonly Dictionary<IMethodSymbol, bool> _followed = new(SymbolEqualityComparer.Default);
    private readonly HashSet<IMethodSymbol> _givenUp = new(SymbolEqualityComparer.Default);

    /// <summary>The root has been followed to its end.</summary>
    public void Note(Frame root, Verdict verdict, IEnumerable<Finding> findings)
    {
        if (verdict.Followed.Count > 0)
            _callers.Add((root, verdict));
        _handedOut.UnionWith(verdict.Records.Where(one => one.Record.AnyMove && (one.Site.IsElement || one.Record.AnyEntry)).Select(one => one.Site.Location));
        foreach (var finding in findings.Where(finding => finding is { IsLoss: true, IsContent: false, IsOfOwnedField: false, KeptBy: null } && root is { HasNoCallers: false, Body.IsIterator: false } && !Evaluator.TakersOf(root).Any()))
            _doubtful[finding] = root.Method;
    }

    /// <summary>The root is too much to follow: what it would have seen of its callees is not known.</summary>
    public void NoteGivenUp(Frame root, Verdict verdict) => _givenUp.UnionWith(verdict.Followed.Concat(root.Body.Callees).Select(callee => callee.OriginalDefinition));

    /// <summary>Whether no caller sees what the finding says. To be asked once all members are followed.</summary>
    public bool IsRefuted(Finding finding) =>
        _doubtful.TryGetValue(finding, out var method) && AreAllFollowed(method) && !_givenUp.Contains(method!) &&
        _callers.Where(caller => caller.Verdict.Followed.Any(callee => SymbolEqualityComparer.Default.Equals(callee.OriginalDefinition, method)) && !AreAllFollowed(caller.Root.Method)).ToArray() is { Length: > 0 } seeing &&
        !seeing.Any(caller => caller.Verdict.LostInCallees.Contains(finding.Location) ||
            caller.Verdict.Records.Any(kept => kept.Record.IsPerhapsLost && SymbolEqualityComparer.Default.Equals(kept.Site.KeptBy?.OriginalDefinition, method)));

    /// <summary>A caller finds that the same copies are reported in part: that says more than that the private code leaves some of them out.</summary>
    public bool IsToldBetter(Finding finding, Finding other) =>
        finding.Kind is FindingKind.NeverReported or FindingKind.NotReportedOnEveryPath && other.Kind == FindingKind.PartlyReported &&
        _doubtful.TryGetValue(finding, out var method) && (other.Location == finding.Location || (method is not null && other.Origin == MemberWords.Of(method) && _handedOut.Contains(finding.Location)));

    private bool AreAllFollowed(IMethodSymbol? method) => LeftToCallers.IsLeftBy(method, context.Contracts) &&
        (_followed.TryGetValue(method!, out var areAll) ? areAll : _followed[method!] = new PassedConstants(context).AreAllFollowed(method!));
}
