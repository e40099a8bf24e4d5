using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Analyses the members of a file, and the lambdas and local functions in them, each as a root of its own.</summary>
internal sealed class MemberAnalysis(AnalysisContext context)
{
    private const int FewStates = 8;

    private readonly LeftToCallers _left = new(context);
    private readonly LostForCallers _lost = new(context);
    private readonly LambdaSurroundings _surroundings = new();
    private readonly HashSet<IMethodSymbol> _runInPlace = new(SymbolEqualityComparer.Default);

    /// <summary>All findings of the member; none where its analysis would cost too much.</summary>
    public ImmutableArray<Finding> Analyze(BodyGraph body, IMethodSymbol? method, ISymbol owner)
    {
        var findings = ImmutableArray.CreateBuilder<Finding>();
        var functions = new HashSet<IMethodSymbol>(SymbolEqualityComparer.Default);
        var delegates = new Dictionary<IMethodSymbol, INamedTypeSymbol>(SymbolEqualityComparer.Default);
        var given = new HashSet<IMethodSymbol>(SymbolEqualityComparer.Default);
        var pending = new Stack<(BodyGraph Body, IMethodSymbol? Method, ISymbol Owner)>();
        pending.Push((body, method, owner));
        while (pending.Count > 0)
        {
            var (graph, function, symbol) = pending.Pop();
            var frame = new Frame(function, symbol, graph, null, null)
            {
                DelegateType = function is not null && delegates.TryGetValue(function, out var type) ? type : null,
                IsRunByOthers = function is not null && given.Contains(function),
            };
            var evaluator = AnalyzeRoot(frame, findings);
            given.UnionWith(evaluator.RunByOthers);
            _runInPlace.UnionWith(evaluator.RunInPlace);
            foreach (var local in graph.Graph.LocalFunctions)
            {
                if (functions.Add(local) && context.Graphs.Of(local, context.CancellationToken) is { } nested)
                    pending.Push((nested, local, local));
            }

            foreach (var pair in evaluator.DelegateTypes)
            {
                delegates[pair.Key] = pair.Value;
                if (pair.Key.MethodKind == MethodKind.Ordinary && functions.Add(pair.Key) && context.Graphs.Of(pair.Key, context.CancellationToken) is { } named)
                    pending.Push((named, pair.Key, pair.Key));
            }

            foreach (var lambda in LambdasOf(graph.Graph))
            {
                if (functions.Add(lambda.Symbol) && context.Graphs.Register(graph.Graph, lambda) is { } nested)
                    pending.Push((nested, lambda.Symbol, lambda.Symbol));
            }
        }

        return findings.ToImmutable();
    }

    /// <summary>The findings in private code that leaves copies to its callers, once all members of the file are analysed.</summary>
    public ImmutableArray<Finding> JudgeLeft() => _left.Judge(root =>
    {
        var findings = ImmutableArray.CreateBuilder<Finding>();
        AnalyzeRoot(new Frame(root.Method, root.Owner, root.Body, null, null) { DelegateType = root.DelegateType, IsRunByOthers = root.IsRunByOthers, HasNoCallers = true }, findings);
        return findings.ToImmutable();
    });

    /// <summary>Whether the finding at a call is said in the private code that is called, or one in private code is seen by none of its callers.</summary>
    public bool IsDropped(Finding finding, List<Finding> all) => _left.IsShownInCallee(finding) || _lost.IsRefuted(finding) || all.Exists(other => _lost.IsToldBetter(finding, other) || IsMoreTelling(other, finding));

    /// <summary>That a copy is not reported says more than how long it is held, and that a path does not release it more than that an exception does not, whichever root has seen it.</summary>
    private static bool IsMoreTelling(Finding one, Finding other) =>
        (one.Kind, other.Kind) is (FindingKind.NeverReported or FindingKind.NotReportedOnEveryPath or FindingKind.PartlyReported, FindingKind.HeldAcrossSuspension) or (FindingKind.NotReleasedOnEveryPath, FindingKind.NotReleasedOnException) &&
        one.Location == other.Location;

    private Evaluator AnalyzeRoot(Frame frame, ImmutableArray<Finding>.Builder findings)
    {
        if (Evaluator.TakersOf(frame).Any(taker => Evaluator.IsPrivate(taker) && IsCalled(taker)))
            return new Evaluator(context, new Verdict(), new Identities());
        foreach (var states in new[] { context.Options.MaxStates, Math.Min(FewStates, context.Options.MaxStates) })
        {
            var verdict = new Verdict();
            var evaluator = new Evaluator(context with { Options = context.Options with { MaxStates = states } }, verdict, new Identities());
            try
            {
                var entry = _surroundings.Narrow(frame.Method, evaluator.Enter(frame));
                if (evaluator.OnlyBorrows && !evaluator.PassesOn(frame))
                    return evaluator;
                var callers = new PassedConstants(context);
                var entries = callers.Entries(frame.Method, entry);
                Follow(evaluator, frame, entries, verdict);
                _surroundings.Add(evaluator.Surroundings);
                if (evaluator is { HasBlurred: true, OnlyBorrows: false })
                    FollowSamples(evaluator, frame, entries, verdict);
                if (verdict.LosesContents && frame.Method is { } callee && (_runInPlace.Contains(callee) || callee is { MethodKind: MethodKind.PropertySet, DeclaredAccessibility: Accessibility.Private } || callers.AreAllFollowed(callee)))
                    verdict.ForgetLostContents(callers.GoesOnAlone(callee), new MarkedCallees(context).LostBy(callee));
                ForgetImpossible(frame, verdict);
                var found = new FindingWriter(context, frame).Write(verdict).ToImmutableArray();
                _lost.Note(frame, verdict, found);
                if (verdict.IsLeftToCallers)
                {
                    _left.Add(frame, found);
                    return evaluator;
                }

                _left.NoteLost(frame, found);
                findings.AddRange(found);
                return evaluator;
            }
            catch (WorkExceededException) when (!evaluator.OnlyBorrows)
            {
                _left.NoteFollowed(frame, frame.Body.Callees);
                _lost.NoteGivenUp(frame, verdict);

                // Too much to follow: with fewer states kept apart it may be little enough; else nothing is said rather than something doubtful.
            }
            catch (Exception stopped) when (stopped is WorkExceededException or InsufficientExecutionStackException)
            {
                // Nothing of its own to lose, and much to follow; or nested too deep.
                _lost.NoteGivenUp(frame, verdict);
                _left.NoteFollowed(frame, frame.Body.Callees);
                return evaluator;
            }
            finally
            {
                _left.NoteCallees(frame, verdict);
            }
        }

        return new Evaluator(context, new Verdict(), new Identities());
    }

    /// <summary>A member by itself begins with any flags and full fields. What it does wrong in no stage that its object can be in, it does not do.</summary>
    private void ForgetImpossible(Frame frame, Verdict verdict)
    {
        if (frame.Method is not { } method)
            return;
        if (verdict.LosesContents && NeverShows(record => record.Losses.Count > 0))
            verdict.ForgetLostContents(goesOnAlone: false);
        foreach (var (_, record) in verdict.Records.Where(seen => seen.Site.Kind == SiteKind.OwnedField && seen.Record.ReleasedUnreported.Count > 0 && NeverShows(record => record.ReleasedUnreported.Count > 0)))
            record.ReleasedUnreported.Clear();

        bool NeverShows(Func<SiteRecord, bool> fault) => Life.Of(context, method.ContainingType)?.NeverShows(method, fault) == true;
    }

    /// <summary>Follows some paths of the root once more, each by itself: a fault that they show is added to what the joined paths have shown.</summary>
    private void FollowSamples(Evaluator evaluator, Frame frame, IReadOnlyList<State> entries, Verdict verdict)
    {
        // The steps of a long body are dear, and few of them come to its end.
        var blocks = frame.Graph.Blocks.Length;
        if (blocks > 250)
            return;
        // Where the steps run out in the middle of a call, nothing has come to its end: fewer paths get further.
        if (!ComesToEnd(evaluator, context.Options.MaxWork / (blocks <= 120 ? 2 : 8), isSparing: false) && verdict.Followed.Count > 0)
            ComesToEnd(evaluator.Successor(frame), context.Options.MaxWork / 8, isSparing: true);

        bool ComesToEnd(Evaluator sampling, int steps, bool isSparing)
        {
            try
            {
                sampling.TakeSamples(steps, isSparing);
                Follow(sampling, frame, entries, verdict);
                return true;
            }
            catch (WorkExceededException)
            {
                // What was seen until then is so all the same.
                return false;
            }
        }
    }

    /// <summary>Follows the root from each entry. What owned fields hold is not lost by a finalizer.</summary>
    public static void Follow(Evaluator evaluator, Frame frame, IReadOnlyList<State> entries, Verdict verdict)
    {
        if (frame.Method is null && evaluator.GoesOnInConstructors(frame, entries))
            return;
        var (disposing, finalizing) = FinalizerSide.Part(frame.Method, entries);
        if (finalizing.Length > 0)
        {
            evaluator.Finish(frame, evaluator.Run(frame, finalizing));
            verdict.ForgetLostContents(goesOnAlone: false);
        }

        if (disposing.Length > 0)
            evaluator.Finish(frame, evaluator.Run(frame, disposing));
    }

    private bool IsCalled(IMethodSymbol method) =>
        Outermost(method.ContainingType).DeclaringSyntaxReferences.Any(r => r.GetSyntax(context.CancellationToken).DescendantNodes()
            .OfType<Microsoft.CodeAnalysis.CSharp.Syntax.InvocationExpressionSyntax>()
            .Any(i => i.Expression is Microsoft.CodeAnalysis.CSharp.Syntax.SimpleNameSyntax name && name.Identifier.ValueText == method.Name ||
                      i.Expression is Microsoft.CodeAnalysis.CSharp.Syntax.MemberAccessExpressionSyntax access && access.Name.Identifier.ValueText == method.Name));

    private static INamedTypeSymbol Outermost(INamedTypeSymbol type)
    {
        while (type.ContainingType is { } outer)
            type = outer;
        return type;
    }

    private static IEnumerable<IFlowAnonymousFunctionOperation> LambdasOf(ControlFlowGraph graph) =>
        graph.Blocks.Where(block => block.IsReachable).SelectMany(BodyGraph.OperationsOf)
            .SelectMany(o => o.DescendantsAndSelf())
            .OfType<IFlowAnonymousFunctionOperation>();
}
