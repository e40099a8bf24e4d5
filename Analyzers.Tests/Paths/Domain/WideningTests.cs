using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Tests.Paths.Domain;

public class WideningTests
{
    private readonly Symbol _input = new(SymbolSource.Input);

    [Fact]
    public void A_number_becomes_unknown_and_a_copy_stays()
    {
        var state = TestState.With(Value.One);
        var copy = state.AddCopy(1);
        Forget(state, DetailKind.Register);
        Assert.Equal(DoubtKind.Merged, Assert.IsType<Symbol>(state.Frame.Registers[0]).Doubt?.Kind);
        Assert.Same(copy, state.Frame.Registers[1]);
    }

    [Fact]
    public void A_forgotten_fact_is_known_to_be_missing()
    {
        var state = TestState.With(_input);
        state.Facts.Assume(_input, Interval.Point(1));
        Forget(state, DetailKind.Fact);
        Assert.True(state.Facts.RangeOf(_input).HasNoBounds);
        Assert.True(state.Facts.About(_input).IsPartial);
    }

    [Fact]
    public void A_list_without_its_length_has_unknown_elements()
    {
        var state = TestState.With(_input);
        state.Heap[_input] = HeapObject.Empty.WithItems([Value.One]);
        Forget(state, DetailKind.Length);
        Assert.Null(state[_input].Items);
        Assert.Null(state[_input][Field.Count]);
        Assert.NotNull(state[_input].Doubt);
    }

    [Fact]
    public void A_frame_that_other_states_share_is_not_changed()
    {
        var caller = TestState.With(Value.One).Frame;
        var state = new State(new(caller.Function, caller));
        Forget(state, DetailKind.Register);
        Assert.Equal(Value.One, caller.Registers[0]);
        Assert.False(state.Frame.Caller!.Registers[0].IsConstant);
    }

    private static void Forget(State state, DetailKind kind)
    {
        var print = new Fingerprint();
        print.Of(state);
        Widening.Forget(state, print.Details.Where(detail => detail.Kind == kind));
    }
}
