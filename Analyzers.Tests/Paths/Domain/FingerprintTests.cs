using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Tests.Paths.Domain;

public class FingerprintTests
{
    private readonly Fingerprint _print = new();
    private readonly Symbol _a = new(SymbolSource.Input);
    private readonly Symbol _b = new(SymbolSource.Input);

    [Fact]
    public void The_identity_of_symbols_does_not_count() =>
        Assert.Equal(_print.Of(TestState.With(_a, _b)), _print.Of(TestState.With(_b, _a)));

    [Fact]
    public void Aliasing_counts() =>
        Assert.NotEqual(_print.Of(TestState.With(_a, _b)), _print.Of(TestState.With(_a, _a)));

    [Fact]
    public void A_dead_value_is_dropped_with_its_facts_and_fields()
    {
        var state = TestState.With(_a, _a, _b);
        state.Facts.Assume(_b, Interval.NotNull);
        state.Set(_b, Field.Value, Value.One);
        Assert.Equal(_print.Of(TestState.With(_a, _a)), _print.Of(state));
        Assert.Empty(state.Facts.All);
        Assert.Empty(state.Heap);
    }

    [Fact]
    public void A_fact_about_an_input_is_a_detail()
    {
        var state = TestState.With(_a);
        var before = _print.Of(state);
        state.Facts.Assume(_a, Interval.AtLeast(1));
        var after = _print.Of(state);
        Assert.Equal(before.Essence, after.Essence);
        Assert.NotEqual(before.Whole, after.Whole);
    }

    [Fact]
    public void The_progress_of_a_copy_is_essential()
    {
        var (open, reported) = (TestState.With(), TestState.With());
        open.AddCopy(0);
        reported.AddCopy(0, Progress.Reported);
        Assert.NotEqual(_print.Of(open).Essence, _print.Of(reported).Essence);
    }

    [Fact]
    public void A_copy_is_unreachable_unless_a_live_value_holds_it()
    {
        var state = TestState.With(_a);
        state.Set(_a, Field.Value, state.AddCopy(2));
        var lost = state.AddCopy(2);
        _print.Read(state);
        Assert.Same(lost, Assert.Single(_print.Unreachable));
    }
}
