using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Checking;

/// <summary>What a fix says about one of its edits, for the check of that edit and for its title.</summary>
internal sealed class EditTerms
{
    /// <summary>Whether a missing release of the copy counts against the edit even if it was missing before.</summary>
    public bool MustNotLeak { get; set; }

    /// <summary>Whether the edit subtracts the sizes of elements that leave a collection. That is right on a path that has stored them.</summary>
    public bool FollowsCollection { get; set; }

    /// <summary>Whether the edit writes every update of its count. It may then cause MT5001, except for its holder and its <see cref="NewCounter"/>.</summary>
    public bool WritesWholeCount { get; set; }

    /// <summary>The name of the counter that the edit declares, or null.</summary>
    public string? NewCounter { get; set; }

    /// <summary>Why the edit is wrong, though the check might pass it. It completes "This fix changes nothing, because".</summary>
    public string? Flaw { get; set; }

    /// <summary>Whether the edit gives a disposable class a watch or a gauge that <c>Dispose</c> does not end.</summary>
    public bool OutlivesDispose { get; set; }

    /// <summary>Whether the edit writes a watch that may run under Native AOT. Its holder is then undecided, however the watch is written.</summary>
    public bool MayRunUnderNativeAot { get; set; }

    /// <summary>Whether the edit declares a counter that no gauge reads.</summary>
    public bool HasUnreadCounter { get; set; }

    /// <summary>The calls whose effect the new code has in another way.</summary>
    public HashSet<SyntaxNode> Restated { get; } = [];
}
