using MemTrace.Analyzers.Paths.Domain;

namespace MemTrace.Analyzers.Tests.Paths.Domain;

public class ValueTests
{
    private readonly Symbol _a = new(SymbolSource.Input);
    private readonly Symbol _b = new(SymbolSource.Input);

    [Fact]
    public void The_order_of_additions_does_not_matter() =>
        Assert.Single(new HashSet<Value> { _a.Plus(_b).Plus(1), _b.Plus(1).Plus(_a) });

    [Fact]
    public void Factors_and_offsets_tell_sums_apart() =>
        Assert.Distinct([_a.Plus(_b), _a.Minus(_b), _a.Plus(_b).Plus(1)]);

    [Fact]
    public void Terms_that_cancel_leave_the_symbol_itself() => Assert.Same(_a, _a.Plus(_b).Plus(2).Minus(_b.Plus(2)));

    [Fact]
    public void A_factor_applies_to_the_terms_and_the_offset()
    {
        Assert.Equal(_a.Plus(_a).Plus(6), _a.Plus(3).Times(2));
        Assert.Equal(Value.Zero, _a.Plus(3).Times(0));
    }
}
