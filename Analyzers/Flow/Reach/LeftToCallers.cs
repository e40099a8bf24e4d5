using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What private code keeps in fields its callers may discharge, <c>Load(); trace.Report(_batch);</c>. Where none of them does, or nothing that is followed calls it,
/// <c>bus.Subscribe(OnData)</c>, <c>new Timer(_ => Load())</c>, it is judged by itself, and shown there.
/// </summary>
internal sealed class LeftToCallers(AnalysisContext context)
{
    private readonly HashSet<ISymbol> _followed = new(SymbolEqualityComparer.Default);

    private readonly HashSet<ISymbol> _lostByCallers = new(SymbolEqualityComparer.Default);

    private readonly HashSet<ISymbol> _dischargedByCallers = new(SymbolEqualityComparer.Default);

    /// <summary>Private code that leaves nothing, and shows itself what it loses.</summary>
    private readonly HashSet<ISymbol> _losing = new(SymbolEqualityComparer.Default);

    /// <summary>The findings of the private code that leaves something: what is wrong whoever calls it.</summary>
    private readonly Dictionary<ISymbol, (Frame Root, ImmutableArray<Finding> Findings)> _left = new(SymbolEqualityComparer.Default);

    /// <summary>What is judged by itself, and whether something is lost there.</summary>
    private readonly Dictionary<ISymbol, bool> _alone = new(SymbolEqualityComparer.Default);

    /// <summary>Callers are told of what functions and methods leave, unless an attribute says what they do.</summary>
    public static bool IsLeftBy(IMethodSymbol? method, MemoryContracts contracts) =>
        method is { MethodKind: MethodKind.Ordinary or MethodKind.LocalFunction or MethodKind.LambdaMethod } && Evaluator.IsPrivate(method) && contracts.For(method) == MemberContract.None;

    /// <summary>The root was followed into these.</summary>
    public void NoteFollowed(Frame root, IEnumerable<IMethodSymbol> callees) =>
        _followed.UnionWith(callees.Select(callee => callee.OriginalDefinition).Where(callee => !SymbolEqualityComparer.Default.Equals(callee, root.Owner)));

    /// <summary>Notes what the root does with copies that its callees keep in fields.</summary>
    public void NoteCallees(Frame root, Verdict verdict)
    {
        NoteFollowed(root, verdict.Followed);
        foreach (var (site, record) in verdict.Records.Where(pair => pair.Site.Frame.Caller is null && pair.Site.KeptBy is not null))
        {
            if (record.IsDischargedHere || record.HandedOut.Count > 0 || (!record.IsPerhapsLost && !verdict.IsLeftToCallers))
                _dischargedByCallers.Add(site.KeptBy!.OriginalDefinition);
            else if (record.IsPerhapsLost)
                _lostByCallers.Add(site.KeptBy!.OriginalDefinition);
        }
    }

    /// <summary>The root leaves something that its callers may discharge.</summary>
    /// <param name="root">The private code.</param>
    /// <param name="findings">What is wrong in it whoever calls it.</param>
    public void Add(Frame root, ImmutableArray<Finding> findings) => _left[root.Method!.OriginalDefinition] = (root, findings);

    /// <summary>The root leaves nothing: what it loses it loses itself.</summary>
    public void NoteLost(Frame root, ImmutableArray<Finding> findings)
    {
        if (IsLeftBy(root.Method, context.Contracts) && findings.Any(finding => finding.IsLoss))
            _losing.Add(root.Method!.OriginalDefinition);
    }

    /// <summary>The findings of all that was added, once every member of the files has been followed.</summary>
    /// <param name="analyzeAlone">Follows private code as if nobody called it.</param>
    public ImmutableArray<Finding> Judge(Func<Frame, ImmutableArray<Finding>> analyzeAlone)
    {
        var findings = ImmutableArray.CreateBuilder<Finding>();
        foreach (var method in _left.Keys.Where(method => !_followed.Contains(method) || _lostByCallers.Contains(method)).ToArray())
            JudgeAlone(method);
        foreach (var pair in _left.Where(pair => !_alone.ContainsKey(pair.Key)))
            findings.AddRange(pair.Value.Findings);
        return findings.Where(finding => !context.Graphs.HasErrors(MemberAround(finding.Location), context.CancellationToken)).ToImmutableArray();

        bool JudgeAlone(ISymbol method)
        {
            if (_alone.TryGetValue(method, out var isLosing))
                return isLosing;
            if (!_left.TryGetValue(method, out var left) || _dischargedByCallers.Contains(method))
                return false;
            _alone.Add(method, false);
            foreach (var finding in analyzeAlone(left.Root))
            {
                if (finding.KeptBy is not { } callee || !JudgeAlone(callee.OriginalDefinition))
                    findings.Add(finding);
                _alone[method] |= finding.IsLoss;
            }

            return _alone[method];
        }
    }

    /// <summary>What a caller loses is shown where it was taken.</summary>
    public bool IsShownInCallee(Finding finding) =>
        finding.KeptBy is { } callee && (_alone.TryGetValue(callee.OriginalDefinition, out var isLosing) ? isLosing && !_left[callee.OriginalDefinition].Root.Holds(finding.Location) : _losing.Contains(callee.OriginalDefinition));

    private SyntaxNode MemberAround(Location location)
    {
        var node = location.SourceTree!.GetRoot(context.CancellationToken).FindNode(location.SourceSpan, getInnermostNodeForTie: true);
        return node.FirstAncestorOrSelf<MemberDeclarationSyntax>() ?? node;
    }
}
