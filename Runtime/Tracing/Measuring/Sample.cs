namespace MemTrace;

/// <summary>What one reading found for one gauge or watched field.</summary>
/// <param name="Bytes">The bytes to charge.</param>
/// <param name="Failure">Why they may be wrong, as a sentence. Null if the reading was complete.</param>
internal readonly record struct Sample(long Bytes, string? Failure = null)
{
    public const string NeedsDynamicCode = "Native AOT cannot read the fields of an object.";

    public bool IsIncomplete => Failure is not null;
}
