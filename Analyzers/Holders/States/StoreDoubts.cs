using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Holders.States.HolderState;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>The reasons why a store that no count covers is still no proved fault.</summary>
internal sealed class StoreDoubts(
    CountTable counts,
    Caches caches,
    Removals removals,
    CountCoverage coverage,
    PassedFields passed
)
{
    public static StoreVerdict? AboutFlow(Chain chain) =>
        chain.Fact switch
        {
            { IsPossible: true } => new(
                Undecided,
                "it is not known whether they pass one step of the chain",
                chain.Links.FirstOrDefault(link => link.Step.Fact.IsPossible)?.Syntax
            ),
            { Content: Content.Unknown } when !chain.KeepsCachedArray => new(
                Undecided,
                "the type of the cached value is not known"
            ),

            { Extent: Extent.Limited, IsCopy: true } => new(
                Undecided,
                "the length of the copy is computed, and may be only a few bytes"
            ),
            { ViewsLargeCopy: true } => new(Undecided, "it is a short view, which may keep the whole copy alive"),
            _ => chain.Contradiction,
        };

    public StoreVerdict? AboutEarlierField(Chain chain) =>
        passed.ProvenanceOf(chain) == Provenance.Undecided && passed.FirstInDoubt(chain) is var earlier
            ? new(
                Undecided,
                $"they come through '{earlier.Arrival.Field!.Field!.Name}', which may not get them",
                earlier.Store.Syntax
            )
            : null;

    /// <summary><c>if (!trace.TryReserve(size, out var room)) await SpillAsync(copy);</c></summary>
    public StoreVerdict? AboutRefusal(Chain chain) =>
        chain.Arrival.Kind == HolderKind.Await
        && counts.Along(chain).Find(count => CountTiming.IsRefused(count, chain)) is { } refused
            ? new(Undecided, "the wait may only spill them after their count was refused", refused.Syntax)
            : null;

    /// <summary>The paths do not see the code that a collection calls either.</summary>
    public StoreVerdict? AboutHook(Chain chain) =>
        chain.Arrival.Field is { } field && counts.AdditionInHook(field) is { } addition
            ? new(Undecided, "an amount that may be their size is counted", addition)
            {
                OverrulesPaths = true,
                Onward = Provenance.Direct,
                Count = FieldCount.Possible,
            }
            : null;

    /// <summary>The holder gets the bytes, but they may be counted there, or may leave it in time.</summary>
    public StoreVerdict? AboutHolder(Chain chain) =>
        AboutCount(chain) is { } doubt ? doubt with { Count = FieldCount.Possible } : AboutRemoval(chain);

    private StoreVerdict? AboutCount(Chain chain)
    {
        if (chain.Functions.Select(counts.UnexplainedAddition).OfType<SyntaxNode>().FirstOrDefault() is { } addition)
            return new(Undecided, "an amount that may be their size is counted", addition);
        if (
            chain is { IsEviction: true, Arrival.Field: { } list }
            && caches.IsInCache(list)
            && removals.IsEverEmptied(list)
        )
            return new(Undecided, "the cache may keep them only to use their buffer again");
        var isTakenFromField = passed.CountAtStart(chain) != FieldCount.None;
        if (isTakenFromField && chain.Arrival.Kind == HolderKind.Await)
            return new(Undecided, "their counter may be meant to cover only the field that they have left");
        if (counts.Along(chain).Find(count => MayCoverBothCopies(count, chain)) is { } shared)
            return new(Undecided, "an amount that may be their size is counted", shared.Syntax);
        if (counts.Along(chain).Find(count => CountTiming.BeginsAfterAwait(count, chain)) is { } late)
            return new(Undecided, "it may be a short wait before their count begins", late.Syntax);
        if (CountTiming.EndOfTask(chain) is { } end)
            return new(Undecided, "that work may be over before the call ends", end);
        if (removals.FromCarrier(chain) is { } emptying)
            return new(Undecided, "they may be removed from the object that is kept", emptying);
        return null;
    }

    private StoreVerdict? AboutRemoval(Chain chain)
    {
        if (chain.Arrival.Field is not null && removals.After(chain) is { } removal)
            return new(Undecided, "they may be removed before the call ends", removal);
        return coverage.MayEndDuringCount(chain)
            ? new(Undecided, "they may be removed before their count ends") { Count = FieldCount.Possible }
            : null;
    }

    /// <summary>The amount may be <c>2 * copy.Length</c>, and in one field the second copy may replace the first.</summary>
    private bool MayCoverBothCopies(Count count, Chain chain) =>
        coverage.OriginalOf(count, chain) is { } original
        && (
            count.IsScaled || (original.Arrival.Field == chain.Arrival.Field && !AreFieldsOfOneObject(original, chain))
        );

    private static bool AreFieldsOfOneObject(Chain one, Chain other) =>
        one.Writes.Any(first =>
            first.Function.IsConstructor
            && other.Writes.Any(second => second.To == first.To && second.Slot != first.Slot)
        );
}
