using MemTrace.Analyzers.Holders.Graph;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Says of a node that it has a number which is computed from payload.</summary>
/// <param name="Unit">What the number counts.</param>
/// <param name="ElementSize">The factor that makes bytes of it: 2 for the length of a string.</param>
internal sealed record SizeFact(SizeUnit Unit, byte ElementSize = 1) : FlowFact
{
    public bool IsNegated { get; init; }

    /// <summary>
    /// Set for a number that was read beside the payload, or that a delegate has returned for it. It is a size only if one was put into
    /// that slot.
    /// </summary>
    public AccessSlot? ReadFrom { get; init; }

    /// <param name="factor">Null if it is no constant.</param>
    public SizeFact Times(long? factor) =>
        this with
        {
            Unit = Unit == SizeUnit.Elements && factor == ElementSize ? SizeUnit.Elements : SizeUnit.Multiple,
            ElementSize = 1,
        };
}

internal enum SizeUnit
{
    /// <summary><c>page.Length</c></summary>
    Elements,

    /// <summary><c>pages.Count</c>, which is no size until it is multiplied.</summary>
    Buffers,

    /// <summary><c>3 * page.Length</c>, which may be meant for several copies.</summary>
    Multiple,
}
