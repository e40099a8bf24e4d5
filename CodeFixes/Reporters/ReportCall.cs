using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>A call that reports a copy.</summary>
/// <param name="Text">The call, as a statement.</param>
/// <param name="Amount">The number of bytes that it is passed; null where it is passed the copy itself.</param>
/// <param name="Method">What it calls.</param>
internal sealed record ReportCall(string Text, string? Amount, IMethodSymbol Method)
{
    /// <summary>The call, as an expression.</summary>
    public string Expression => Text.TrimEnd(';');
}
