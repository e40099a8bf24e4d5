using System.Collections.Immutable;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>What the analysis finds in a group of files.</summary>
/// <param name="Findings">What the rules show.</param>
/// <param name="ReleasesOfKeptCopies">
/// The releases on a path that also stores the copy, returns it or passes it to an owner, certain or not. No rule shows
/// them. A code fix must not add one.
/// </param>
internal sealed record GroupFindings(ImmutableArray<Finding> Findings, ImmutableArray<Location> ReleasesOfKeptCopies)
{
    public static readonly GroupFindings None = new([], []);
}
