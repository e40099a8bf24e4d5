using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common.Syntax;

/// <summary>The limits above which neither engine reads a member. It binds nothing. Thread-safe.</summary>
internal static class MemberSize
{
    public const int MaxStatements = 10_000;

    /// <summary>In levels of syntax. Both engines recurse over those, except to the left in <c>a + b + c</c>.</summary>
    public const int MaxDepth = 1_000;

    private static readonly ConditionalWeakTable<SyntaxNode, StrongBox<string?>> s_excesses = new();

    /// <summary>What the member around some code has too much of, in words. Null if it is within the limits.</summary>
    public static string? ExcessAround(SyntaxNode code)
    {
        var member = MemberAround(code);
        return member?.Span.Length > MaxDepth
            ? s_excesses.GetValue(member, static one => new(Measure(one))).Value
            : null;
    }

    /// <summary>All top-level statements are one member, which is their file.</summary>
    public static SyntaxNode? MemberAround(SyntaxNode code) =>
        code.FirstAncestorOrSelf<SyntaxNode>(node => IsMember(node) || node is CompilationUnitSyntax);

    private static bool IsMember(SyntaxNode node) => node is MemberDeclarationSyntax and not GlobalStatementSyntax;

    private static string? Measure(SyntaxNode member)
    {
        var (pending, statements) = (new Stack<(SyntaxNode Node, int Depth)>([(member, 0)]), 0);
        while (pending.Count > 0)
        {
            var (node, depth) = pending.Pop();
            if (depth > MaxDepth)
                return $"more than {MaxDepth} levels of nesting";
            if (node is StatementSyntax and not BlockSyntax && ++statements > MaxStatements)
                return $"more than {MaxStatements} statements";
            foreach (var child in node.ChildNodes().Where(child => !IsMember(child)))
                pending.Push((child, (node as BinaryExpressionSyntax)?.Left == child ? depth : depth + 1));
        }

        return null;
    }
}
