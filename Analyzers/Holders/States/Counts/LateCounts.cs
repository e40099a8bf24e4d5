using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the bytes that wait before their count begins: at an <c>await</c>, or in a collection whose reader counts them (MT1006).</summary>
/// <remarks>It revises the final verdicts, so it changes no other holder.</remarks>
internal sealed class LateCounts(FlowGraph graph, StoreChecks checks)
{
    private readonly List<Excuse> _excuses = new ExcuseList(checks).All.FindAll(excuse => excuse.CoversLateCount);
    private readonly HolderGrowth _growth = new(graph.Shapes);
    private readonly RoomWaits _roomWaits = new(
        method => graph.Shapes.HasSource(method) ? graph.FunctionOf(method).Control.Operations : [],
        member => graph.Projects.Projects[^1].ContractOf(member)
    );

    public (Chain, StoreVerdict) Revise((Chain Chain, StoreVerdict Verdict) store)
    {
        var isFromAnnotatedCall = store.Chain.Start is SourceScope { Source.IsAnnotated: true, Storage: null };
        var late =
            !isFromAnnotatedCall || store.Verdict.State == HolderState.Uncounted ? null
            : store.Chain.Arrival.Kind == HolderKind.Await ? CountAfter(store.Chain)
            : store.Chain.Arrival.Kind == HolderKind.Field ? CountOfReader(store.Chain)
            : null;
        if (late is null || _excuses.Exists(excuse => excuse.Find(store.Chain) is not null))
            return store;
        return (
            store.Chain,
            new(HolderState.Uncounted, "they wait before their count begins", late.Evidence) { IsLate = true }
        );
    }

    /// <summary><c>var scan = cache.Get(id); await turn.WaitAsync(); trace.Add(scan.Length);</c></summary>
    private Grounds? CountAfter(Chain wait)
    {
        var additions = checks.Counts.Along(wait).FindAll(count => !count.IsEnd);
        var isUncountedAtWait =
            checks.Coverage.CountOf(wait) is null
            && additions.TrueForAll(count => CountTiming.BeginsAfterAwait(count, wait));
        if (!isUncountedAtWait || wait.Payload.IsTracked || GoesIntoCache(wait))
            return null;

        var member = wait.Store.Function.Control.Operations.ToList();
        if (additions.Exists(count => _roomWaits.MayBeFor(member, wait.Store.Syntax, count.Syntax)))
            return null;
        return additions.Find(count => IsOfTheseBytes(count, wait) && MayRunBoth(wait, count)) is { } late
            ? new(late.Syntax)
            : null;
    }

    /// <summary>The addition is then that of the cache, for its own storage.</summary>
    private bool GoesIntoCache(Chain wait) =>
        wait
            .Identities.SelectMany(checks.Stores.Of)
            .Any(store => checks.Stores.IsCached(store) || checks.Stores.Foreign.Contains(store));

    private bool IsOfTheseBytes(Count count, Chain wait) =>
        checks.Amounts.GapOf(count, checks.Counts.Along(wait), wait) == CountGap.None;

    /// <summary>A test that decides the wait must not ask whether there are bytes, and must not be able to agree with one that decides the count.</summary>
    private static bool MayRunBoth(Chain wait, Count count)
    {
        var (function, start) = (wait.Store.Function, wait.Payload.Acquisition!.Syntax);
        var beforeWait = function.PathSearchFor([count.Syntax]).Between(start, wait.Store.Syntax);
        var beforeCount = function.PathSearchFor([]).Between(wait.Store.Syntax, count.Syntax);
        if (beforeWait is null || beforeCount is null)
            return false;

        var deciding = beforeWait.FindAll(branch => branch.AvoidsCode);
        var asksForBytes = deciding
            .SelectMany(branch => function.Code.InputsOf(branch.Test))
            .Any(input => input.Syntax == start);
        return deciding is [] || (beforeCount is [] && !asksForBytes);
    }

    /// <summary><c>_postings.Enqueue(cache.CopyRange(first, end));</c>: nothing reports the copy on its way, and the collection takes that over.</summary>
    private Grounds? CountOfReader(Chain store)
    {
        var isUnreportedCopy =
            store.Start is SourceScope { Source.Tracks: true }
            && checks.Counts.Along(store).TrueForAll(count => count.IsEnd || LeavesReportToOwner(count));
        if (!isUnreportedCopy || !_growth.CanGrow(store))
            return null;

        var field = store.Arrival.Field!;
        var byReader = checks.Counts.OfContent(field).Find(count => !count.IsEnd && !LeavesReportToOwner(count));
        return byReader is not null || AccessPath.Prepend(field, store.Arrival.Stored.Path).Slots.Any(OwesReport)
            ? new(byReader?.Syntax)
            : null;
    }

    /// <summary>A call with an <c>[OwnsMemory]</c> parameter is a count for the other rules, because the callee answers for the report.</summary>
    private static bool LeavesReportToOwner(Count count) =>
        count.Function.Project.ContractOf(count.Counter) is { Reports: false } contract
        && contract.Parameters.Any(parameter => IsDue(parameter.Owns));

    private bool OwesReport(AccessSlot slot) =>
        slot.Field is { } field && IsDue(graph.Shapes.ProjectOf(field)?.ContractOf(field).Owns);

    private static bool IsDue(PortionContract? ownership) => ownership is { Portion: not MemoryPortion.None };
}
