using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Tool.Verdicts;

/// <summary>How far the checks of one member have come. Only a place that they have followed to the end can be clean.</summary>
internal sealed class MemberReach
{
    private readonly bool _isChecked;
    private readonly HashSet<Site?> _reached;
    private readonly HashSet<Site> _unfinished;

    public MemberReach(IEnumerable<MemberCheck> checks)
    {
        List<CheckedRun> runs = [.. checks.SelectMany(check => check.Outcome.Runs)];
        _isChecked = runs.Count > 0;
        _reached = [.. runs.SelectMany(run => run.Copies.Sources.Select(source => source.Site).Concat(CallsOf(run)))];

        // A copy that was abandoned has a verdict of its own, unless the callers have settled it.
        var ended = runs.SelectMany(run =>
            run.Copies.Finished.Concat(run.Copies.Settled.Keys)
                .Concat(run.Copies.Abandoned.Select(lost => lost.Origin?.Source).OfType<Acquisition>())
        );
        _unfinished =
        [
            .. runs.SelectMany(run => run.Copies.Acquisitions)
                .Select(made => made.Source)
                .Except(ended)
                .Select(source => source.Site),
        ];
    }

    /// <summary>Why a place of the member has not been judged. Null if it has.</summary>
    public string? GapAt(Site place) =>
        !_isChecked ? "the analysis did not explore its member"
        : !_reached.Contains(place) ? "no path that was explored reaches it"
        : _unfinished.Contains(place) ? "no path reaches the end of its life"
        : null;

    private static IEnumerable<Site?> CallsOf(CheckedRun run) =>
        run.Coverage.Entered.SelectMany(entered =>
            entered
                .Key.Code.Where(
                    (instruction, position) => entered.Value[position] && instruction.Op is OpCode.Call or OpCode.Invoke
                )
                .Select(call => call.Site)
        );
}
