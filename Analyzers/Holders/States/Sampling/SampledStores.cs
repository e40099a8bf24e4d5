namespace MemTrace.Analyzers.Holders.States;

/// <summary>Applies <see cref="ExcuseList.OfSampledFields"/> to the final verdicts.</summary>
internal sealed class SampledStores(StoreChecks checks, PassedFields passed, IEnumerable<Chain> chains)
{
    private readonly List<Excuse> _excuses = new ExcuseList(checks).OfSampledFields;

    /// <summary>One verdict stands for all chains with the same ends. They can lead to several parts of an element, and a sample needs each.</summary>
    private readonly ILookup<ChainEnds, Chain> _parts = chains
        .Where(chain => chain is { Arrival.Field: not null, Payload.IsMinor: false } && passed.HasPayloadAtStart(chain))
        .ToLookup(chain => ChainEnds.Of(chain, passed));

    public (Chain, StoreVerdict) Revise((Chain Chain, StoreVerdict Verdict) store) =>
        store.Chain.Arrival.Field is null ? store : (store.Chain, Revise(store.Chain, store.Verdict));

    private StoreVerdict Revise(Chain store, StoreVerdict verdict)
    {
        var isOpen = verdict.State > HolderState.Counted;
        var parts = verdict.State == HolderState.Uncounted ? _parts[ChainEnds.Of(store, passed)] : [store];
        return parts.Select(Judge).OrderBy(sampled => sampled?.State ?? HolderState.Uncounted).LastOrDefault() switch
        {
            { } sampled when isOpen => sampled with { Basis = VerdictBasis.Container },
            { State: HolderState.Counted } => verdict with { Basis = VerdictBasis.Container },
            _ when isOpen && parts.Any(part => WalkStops.Hide(part.Arrival)) => verdict with
            {
                IsHiddenFromWatch = true,
            },
            _ when isOpen => verdict with
            {
                OuterHolder = checks.Elements.OutermostAround(store.Arrival.Field!)?.Field,
            },
            _ => verdict,
        };
    }

    private StoreVerdict? Judge(Chain store) =>
        _excuses.Select(excuse => excuse.Apply(store)).FirstOrDefault(sampled => sampled is not null);
}
