using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules;
using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Map;

/// <summary>Describes a holder for the map. Its state also reflects suppressions, and the findings about a tracked copy.</summary>
internal sealed class HolderMapper(HolderFindings findings)
{
    public MapHolder Describe(Holder holder, IEnumerable<HolderStore> stores) =>
        new(
            NameOf(holder),
            SourceRange.Of(holder.Location),
            [.. stores.Select(store => Describe(holder, store)).OrderBy(store => store.State.Rank)]
        )
        {
            Kind = holder.Kind,
            Symbol = holder.Symbol,
        };

    private static string NameOf(Holder holder) =>
        holder.Kind switch
        {
            HolderKind.Field => "",
            HolderKind.Task => "task of ",
            HolderKind.Await => "await in ",
            HolderKind.Buffer => "buffer of ",
            HolderKind.Parameter => "parameter of ",
            HolderKind.Reply => "reply of ",
            _ => "code behind ",
        } + MemberWords.Of(holder.Symbol);

    private MapStore Describe(Holder holder, HolderStore store)
    {
        var verdict = store.Verdict.State == HolderState.LeftToPaths ? VerdictOfPaths(store) : store.Verdict;
        var state = verdict.State switch
        {
            >= HolderState.Undecided when IsAccepted(holder, store) => MapState.Accepted,
            HolderState.Uncounted => MapState.Uncounted,
            HolderState.Undecided => MapState.Undecided,
            HolderState.LeftToPaths => MapState.Tracked,
            HolderState.Counted => MapState.Counted,
            HolderState.Cache => MapState.Cache,
            _ => MapState.Minor,
        };
        var steps =
            from step in store.Steps
            let place = SourceRange.Of(step.Syntax.GetLocation())
            where place is not null
            select new Checking.Step(place, step.Text);
        return new(
            state,
            $"{(store.IsCopy ? "Copied bytes" : "Bytes")} from '{MemberWords.Of(store.Source)}': {HolderMessage.ReasonOf(verdict)}.",
            verdict.Counter is { } counter ? MemberWords.Of(counter) : null,
            [.. steps]
        )
        {
            CounterSymbol = verdict.Counter,
        };
    }

    /// <summary>No check shows a holder in generated code.</summary>
    private bool IsAccepted(Holder holder, HolderStore store) =>
        findings.IsGenerated(holder)
        || findings.IsAccepted(holder, default)
        || findings.Acceptances.HasEntryForStore(holder, store);

    private StoreVerdict VerdictOfPaths(HolderStore store) =>
        findings.StateOf(store, default) switch
        {
            HolderState.Uncounted => new(HolderState.Uncounted, "'memtrace check' finds their count missing or wrong"),
            HolderState.Undecided => new(
                HolderState.Undecided,
                "'memtrace check --undecided' says why they are not followed"
            ),
            _ => store.Verdict,
        };
}
