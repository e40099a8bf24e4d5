using MemTrace.Analyzers.Domain;

namespace MemTrace.Analyzers.Tests.Domain;

public class ValueMapTests
{
    private readonly Symbol _a = new(SymbolSource.Input);
    private readonly Symbol _b = new(SymbolSource.Input);

    [Fact]
    public void Equal_sums_are_one_key()
    {
        var map = new ValueMap<Value, int> { [_a.Plus(_b)] = 1, [_b.Plus(_a)] = 2 };

        Assert.Equal(2, Assert.Single(map).Value);
        Assert.False(map.ContainsKey(_a.Minus(_b)));
    }

    [Fact]
    public void Removing_a_key_keeps_the_order_of_the_others()
    {
        var map = new ValueMap<Value, int>();
        for (var i = 0; i < 6; i++)
            map[Value.Of(i)] = i;

        map.Remove(Value.Of(2));
        map.Remove(_a);

        Assert.Equal([0, 1, 3, 4, 5], map.Values);
    }

    [Fact]
    public void A_clone_changes_by_itself()
    {
        var map = new ValueMap<Symbol, int> { [_a] = 1 };
        var clone = map.Clone();

        (clone[_a], clone[_b]) = (2, 3);

        Assert.Equal([1], map.Values);
        Assert.Equal([2, 3], clone.Values);
    }
}
