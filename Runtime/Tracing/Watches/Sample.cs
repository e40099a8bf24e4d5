using System.Runtime;

namespace MemTrace;

/// <summary>What one reading found for one gauge or watched field.</summary>
/// <param name="Bytes">The bytes to charge.</param>
/// <param name="Failure">Why they may be wrong, as a sentence. Null if the reading was complete.</param>
internal readonly record struct Sample(long Bytes, string? Failure = null)
{
    public const string HasSkippedObjects = "It has skipped objects whose type cannot be read.";

    /// <summary>A project with <c>PublishAot</c> has no dynamic code even before it is published. A file-based app is one by default.</summary>
    public static string NeedsDynamicCode =>
        JitInfo.GetCompiledMethodCount() == 0
            ? "Native AOT cannot read the fields of an object."
            : "The fields of an object cannot be read, because dynamic code is turned off. Set PublishAot=false. In a file-based app, add the line '#:property PublishAot=false'.";

    public bool IsIncomplete => Failure is not null;
}
