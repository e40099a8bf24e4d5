using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Tests.Paths.Domain;

public class PathFactsTests
{
    private readonly PathFacts _facts = new();
    private readonly Symbol _a = new(SymbolSource.Input);
    private readonly Symbol _b = new(SymbolSource.Input);

    [Fact]
    public void Two_bounds_can_fix_a_value()
    {
        _facts.Assume(_a, Interval.AtLeast(3));
        _facts.Assume(_a.Times(2).Plus(1), Interval.AtMost(8));
        Assert.Equal(_b.Plus(3), _facts.Simplify(_a.Plus(_b)));
    }

    [Fact]
    public void A_comparison_also_holds_with_its_sides_swapped()
    {
        _facts.Assume(_a.Minus(_b), Interval.AtMost(-1));
        Assert.Equal(1, _facts.RangeOf(_b.Minus(_a)).Min);
    }

    [Fact]
    public void Two_comparisons_combine()
    {
        var c = new Symbol(SymbolSource.Input);
        _facts.Assume(_b.Minus(_a), Interval.AtLeast(1));
        _facts.Assume(c.Minus(_b), Interval.AtLeast(1));
        Assert.Equal(2, _facts.RangeOf(c.Minus(_a)).Min);
    }

    [Fact]
    public void A_clone_keeps_new_facts_to_itself()
    {
        _facts.Assume(_a, Interval.AtLeast(1));
        var clone = _facts.Clone();
        clone.Assume(_a, Interval.AtMost(1));
        Assert.True(clone.Is(_a, 1));
        Assert.False(_facts.Is(_a, 1));
    }

    [Fact]
    public void A_test_of_a_computed_value_entangles_only_its_inputs()
    {
        _facts.Assume(new Symbol(SymbolSource.Computed) { Formula = new("%", [_a, Value.Of(2)]) }, Interval.Point(0));
        Assert.True(_facts.IsEntangled(_a));
        Assert.False(_facts.IsEntangled(_b));
    }
}
