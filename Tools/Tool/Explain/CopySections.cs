using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Tool.Explain;

/// <summary>Prints what the analysis has seen of a method's copies, calls and owned fields. That explains a missing finding too.</summary>
internal sealed class CopySections(ExplainedMember member)
{
    public void Write(TextWriter output)
    {
        var copies = member
            .Runs.SelectMany(run => member.Journal.EventsOf(run.Exploration))
            .Where(step => step.Copy is not null)
            .ToLookup(step => (step.Copy!.Origin.Site, step.Copy.Origin.Source, step.Copy.Name));
        output.WriteSection(
            "Copies, with the events of all paths sorted by line",
            copies.Count > 0 ? copies.SelectMany(Describe) : WithoutCopies()
        );
        if (copies.Count == 0)
            return;

        var calls =
            from run in member.Runs
            from call in run.Coverage.Treatments
            where member.Declaration.Contains(call.Call) && !call.Callee.Has(CalleeTraits.Annotated)
            where call.Callee.Property is null || call.Treatment < Treatment.Unknown
            orderby call.Call.Position
            group call.Treatment by (Line: $"{call.Call}", call.Callee) into treatments
            select $"{treatments.Key.Line}: {treatments.Key.Callee.Words} {Describe(treatments.Key.Callee, treatments.Min())}";
        var fields = member
            .Runs.SelectMany(run => run.Coverage.Entered.Keys)
            .Concat(member.Functions)
            .SelectMany(function => function.Code)
            .Select(instruction => (instruction.Data.Value as Field)?.Owned)
            .OfType<Acquisition>();

        output.WriteSection("Calls, as far as copies are concerned", calls);
        output.WriteSection("Owned fields", fields.Select(Describe).Distinct());
    }

    private List<string> Describe(IEnumerable<PathEvent> events)
    {
        var copy = events.First().Copy!;
        var faults =
            from check in member.Checks
            from verdict in check.Outcome.Verdicts
            where verdict.Example is { Kind: not (ViolationKind.Unreported or ViolationKind.Unreleased) }
            where verdict.Origin?.Site == copy.Origin.Site && verdict.Origin.Source == copy.Origin.Source
            select $"{EventWords.Fault(verdict.Example!)} ({member.LineOf(verdict.Site)})";
        var endings = events.SelectMany(step => step.Copy!.Endings).Union(faults).ToList();
        return Outline.Under(
            copy.Name,
            [
                .. member.DescribeAll(events, subject: "it"),
                .. endings.Select(ending => $"=> {(endings.Count == 1 ? "" : "on some paths, ")}it {ending}"),
            ]
        );
    }

    private IEnumerable<string> WithoutCopies()
    {
        yield return "The method has no copies whose paths are checked. Those come from [TracksMemory], [LendsMemory] or [OwnsMemory].";
        if (member.Method.Parameters.Length > 0)
            yield return $"What it does with a parameter without an attribute is checked in its callers: {member.CallerNames}.";
        if (!member.Group.Context.Contracts.ChecksPools)
            yield return "Rented buffers are checked only with --pools.";
    }

    private static string Describe(Callee callee, Treatment treatment) =>
        treatment switch
        {
            Treatment.Run => "is followed, because it may change what happens to a copy",
            Treatment.TooLarge => "is too large to follow, so the copies that it gets are undecided",
            Treatment.RunForResult => "is small, and is followed only to get exact values",
            Treatment.Borrow => "is not followed, because its code takes over no count or release from this method",
            _ when callee.Has(CalleeTraits.Virtual) => callee.Implementations.Count == 0
                ? "has no implementation in this project, and is presumed only to borrow"
                : "is judged by its implementations in this project",
            _ => "is not followed here. Its code is checked by itself",
        };

    private string Describe(Acquisition field) =>
        $"'{field.Name}' ({member.LineOf(field.Site)}) "
        + (
            !field.IsInferred ? "has [OwnsMemory]"
            : field.HoldsOwner ? "has no attribute, but gets an owner that its class creates and disposes"
            : "has no attribute, but may get a copy, and the project counts or releases its content"
        );
}
