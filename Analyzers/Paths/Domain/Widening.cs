using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>Makes a state stand for several by forgetting details. Later tests of these details are inexact.</summary>
internal sealed class Widening
{
    private static readonly Doubt s_doubt = Doubt.Merged(null);

    private readonly State _state;

    /// <summary>The state's own copy of each frame. Other states share the originals.</summary>
    private readonly Dictionary<Frame, Frame> _frames = [];
    private readonly List<Symbol> _forgotten = [];

    private Widening(State state)
    {
        Frame? top = null;
        foreach (var frame in state.Frame.Stack.Reverse())
            _frames[frame] = top = frame.Clone(top);
        (_state, state.Frame) = (state, top!);
    }

    public static void Forget(State state, IEnumerable<Detail> details)
    {
        // Lengths come after fields and items, because forgetting a length moves these.
        var ordered = details.OrderBy(detail => detail.Kind).ToList();
        if (ordered.Count == 0)
            return;
        var widening = new Widening(state);
        ordered.ForEach(widening.Forget);

        // The state may still have another name for a forgotten list. A copy that is added under that name is lost from sight.
        foreach (
            var list in widening._forgotten.Where(list =>
                state[list].Items is not null && list.MayHave(TypeTraits.HoldsCopies)
            )
        )
            state.Heap[list] = state[list] with { Escape = s_doubt };
    }

    private void Forget(Detail detail)
    {
        switch (detail)
        {
            case { Holder: Frame frame }:
                Forget(_frames[frame], detail.Index);
                break;
            case { Kind: DetailKind.UnchangedOwner }:
                _state.HasChangedOwner = true;
                break;
            case { Kind: DetailKind.NoAdjustment }:
                _state.Totals |= TotalFlags.Adjusted;
                break;
            case { Kind: DetailKind.Fact, Holder: Value key }:
                _state.Facts.Forget(key, key.Terms.SelectMany(term => term.Symbol.Inputs.Append(term.Symbol)));
                break;
            case { Holder: Symbol holder }:
                _state.Heap[holder] = Without(_state[holder], detail);
                break;
        }
    }

    private Frame Forget(Frame frame, int register)
    {
        frame.Registers[register] = Replace(frame.Registers[register]);
        return frame;
    }

    private HeapObject Without(HeapObject content, Detail detail) =>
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
            DetailKind.Length => content.WithoutItems(s_doubt),
            _ => content with { Unread = Unread.Input, Doubt = s_doubt },
        };

    private Symbol Replace(Value old)
    {
        if (old is not Symbol symbol)
            return Symbol.Unknown(s_doubt);
        _forgotten.Add(symbol);
        return Symbol.Unknown(symbol.Doubt ?? s_doubt, symbol.Type);
    }
}
