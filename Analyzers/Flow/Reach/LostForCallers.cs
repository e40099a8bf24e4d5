using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Private code by itself knows nothing of the collections that it is passed or captures: not that an array is new, nor that a list stands in a dictionary. Where all its calls are
/// followed, a copy that it seems to lose is lost only if one of these sees that too.
/// </summary>
internal sealed class LostForCallers(AnalysisContext context)
{
    private readonly Dictionary<Finding, IMethodSymbol> _doubtful = [];
    private readonly List<(Frame Root, Verdict Verdict)> _callers = [];
    private readonly HashSet<IMethodSymbol> _givenUp = new(SymbolEqualityComparer.Default);

    /// <summary>The root has been followed to its end.</summary>
    public void Note(Frame root, Verdict verdict, IEnumerable<Finding> findings)
    {
        if (verdict.Followed.Count > 0)
            _callers.Add((root, verdict));
        foreach (var finding in findings.Where(finding => finding is { IsLoss: true, IsContent: false, IsOfOwnedField: false, KeptBy: null } && FillsForCallers(root)))
            _doubtful[finding] = root.Method!;
    }

    /// <summary>The root is too much to follow: what it would have seen of its callees is not known.</summary>
    public void NoteGivenUp(Frame root, Verdict verdict) => _givenUp.UnionWith(verdict.Followed.Concat(root.Body.Callees).Select(callee => callee.OriginalDefinition));

    /// <summary>Whether no caller sees what the finding says. To be asked once all members are followed.</summary>
    public bool IsRefuted(Finding finding) =>
        _doubtful.TryGetValue(finding, out var method) && !_givenUp.Contains(method) && AreAllFollowed(method) &&
        _callers.Where(caller => caller.Verdict.Followed.Any(callee => SymbolEqualityComparer.Default.Equals(callee.OriginalDefinition, method)) && !AreAllFollowed(caller.Root.Method)).ToArray() is { Length: > 0 } seeing &&
        !seeing.Any(caller => caller.Verdict.LostInCallees.Contains(finding.Location));

    private bool AreAllFollowed(IMethodSymbol? method) => LeftToCallers.IsLeftBy(method, context.Contracts) && new PassedConstants(context).AreAllFollowed(method!);

    /// <summary>It names a parameter, or a variable around it, that may hold copies.</summary>
    private bool FillsForCallers(Frame root) => LeftToCallers.IsLeftBy(root.Method, context.Contracts) && !root.Body.IsIterator && !Evaluator.TakersOf(root).Any() && root.Body.Variables.Any(variable =>
        (variable is IParameterSymbol || !SymbolEqualityComparer.Default.Equals(variable.ContainingSymbol, root.Method)) &&
        context.Shapes.Of(variable.HeldType()) is { HasCopies: true, Kind: not ShapeKind.Copy });
}
