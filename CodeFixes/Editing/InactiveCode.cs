using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.CodeFixes.Editing;

/// <summary>The <c>#if</c> branches that this build leaves out. They have no symbols, so only their words are known.</summary>
internal static class InactiveCode
{
    /// <summary>The cause for a refusal, if such a branch in some code has one of the words. Otherwise null.</summary>
    public static string? Obstacle(SyntaxNode code, params string[] words) =>
        (
            from branch in code.DescendantTrivia(node => node.ContainsDirectives)
            where branch.IsKind(SyntaxKind.DisabledTextTrivia) && code.Span.Contains(branch.Span)
            from token in SyntaxFactory.ParseTokens(branch.ToString())
            where words.Contains(token.ValueText)
            select $"an inactive '#if' branch uses '{token.ValueText}', and the count could be wrong in that build. Count the bytes by hand, in each branch."
        ).FirstOrDefault();
}
