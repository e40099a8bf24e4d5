using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Makes a call by the <see cref="Summary"/> of its callee. Cases that do the same to the caller's copies share a path.</summary>
internal sealed class SummarizedCall(Callee callee, Value[] arguments, Summary summary)
{
    private const int MaxVariants = 4;

    public void Run(PathRun path)
    {
        var doubt = new Doubt(
            path.Site,
            Remedy.SplitMember.For($"it depends on the path that {callee.Words} takes"),
            DoubtKind.Summarized
        );
        path.Coverage.Summarized.Add(callee.Body!);
        var variants = VariantsFor(path.State);

        foreach (var variant in variants.Skip(1))
            path.Fork(other => Run(other, variant, doubt), doubt);
        Run(path, variants[0], doubt);
    }

    /// <summary>The copies that some case releases, replaces or gives away.</summary>
    public IEnumerable<Symbol> ChangedCopies(State state) =>
        summary
            .Cases.SelectMany(one => one.Fates)
            .Where(entry => entry.Value != Fate.WasEmpty)
            .SelectMany(entry => CopiesIn(state, entry.Key));

    private List<SummaryCase> VariantsFor(State state)
    {
        var slots = summary.Cases.SelectMany(one => one.Fates.Keys).Distinct().ToList();
        var variants = new List<SummaryCase>();
        foreach (var one in summary.Cases.Where(one => one.Ending != Ending.Throws))
        {
            var variant = one with { Fates = slots.ToDictionary(slot => slot, slot => FateFor(state, one, slot)) };
            if (variants.FindIndex(variant.HasSameFates) is not (>= 0 and var same))
                variants.Add(variant);
            else if (variants[same].Ending != variant.Ending)
                variants[same] = variant with { Ending = Ending.Returns };
        }

        return variants.Count > MaxVariants ? CoveringEachFate(variants) : variants;
    }

    /// <summary>
    /// Leaves out the variants that only combine the fates of earlier ones in a new way. Each copy still meets each of its fates,
    /// and the variants no longer double with each slot.
    /// </summary>
    private static List<SummaryCase> CoveringEachFate(List<SummaryCase> variants)
    {
        var seen = new HashSet<(Ending, Slot, Fate)>();
        return variants.FindAll(variant =>
            variant.Fates.Count(entry => seen.Add((variant.Ending, entry.Key, entry.Value))) > 0
        );
    }

    /// <summary>A full slot that is filled again is as full as it was. An empty one is filled if any such ending fills it.</summary>
    private Fate FateFor(State state, SummaryCase one, Slot slot)
    {
        var alike = FatesOf(slot, one.Ending);
        if (!IsFull(state, slot))
            return alike.Contains(Fate.Filled) ? Fate.Filled : Fate.Unchanged;

        var fate = alike.Prepend(one[slot]).FirstOrDefault(known => known != Fate.WasEmpty);
        return alike.Contains(Fate.Undecided) ? Fate.Undecided
            : fate == Fate.Filled ? Fate.Unchanged
            : fate;
    }

    private List<Fate> FatesOf(Slot slot, Ending ending) =>
        [
            .. summary
                .Cases.Where(one => one.Ending == ending || (ending == Ending.Returns && one.Ending != Ending.Throws))
                .Select(one => one[slot]),
        ];

    private Value HolderOf(State state, Slot slot) =>
        slot == Slot.Result ? Value.Null : state.Referent(arguments[slot.Argument]);

    /// <summary>An owner that is followed as one copy is full. So is a field that the path has not read, in an owner that existed before.</summary>
    private bool IsFull(State state, Slot slot) =>
        CopiesIn(state, slot).Count > 0
        || (
            slot.Field is { } field
            && HolderOf(state, slot) is var owner
            && (
                owner is not Symbol { Copy: null }
                || (state[owner][field] is null && state[owner].Unread == Unread.Full)
            )
        );

    private List<Symbol> CopiesIn(State state, Slot slot)
    {
        var holder = HolderOf(state, slot);
        var content =
            slot.Field is null || state[holder].Obligation is not null
                ? holder
                : state[holder][slot.Field] ?? Value.Null;
        return [.. state.CopiesIn(content).Union(state.CarriedBy(content))];
    }

    private void Run(PathRun path, SummaryCase variant, Doubt doubt)
    {
        var state = path.State;
        var changes = variant.Fates.Where(entry => entry.Value != Fate.Unchanged).ToList();

        // An exception may come before or after a release, so its path cannot know what is left.
        var settled = changes.SelectMany(change => CopiesIn(state, change.Key)).ToList();
        var result = UnknownCall.Summarized(path, callee, arguments, failed =>
            settled.ForEach(copy => Owners.Doubt(failed, copy, doubt))
        );
        foreach (var (slot, fate) in changes.Select(change => (change.Key, change.Value)))
        {
            var content =
                fate == Fate.Filled ? NewCopy(path, slot, variant.Ending, doubt) : Settle(path, slot, fate, doubt);
            if (slot == Slot.Result)
                result = content ?? result;
            else if (content is not null)
                state.Set(
                    (Symbol)(slot.Field is null ? arguments[slot.Argument] : HolderOf(state, slot)),
                    slot.Field ?? Field.Value,
                    content
                );
        }

        if (variant.Ending != Ending.Returns)
        {
            path.NoteResult(variant.Ending == Ending.ReturnsTrue);
            result = AsResult(path, Value.Of(variant.Ending == Ending.ReturnsTrue));
        }

        path.Advance(result);
    }

    private static Value AsResult(PathRun path, Value value) =>
        path.Instruction.Type?.Has(TypeTraits.Task) == true
            ? path.State.Create(HeapObject.Empty.With(Field.Result, value))
            : value;

    private Value? NewCopy(PathRun path, Slot slot, Ending ending, Doubt doubt)
    {
        var (source, isCertain) = (
            summary.NewCopies[slot],
            FatesOf(slot, ending).TrueForAll(fate => fate == Fate.Filled)
        );
        var (carrier, content) = source.Layout is ObjectLayout { Parts: [var part] } holder
            ? (holder.Type, part)
            : default;
        var layout =
            slot == Slot.Result && source.IsNewOwner
                ? callee.ResultLayout(path.Instruction.Type!, source.Portion)
                : content.Layout ?? source.Layout;
        if (layout is null)
            return null;

        var value = Acquiring.Acquire(
            path,
            source with
            {
                Site = path.Site,
                Layout = layout with { MayBeNull = !isCertain },
            }
        );

        // The caller may have its own way to tell whether it has got a copy.
        foreach (var copy in isCertain ? [] : path.State.CopiesIn(value))
            Owners.Doubt(path.State, copy, doubt);
        if (carrier is not null)
            value = Carrying(path, carrier, content.Field, value, doubt);
        return slot == Slot.Result ? AsResult(path, value) : value;
    }

    /// <summary>A new object with a copy in one field. The summary does not know its other fields.</summary>
    private static Symbol Carrying(PathRun path, IrType type, Field field, Value copy, Doubt doubt)
    {
        var carrier = new Symbol(SymbolSource.Created, type);
        path.State.Heap[carrier] = new() { Unread = Unread.Input, Doubt = doubt };
        Fields.Store(path, carrier, field, copy);
        return carrier;
    }

    /// <summary>Returns what the slot holds afterwards. Null if that stays.</summary>
    private Symbol? Settle(PathRun path, Slot slot, Fate fate, Doubt doubt)
    {
        var (state, holder) = (path.State, HolderOf(path.State, slot));
        if (slot.Field is not null && holder is not Symbol { Copy: null })
        {
            CopiesIn(state, slot).ForEach(owner => Owners.Doubt(state, owner, doubt));
            return null;
        }

        if (slot.Field is not null && fate != Fate.Undecided)
            Fields.Load(path, holder, slot.Field);
        foreach (var copy in CopiesIn(state, slot))
        {
            // The callee's own check has the same doubt about the content of a field.
            if (fate == Fate.Undecided && state[copy].Obligation!.IsContent && slot.Field is not null)
                state.Flag(copy, CopyFlags.Exempt | CopyFlags.Abandoned);
            else if (fate == Fate.Undecided)
                path.Abandon(
                    [copy],
                    summary.Doubt is { } reason ? reason with { Site = doubt.Site, Kind = doubt.Kind } : doubt
                );
            else if (fate == Fate.Transferred)
                CopyEvents.Transfer(
                    path,
                    copy,
                    new(state.Unreported(copy), ArgumentForm.Argument, copy.Type, path.Site)
                );
            else
                CopyEvents.Note(
                    path,
                    copy,
                    fate == Fate.Released ? Progress.Released : Progress.Reported | Progress.Released
                );
        }

        var isUnknownField = fate == Fate.Undecided && slot.Field is not null;
        return fate == Fate.Emptied || isUnknownField
            ? new(SymbolSource.Input, slot.Field?.Type)
            {
                Role = InputRole.OtherCopy,
                Doubt = doubt,
                Parent = isUnknownField ? (Symbol)holder : null,
                Field = slot.Field,
            }
            : null;
    }
}
