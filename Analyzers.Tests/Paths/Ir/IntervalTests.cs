using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Tests.Paths.Ir;

public class IntervalTests
{
    [Fact]
    public void An_intersection_keeps_the_holes_of_both_sides() =>
        Assert.Equal([1, 3, 5], Members(new Interval(0, 5, [2]).Intersect(new(1, 9, [4]))));

    [Fact]
    public void Holes_at_the_ends_move_the_bounds()
    {
        var range = new Interval(0, 5, [1, 2, 4]).Intersect(new(1, 4));
        Assert.Equal((3, 3), (range.Min, range.Max));
        Assert.Empty(range.Holes);
    }

    [Fact]
    public void A_contradiction_is_empty()
    {
        Assert.True(Interval.AtLeast(1).Intersect(Interval.AtMost(0)).IsEmpty);
        Assert.True(Interval.Point(Constants.Null).Intersect(Interval.NotNull).IsEmpty);
    }

    [Fact]
    public void Adding_a_point_moves_the_holes() =>
        Assert.Equal([3, 5], Members(new Interval(0, 2, [1]).Plus(Interval.Point(3))));

    [Fact]
    public void Adding_a_range_fills_the_holes() =>
        Assert.Equal([0, 1, 2, 3], Members(new Interval(0, 2, [1]).Plus(new(0, 1))));

    [Fact]
    public void A_negative_factor_swaps_the_bounds() =>
        Assert.Equal([-4, -3, -1], Members(new Interval(1, 4, [2]).Times(-1)));

    private static IEnumerable<int> Members(Interval range) =>
        Enumerable.Range(-10, 21).Where(value => range.Contains(value));
}
