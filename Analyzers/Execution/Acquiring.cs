using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Creates copies, with the collections and objects around them.</summary>
internal static class Acquiring
{
    public static Value Acquire(PathRun path, Acquisition source)
    {
        var depth = source.Kind == AcquisitionKind.Parameter ? path.State.Frame.Depth + 1 : path.State.Frame.Depth;
        var origin = new Origin(source, source.Site, depth);
        MakeRoom(path, origin, source.Layout);
        return Create(path, source.Layout, origin);
    }

    /// <summary>What an owned field held before the analyzed member was called.</summary>
    public static Value Content(PathRun path, Acquisition source, Symbol owner, Field field)
    {
        if (
            owner.Parent?.Parent?.Field == field
            || path.State.Copies.Count(copy =>
                path.State[copy].Obligation!.Origin.Source == source && copy.Field == field
            )
                > 2 * Sampling.Bound
        )
            return Symbol.Unknown(
                path.DoubtHere("the chain of owners is longer than the two that are checked"),
                field.Type
            );
        return Create(path, source.Layout, new(source, source.Site, 0), owner, field);
    }

    /// <summary>Judges the earlier copies of an origin that are lost, and cuts the path if too many are alive.</summary>
    public static void MakeRoom(PathRun path, Origin origin, Layout layout)
    {
        var state = path.State;
        var earlier = state
            .Copies.Where(copy =>
                state[copy].Obligation!.Origin is var other
                && other.Source == origin.Source
                && (other.Site == origin.Site || state.Frame.Stack.Any(frame => frame.Instruction.Site == other.Site))
            )
            .ToList();
        if (earlier.Count == 0)
            return;
        Lifetimes.Collect(path);
        foreach (var copy in earlier.Where(copy => state[copy].Obligation!.Has(CopyFlags.Unreachable)))
            Lifetimes.Judge(path, copy, null);
        if (
            earlier.Count(state.Copies.Contains)
            >= path.Explorer.Options.CopiesPerOrigin * Math.Max(1, (layout as ObjectLayout)?.Parts.Length ?? 1)
        )
            path.Cut();
    }

    public static Value Create(PathRun path, Layout layout, Origin origin, Symbol? parent = null, Field? field = null)
    {
        var state = path.State;
        if (!path.Copies.Sources.Contains(origin.Source))
            path.Copies.Sources.Add(origin.Source);
        if (path.Explorer.Options.Focus is { } focus && focus != origin.Source)
            return new Symbol(SymbolSource.Input, layout.Type)
            {
                Parent = parent,
                Field = field,
                Role = InputRole.OtherCopy,
                Range = layout.MayBeNull ? Interval.All : Interval.NotNull,
            };
        var symbol = new Symbol(layout is CopyLayout ? SymbolSource.Copy : SymbolSource.Input, layout.Type)
        {
            Parent = parent,
            Field = field,
            Range = layout.MayBeNull ? Interval.All : Interval.NotNull,
        };
        switch (layout)
        {
            case CopyLayout copy:
                path.Copies.Acquisitions.Add((origin.Source, path.Node));
                state.Copies = state.Copies.Add(symbol);
                state.Heap[symbol] = new()
                {
                    Obligation = new(origin, copy) { Start = path.Trail },
                    Progress = Balance.Reported(Portion.All & ~origin.Source.Portion),
                    Doubt = copy.IsWrapper
                        ? new(origin.Site, $"it is not known when a '{copy.Type}' holds a copy")
                        : null,
                };
                foreach (var check in path.Checks)
                    check.OnAcquire(path, symbol);
                break;
            case ListLayout list:
                state.Heap[symbol] = new() { Behavior = new CopySource(list, origin) };
                state.NewLists = list.IsLazy ? state.NewLists : state.NewLists.Push(symbol);
                break;
            case ObjectLayout holder:
                foreach (var (part, inner) in holder.Parts)
                    state.Set(symbol, part, Create(path, inner, origin, symbol, part));
                break;
        }

        return symbol;
    }

    /// <summary>Remembers the first variable that holds a copy, for messages and code fixes.</summary>
    public static Value Name(PathRun path, Value value, string? name)
    {
        if (
            name is not null
            && path.State[path.State.Unwrap(value)].Obligation?.Origin is { } origin
            && origin.Depth == path.State.Frame.Depth
        )
            path.Copies.Name(origin, name);
        return value;
    }
}
