using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Checks;

/// <summary>A number that a member adds, holds during some work, and then subtracts, is subtracted on every path (MT2001, MT2002).</summary>
/// <remarks>
/// By itself an addition owes nothing, because another member may subtract it. So only the member's other paths show the duty. A
/// warning takes a subtraction in a <c>finally</c> block, and a path that leaves before it without doing anything else.
/// Or it takes a subtraction that only an exception skips.
/// </remarks>
internal sealed class HeldAmountCheck : Check
{
    private readonly Dictionary<Site, Addition> _additions = [];

    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        var state = path.State;
        if (!path.Explorer.Options.ChecksNumbers || TraceCheck.Current(path) is not { } trace || path.IsOver)
            return;
        var change = path.Instruction.Op == OpCode.Release ? amount.Times(-1) : amount;
        var isAdded = change.Offset >= 0 && change.Terms.All(term => term.Factor > 0);
        var isOwnNumber = path.SourceFrame.Depth == 1 && state.CopiesBehind([amount]).Count == 0;
        if (!isAdded)
            Subtract(path, trace, change.Times(-1));
        else if (isOwnNumber && how is { Argument: { } site, Type: { } type } && !change.Equals(Value.Zero))
            Add(path, new(site, trace, change, path.Trail), type);
    }

    public override void OnStep(PathRun path) =>
        path.State.HeldAmounts = [
            .. path.State.HeldAmounts.Select(held =>
                ActivityOf(path, held) is var now && now > held.Since ? held with { Since = now } : held
            ),
        ];

    public override void OnUnguardedWait(PathRun path) =>
        NoteLosses(
            path,
            new(IsExplicit: false, []) { IsFromOtherCode = true },
            new(path.Trail, TrailStep.Exception, path.Site)
        );

    public override void OnFinish(PathRun path, Thrown? exception) => NoteLosses(path, exception, path.Trail);

    public override void OnExplored(Exploration exploration)
    {
        foreach (var addition in _additions.Values.Where(one => one.IsJudged))
        {
            var normal = addition.Losses.FindAll(loss => loss.Violation.Exception is not { IsExplicit: false });
            var origin = addition.Duty.Origin;
            exploration.Copies.Settle(origin.Source, Progress.Subtracted);
            exploration.Copies.Acquisitions.AddRange(addition.Nodes.Select(node => (origin.Source, node)));
            if (normal.TrueForAll(loss => HasCaught(loss.Violation.Copy.Start, loss.Violation.Trail)))
                exploration.Violations.AddRange(addition.Losses.Select(loss => loss.Violation));
            else if (addition.IsSubtractedInFinally)
                JudgeEarlyExits(exploration, origin, normal);
        }
    }

    private static bool HasCaught(Trail? start, Trail? end) =>
        Trail.Between(start, end).Exists(step => step.Step == TrailStep.Exception);

    private static void JudgeEarlyExits(
        Exploration exploration,
        Origin origin,
        List<(Violation Violation, Activity Since)> exits
    )
    {
        exploration.Violations.AddRange(
            exits.Where(exit => exit.Since == Activity.None).Select(exit => exit.Violation)
        );
        if (exits.Exists(exit => exit.Since == Activity.Work))
            exploration.Copies.Doubts.Add((origin, new(origin.Site, "it is subtracted only on some paths")));
    }

    private static Activity ActivityOf(PathRun path, HeldAmount held) =>
        path.Instruction switch
        {
            { Op: OpCode.Append or OpCode.Insert or OpCode.SetItem or OpCode.Yield } => Activity.Store,
            { Op: OpCode.Store, Data: Field { Member: not null, IsCounter: false } } => MayStandFor(path, 1, held)
                ? Activity.Store
                : Activity.Work,
            { Op: OpCode.Return } when path.State.Frame.Depth == 1 && MayStandFor(path, 0, held) => Activity.Store,
            { Op: OpCode.Invoke or OpCode.Await } when path.State.Frame.Depth > 0 => Activity.Work,
            { Op: OpCode.Call, Data: Callee { Kind: not CalleeKind.Inline } callee }
                when !callee.Has(CalleeTraits.NeverThrows) => Activity.Work,
            _ => Activity.None,
        };

    /// <summary>Whether an operand of the current instruction is an object, or is computed from the amount.</summary>
    private static bool MayStandFor(PathRun path, int operand, HeldAmount held) =>
        path.Argument(operand) is var value
        && (
            value.Terms.Any(term => term.Symbol.Type?.Has(TypeTraits.Scalar) == false) || ShareInput(held.Amount, value)
        );

    private void Add(PathRun path, HeldAmount held, IrType type)
    {
        if (!_additions.TryGetValue(held.Site, out var addition))
        {
            var layout = CopyLayout.Plain(type);
            var source = new Acquisition(AcquisitionKind.Call, held.Site, "", Portion.None, layout)
            {
                IsForeign = true,
                IsHeldAmount = true,
            };
            _additions[held.Site] = addition = new(new(new(source, held.Site, 1), layout));
        }
        addition.Nodes.Add(path.Node);
        // A loop that adds again and again may subtract a total. One that retries after an exception has skipped the subtraction.
        var earlier = path.State.HeldAmounts.FirstOrDefault(one => one.Site == held.Site);
        if (earlier is not null && (earlier.Since == Activity.Store || !HasCaught(earlier.Start, path.Trail)))
        {
            addition.IsUnclear = true;
            return;
        }

        if (earlier is not null)
            NoteLoss(path, earlier, exception: null, path.Trail);
        path.State.HeldAmounts = [.. path.State.HeldAmounts.Where(one => one != earlier), held];
    }

    private void Subtract(PathRun path, TraceId trace, Value amount)
    {
        var candidates = path.State.HeldAmounts.Where(held => held.Trace == trace).ToList();
        // An amount that the path has forgotten is presumed to be the right one.
        var isForgotten = amount.Terms.Any(term =>
            term.Symbol.Inputs.Any(input => input.Doubt is { IsShortcut: true })
        );
        var equal = candidates.FindLast(held => path.Facts.Is(held.Amount.Minus(amount), 0));
        if ((equal ?? candidates.FindLast(_ => isForgotten)) is { } same)
        {
            var (addition, isInFinally) = (_additions[same.Site], path.Instruction.Region.Finally is not null);
            addition.IsHeldForWork |=
                same.Since == Activity.Work && (isInFinally || path.Trail?.Step != TrailStep.Exception);
            addition.IsSubtractedInFinally |= isInFinally;
            path.State.HeldAmounts = path.State.HeldAmounts.Remove(same);
            return;
        }
        if (path.State.CopiesBehind([amount]).Count > 0 || IsCalleesOwn(path, amount, candidates))
            return;
        // A 'finally' block is there to undo what came just before it.
        if (path.Instruction.Region.Finally is not null)
            DoubtWrongUndo(path, candidates, amount);
        candidates.ForEach(held => _additions[held.Site].IsUnclear = true);
        path.State.HeldAmounts = path.State.HeldAmounts.RemoveRange(candidates);
    }

    /// <summary>A callee's cleanup that subtracts a number of its own takes back what that callee has added.</summary>
    private static bool IsCalleesOwn(PathRun path, Value amount, List<HeldAmount> held) =>
        path is { SourceFrame.Depth: > 1, Instruction.Region.Finally: not null }
        && !held.Exists(one => ShareInput(one.Amount, amount));

    private static bool ShareInput(Value one, Value other) =>
        one.Terms.Any(term => other.Terms.Any(part => part.Symbol.Inputs.Intersect(term.Symbol.Inputs).Any()));

    /// <summary>A cleanup subtracts an amount that is none of those which its trace has got.</summary>
    private void DoubtWrongUndo(PathRun path, List<HeldAmount> ofTrace, Value amount)
    {
        var meant = ofTrace is [] ? [.. path.State.HeldAmounts.Where(held => held.Amount.Equals(amount))] : ofTrace;
        if (meant is not [{ Since: Activity.Work } only])
            return;
        var reason = ofTrace is [] ? "it may be subtracted from another trace" : PlainAmount.MayDiffer;
        path.Copies.Doubts.Add((_additions[only.Site].Duty.Origin, path.DoubtHere(reason)));
    }

    private void NoteLosses(PathRun path, Thrown? exception, Trail? trail)
    {
        if (path.IsOver || path.State.Totals.HasFlag(TotalFlags.SwitchedOff))
            return;
        foreach (var held in path.State.HeldAmounts.Where(held => !path.Facts.Is(held.Amount, 0)))
            NoteLoss(path, held, exception, trail);
    }

    private void NoteLoss(PathRun path, HeldAmount held, Thrown? exception, Trail? trail)
    {
        var addition = _additions[held.Site];
        addition.IsUnclear |= held.Since == Activity.Store && exception is null;
        if (held.Since != Activity.Store)
            addition.Losses.Add((Loss(path, held) with { Exception = exception, Trail = trail }, held.Since));
    }

    private Violation Loss(PathRun path, HeldAmount held) =>
        path.Violation(ViolationKind.Unreleased, _additions[held.Site].Duty with { Start = held.Start }, held.Site);

    /// <summary>What all paths have shown about one place that adds.</summary>
    private sealed class Addition(Obligation duty)
    {
        public Obligation Duty => duty;
        public List<PathNode> Nodes { get; } = [];
        public List<(Violation Violation, Activity Since)> Losses { get; } = [];

        /// <summary>Some path subtracts the amount once its work has succeeded.</summary>
        public bool IsHeldForWork { get; set; }

        public bool IsSubtractedInFinally { get; set; }

        /// <summary>Some path subtracts another amount, or leaves the subtraction to other code.</summary>
        public bool IsUnclear { get; set; }

        public bool IsJudged => IsHeldForWork && !IsUnclear;
    }
}
