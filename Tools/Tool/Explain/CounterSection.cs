using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Counters.Tallies;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Prints what each counter of the method's type measures, and how the method compares with that.</summary>
internal sealed class CounterSection(ExplainedMember member)
{
    private const string NotShown =
        ". That gives no finding here: a counter gets one MT5001 at most, and a trace may count other things too";

    public void Write(TextWriter output) =>
        output.WriteSection(
            "Counters",
            CountingTypes.CountersOf(member.Method.ContainingType, member.Group.Context).SelectMany(Describe)
        );

    private List<string> Describe(ISymbol symbol)
    {
        var counter = member.Group.Context.Fields.Of(symbol);
        var failure = member.Group.Verdicts.Find(found => found.Check is null && IsDoubtAboutType(found.Verdict));
        if (failure is not null)
            return [$"{counter.Words} may not be checked: {failure.Verdict.Doubt!.Reason}."];
        var checks = member.Group.Counters.Of(member.Method.ContainingType, symbol);

        // Most traces are not meant to measure a collection.
        if (checks.Measured.Count == 0)
            return counter.IsCounter
                ?
                [
                    $"{counter.Words} measures no collection: no member changes it by the size of an element that it inserts or removes.",
                ]
                : [];
        return Outline.Under(
            counter.Words,
            [
                .. checks.Measured.Select(collection => DescribeSize(collection, checks)),
                .. DescribeMirrors(checks),
                .. member.DescribeAll(EventsFor(counter)),
                .. Conclusions(checks.Results.GetValueOrDefault(member.Method)).Select(line => "=> " + line),
                .. DoubtsInOtherMembers(counter),
            ]
        );
    }

    private bool IsDoubtAboutType(Verdict verdict) =>
        verdict is { Origin: null, Doubt: not null } && verdict.Site == member.TypeName;

    private IEnumerable<string> DoubtsInOtherMembers(Field counter) =>
        from found in member.Group.Verdicts
        let verdict = found.Verdict
        where verdict is { Origin: null, Doubt: not null } && verdict.Variable == counter.Name
        where verdict.InOwnCode(member.Method) is not null && !member.Declaration.Contains(verdict.Site)
        select $"The counter is not fully checked: at {member.LineOf(verdict.Site)}, {verdict.Doubt!.Reason}.";

    private static IEnumerable<string> DescribeMirrors(CounterChecks checks)
    {
        var mirrors = checks
            .Measured.Where(collection => checks.Sizes.Any(size => size.SizeIn(collection) is null))
            .ToList();
        if (mirrors.Count > 0)
            yield return $"{string.Join(" and ", mirrors.Select(one => one.Words))} are presumed to hold the same elements, so a path is accepted if it is right for one of them.";
    }

    private string DescribeSize(Field collection, CounterChecks checks)
    {
        var sizes = checks
            .Sizes.Select(measure => measure.SizeIn(collection)?.Text)
            .OfType<string>()
            .Distinct()
            .ToList();
        var example = checks
            .SizedChanges.OrderBy(change => !change.IsInsertion)
            .FirstOrDefault(change =>
                change.Collection == collection && change.Sizes.Exists(size => sizes.Contains(size.Text))
            );
        return $"It measures {collection.Words}. An element counts as '{string.Join("' or '", sizes)}'"
            + (
                example is null
                    ? "."
                    : $", because that goes with the {(example.IsInsertion ? "insertion" : "removal")} at {member.LineOf(example.Site)}."
            );
    }

    private IEnumerable<PathEvent> EventsFor(Field counter) =>
        from explorer in member.Journal.Explorers
        where explorer.Options.Counter?.Counter.Id == counter.Id && explorer.Checks.Any(check => check is CounterCheck)
        from step in member.Journal.EventsOf(explorer.Result)
        where member.Declaration.Contains(step.Call ?? step.Site)
        select step;

    private IEnumerable<string> Conclusions(CounterChecks.Result? result) =>
        result switch
        {
            null =>
            [
                "this method uses neither the counter nor its elements directly. The members that do are checked one by one",
            ],
            { IsLeftToCallers: true, Shown: [] } =>
            [
                $"by itself, this method may not keep the counter right. So it is checked inside its callers: {member.CallerNames}",
            ],
            { Shown: [] } =>
            [
                "on each path within the bounds, the amounts add up to the change in those sizes. Any reset or subtraction beside a clearing is presumed right",
            ],
            _ => result.Shown.Select(mismatch =>
                $"{Describe(mismatch.Kind)} at {member.LineOf(mismatch.Site)}: {mismatch.Reason}"
                + (IsShown(mismatch) ? "" : NotShown)
            ),
        };

    private bool IsShown(Mismatch mismatch) =>
        member.Group.Verdicts.Exists(found => found.Verdict.Evidence == mismatch.Node);

    private static string Describe(MismatchKind kind) =>
        kind switch
        {
            MismatchKind.Fault => "they differ",
            MismatchKind.OnException => "an exception makes them differ",
            _ => "undecided",
        };
}
