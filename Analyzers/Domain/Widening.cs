using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Domain;

/// <summary>Makes a state stand for several by forgetting details. Later tests of these details are inexact.</summary>
internal static class Widening
{
    public static void Forget(State state, IEnumerable<Detail> details)
    {
        var doubt = Doubt.Merged(null);
        var frames = new Dictionary<Frame, Frame>();
        var forgotten = new List<Symbol>();
        Frame? top = null;
        foreach (var frame in state.Frame.Stack.Reverse())
            frames[frame] = top = frame.Clone(top);
        state.Frame = top!;

        // Lengths come after fields and items, because forgetting a length moves these.
        foreach (var detail in details.OrderBy(detail => detail.Kind))
        {
            if (detail.Holder is Frame frame)
                Forget(frames[frame], detail.Index);
            else if (detail.Kind == DetailKind.UnchangedOwner)
                state.HasChangedOwner = true;
            else if (detail.Kind == DetailKind.NoAdjustment)
                state.Totals |= TotalFlags.Adjusted;
            else if (detail.Kind == DetailKind.Fact)
                state.Facts.Forget(
                    (Value)detail.Holder,
                    ((Value)detail.Holder).Terms.SelectMany(term => term.Symbol.Inputs.Append(term.Symbol))
                );
            else
                state.Heap[(Symbol)detail.Holder] = Without(state[(Symbol)detail.Holder], detail);
        }

        // The state may still have another name for a forgotten list. A copy that is added under that name is lost from sight.
        foreach (
            var list in forgotten.Where(list =>
                state[list].Items is not null && list.Type?.Has(TypeTraits.HoldsCopies) != false
            )
        )
            state.Heap[list] = state[list] with { Escape = doubt };

        Symbol Replace(Value old)
        {
            if (old is not Symbol symbol)
                return Symbol.Unknown(doubt);
            forgotten.Add(symbol);
            return Symbol.Unknown(symbol.Doubt ?? doubt, symbol.Type);
        }

        Frame Forget(Frame frame, int register)
        {
            frame.Registers[register] = Replace(frame.Registers[register]);
            return frame;
        }

        HeapObject Without(HeapObject content, Detail detail) =>
            detail.Kind switch
            {
                DetailKind.Register when content.Behavior is Iterator { Frame: { } saved } iterator => content with
                {
                    Behavior = iterator with { Frame = Forget(saved.Clone(null), detail.Index) },
                },
                DetailKind.Field when content.Fields[detail.Index] is var (field, value) => content.With(
                    field,
                    field == Field.Count && content.Items is { } items ? Value.Of(items.Length) : Replace(value)
                ),
                DetailKind.Item when content.Items is { } items => content with
                {
                    Items = items.SetItem(detail.Index, Replace(items[detail.Index])),
                },
                DetailKind.Length => content.WithoutItems(doubt),
                _ => content with { Unread = Unread.Input, Doubt = doubt },
            };
    }
}
