using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Tool.Explain;

/// <summary>Listens to all explorations of a project, and keeps their events in words. It only reads the states.</summary>
internal sealed class Journal : Check
{
    private const string OutOfUse =
        "is presumed to be out of use by earlier tasks, because any wait counts as a wait for all of them";

    private readonly List<(Explorer Explorer, PathNode Node, PathEvent Event)> _entries = [];
    private readonly Dictionary<PathNode, Trail?> _trails = [];
    private readonly Dictionary<PathNode, Tally> _tallies = [];
    private readonly Dictionary<Symbol, SeenCopy> _copies = [];

    /// <summary>The explorations that have an event, in the order in which they were made.</summary>
    public IEnumerable<Explorer> Explorers => _entries.Select(entry => entry.Explorer).Distinct();

    public IEnumerable<PathEvent> EventsOf(Exploration exploration) =>
        _entries
            .Where(entry => entry.Explorer.Result == exploration && !entry.Event.IsUnguardedWait)
            .Select(entry => entry.Event);

    /// <summary>The events at the nodes of one path. A path goes on after a fault, and those events are left out.</summary>
    public List<PathEvent> EventsAt(HashSet<PathNode> nodes, Violation? fault)
    {
        var entries = _entries.FindAll(entry => nodes.Contains(entry.Node));
        var violations = entries.FirstOrDefault().Explorer?.Result.Violations ?? [];
        var index = fault is null ? -1 : violations.IndexOf(fault);
        return
        [
            .. entries
                .Select(entry => entry.Event)
                .TakeWhile(step => (index < 0 || step.EarlierViolations <= index) && !Throws(step))
                .Where(step => !step.IsUnguardedWait),
        ];

        bool Throws(PathEvent step) =>
            step.IsUnguardedWait
            && fault?.Trail is { Step: TrailStep.Exception } last
            && (last.Previous, last.Site) == (step.After, step.Site);
    }

    /// <summary>The branches up to the last event or the end of a node. Null if neither was seen.</summary>
    public Trail? TrailAt(PathNode node) => _trails.GetValueOrDefault(node);

    /// <summary>How far a counter is above its elements at the end of a node, by the closest measure. Null if that is no formula.</summary>
    public Value? DriftAt(PathNode node) =>
        _tallies.GetValueOrDefault(node) is { Clearing: null } tally && !tally.Has(TallyFlags.Recounted)
            ? tally.Drifts.MinBy(drift => drift.Terms.Length)
            : null;

    public override void OnAcquire(PathRun path, Symbol copy) =>
        Add(path, copy, EventWords.Acquisition(path, path.State[copy].Obligation!));

    public override void OnReport(PathRun path, Symbol part, Portion portion, bool isNumber) =>
        Add(path, part, EventWords.Report(path, isNumber) + EventWords.Extent(part, portion));

    public override void OnRefuse(PathRun path, Symbol copy) => Add(path, copy, $"is refused{EventWords.By(path)}");

    public override void OnRelease(PathRun path, Symbol part, Accounting how) =>
        Add(path, part, EventWords.Release(path, part, how));

    public override void OnReleaseForeign(PathRun path, Symbol value, Accounting how) =>
        Add(path, $"a value that is no known copy is released{EventWords.By(path)}");

    public override void OnComplete(PathRun path, Symbol copy) =>
        Add(path, copy, $"is released with the object that holds it, which is disposed{EventWords.By(path)}");

    public override void OnSubtract(PathRun path, Symbol part, Portion portion) =>
        Add(path, part, $"is subtracted{EventWords.Extent(part, portion)}{EventWords.By(path)}");

    public override void OnTransfer(PathRun path, Symbol part, Accounting how) =>
        Add(path, part, EventWords.Transfer(path, how));

    public override void OnResize(PathRun path, Symbol copy) =>
        Add(path, copy, $"changes its size{EventWords.By(path)}");

    public override void OnCount(PathRun path, Value amount, Accounting how) =>
        Add(
            path,
            $"a count is changed{EventWords.By(path)}{(amount.Equals(Value.Zero) ? ", which is 0 on this path" : "")}"
        );

    public override void OnReserve(PathRun path, Value amount) => Add(path, $"room is asked for{EventWords.By(path)}");

    public override void OnElement(PathRun path, ElementChange change) => Add(path, EventWords.Change(path, change));

    public override void OnStore(PathRun path, Store store)
    {
        var isInElement = path.Explorer.Options.Counter?.EntryAround(path.State, store.Holder) is not null;
        if (isInElement && store.Field is { Member: not null } part)
            Add(path, $"{part.Words} of an element is assigned{EventWords.By(path)}");

        var place = store.DeclaredField?.Words ?? (store.Holder.Has(TypeTraits.Resizable) ? "a collection" : null);
        if (place is null || store.Old == store.New)
            return;
        AddForCopies(path, store.Old, $"leaves {place}");
        AddForCopies(path, store.New, $"is stored in {place}{EventWords.Ownership(store)}");
    }

    public override void OnCall(PathRun path, UnknownCall call)
    {
        if (call.Callee.Has(CalleeTraits.Disposal))
            return;
        foreach (var copy in call.Copies.Where(IsPassedWhole))
            Add(path, copy, EventWords.Call(call));

        bool IsPassedWhole(Symbol copy) => copy != call.Receiver && !call.Sizes.Exists(size => size.Copy == copy);
    }

    public override void OnWait(PathRun path)
    {
        foreach (var copy in path.State.Copies.Where(IsUsedByOtherTask))
            Add(path, copy, OutOfUse);

        // A wait in the expression that starts the task is surely a wait for that task.
        bool IsUsedByOtherTask(Symbol copy) =>
            path.State[copy].Obligation!.LaterUse is { } use && !use.Contains(path.Site) && !path.Site.Contains(use);
    }

    public override void OnSuspend(PathRun path, Value held) =>
        AddForCopies(path, held, "is held while the method is suspended");

    public override void OnReturn(PathRun path, Value result)
    {
        var frames = SourceFrames(path);
        if (frames is not [var member])
            return;
        AddForCopies(path, result, "is returned");

        // The checks of an owner call several members in turn.
        if (path.Explorer.Options.Reach == Reach.Unlimited)
            Add(
                path,
                member.Function.Name == ".ctor" ? "the constructor ends" : $"the call of '{member.Function.Name}' ends"
            );
    }

    public override void OnUnguardedWait(PathRun path, Thrown exception) => Add(path, "", isUnguardedWait: true);

    public override void OnJoin(PathRun path)
    {
        NoteEnd(path);
        foreach (var copy in path.State.Copies)
            See(path, copy);
    }

    public override void OnFinish(PathRun path, Thrown? exception) => NoteEnd(path);

    public override void OnEnd(PathRun path, Symbol copy, Thrown? exception)
    {
        if (See(path, copy) is { } seen && EventWords.Ending(path.State, copy, exception) is { } ending)
            seen.Endings.Add(ending);
    }

    /// <summary>The frames that are no models, innermost first.</summary>
    private static List<Frame> SourceFrames(PathRun path) =>
        [.. path.State.Frame.Stack.Where(frame => frame.Function.Kind != FunctionKind.Synthetic)];

    private void NoteEnd(PathRun path) => (_trails[path.Node], _tallies[path.Node]) = (path.Trail, path.State.Tally);

    private SeenCopy? See(PathRun path, Symbol copy)
    {
        if (path.State[copy].Obligation is not { } obligation)
            return null;
        if (!_copies.TryGetValue(copy, out var seen))
            _copies[copy] = seen = new(obligation, path.Copies);
        if (obligation.Origin.Source == seen.Origin.Source && obligation.Origin.Depth < seen.Origin.Depth)
            (seen.Origin, seen.Variable) = (obligation.Origin, null);
        if (obligation.Origin == seen.Origin)
            seen.Variable ??= obligation.LocalName;
        return seen;
    }

    private void AddForCopies(PathRun path, Value? value, string text)
    {
        if (value is not Symbol symbol || symbol.Has(TypeTraits.Number))
            return;
        foreach (var copy in path.State.CopiesBehind([value], entersOwner: false))
            Add(path, copy, text);
    }

    private void Add(PathRun path, Symbol part, string text)
    {
        if (See(path, part.Copy ?? part) is { } copy && !path.State.IsNull(part))
            Add(path, text, copy);
    }

    private void Add(PathRun path, string text, SeenCopy? copy = null, bool isUnguardedWait = false)
    {
        if (path.IsOver || path.SourceFrame.Instruction.Site is not { } site)
            return;

        // The entry function checks the member's contract, which a reader looks for at the 'return'.
        var frames = SourceFrames(path);
        var isAtExit = frames is [] || (path.Instruction.Op == OpCode.Return && site.Contains(path.LastJump ?? site));
        var place = isAtExit ? path.LastJump ?? site : site;
        var call =
            frames is [_, .., var outermost] && !outermost.Instruction.Site!.Contains(site)
                ? outermost.Instruction.Site
                : null;
        var step = new PathEvent(place, call, path.Trail, copy, text)
        {
            EarlierViolations = path.Explorer.Result.Violations.Count,
            IsUnguardedWait = isUnguardedWait,
        };
        _entries.Add((path.Explorer, path.Node, step));
        _trails[path.Node] = path.Trail;
    }
}
