using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>What a member leaves to its callers, on all its paths together.</summary>
internal abstract record Yield
{
    /// <summary>No path leaves a copy that still needs something.</summary>
    public static readonly Yield Nothing = new Plain(nameof(Nothing));

    /// <summary>The paths differ, or leave something that no attribute can describe. Only the body tells.</summary>
    public static readonly Yield Mixed = new Plain(nameof(Mixed));

    /// <summary>Every path returns a new copy, a new disposable owner or null, as <c>[TracksMemory]</c> would say.</summary>
    public sealed record Copy(Portion Portion, bool IsOwner) : Yield;

    private sealed record Plain(string Name) : Yield;
}
