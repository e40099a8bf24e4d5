using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>A variable is raised or lowered: <c>i++</c>, <c>++i</c>, <c>i += 1</c> and <c>i = i + 1</c> are the same increment.</summary>
/// <param name="Target">The variable.</param>
/// <param name="IsUp">Something is added, not taken off.</param>
/// <param name="Amount">What is added or taken off; null where that is one.</param>
internal readonly record struct Increment(ExpressionSyntax Target, bool IsUp, ExpressionSyntax? Amount)
{
    /// <summary>How far the variable moves, below zero where it is lowered; null where no literal says so.</summary>
    public int? By => Amount switch
    {
        null => IsUp ? 1 : -1,
        LiteralExpressionSyntax { Token.Value: int wide } => IsUp ? wide : -wide,
        _ => null,
    };
}
