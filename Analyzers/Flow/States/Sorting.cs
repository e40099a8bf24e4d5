using System.Collections.Immutable;
using System.Linq;

namespace MemTrace.Analyzers.Flow;

/// <summary>By what a loop has sorted the entries that it has passed into those that it counts and those that it leaves out.</summary>
/// <param name="Conditions">Each holds of those that are counted, and of no others.</param>
/// <param name="HasCounted">There was one that is counted.</param>
/// <param name="HasLeft">There was one that is not.</param>
internal sealed record Sorting(EquatableArray<Value> Conditions, bool HasCounted, bool HasLeft)
{
    /// <summary>Of all entries that either side tells of; null where no condition sorts them.</summary>
    public static Sorting? Join(Sorting? one, Sorting? other) =>
        one is not null && other is not null && one.Conditions.Where(other.Conditions.Contains).ToImmutableArray() is { IsEmpty: false } both
            ? new(both, one.HasCounted || other.HasCounted, one.HasLeft || other.HasLeft)
            : null;
}
