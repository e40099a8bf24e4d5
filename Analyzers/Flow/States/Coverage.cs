using System.Collections.Immutable;
using System.Linq;

namespace MemTrace.Analyzers.Flow;

/// <summary>How the entries that a loop has passed are counted: each number by itself counts all of them, or several divide them.</summary>
/// <param name="Totals">The places of the numbers that count every entry: <c>total += entry.Size;</c></param>
/// <param name="Others">In how many other numbers, reports and collections each entry is: at most one, or <see cref="Unequal"/>.</param>
/// <param name="Apart">The places of numbers that look at each entry and sum up none: <c>last = entry.Size;</c>, or the largest.</param>
/// <param name="Sorting">What tells the entries that are counted from the others; null where nothing does.</param>
internal sealed record Coverage(EquatableArray<int> Totals, int Others, EquatableArray<int> Apart = default, Sorting? Sorting = null)
{
    /// <summary>Some entry is in none of the others or in several: what they hold are parts that do not add up.</summary>
    public const int Unequal = 2;

    public bool IsUnequal => Others >= Unequal;

    /// <summary>Of all entries that either side tells of. A number that leaves some out is one of the others, for those too that it counts.</summary>
    public static Coverage? Join(Coverage? one, Coverage? other)
    {
        if (one is null || other is null)
            return one ?? other;
        var apart = one.Apart.Union(other.Apart).OrderBy(place => place).ToImmutableArray();
        var totals = one.Totals.Where(other.Totals.Contains).Except(apart).ToImmutableArray();
        var (left, right) = (OthersOf(one), OthersOf(other));
        return new(totals, left == right && left < Unequal ? left : Unequal, apart, Sorting.Join(one.Sorting, other.Sorting));

        int OthersOf(Coverage side) => side.Others + side.Totals.Except(apart).Count() - totals.Length;
    }
}
