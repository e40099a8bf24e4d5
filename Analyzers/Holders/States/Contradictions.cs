using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the step of a chain that the order of statements, or a constant, rules out. The graph knows neither.</summary>
/// <remarks>The solver keeps one way to each value, and there may be another. So such a chain is undecided, and not harmless.</remarks>
internal static class Contradictions
{
    public static SyntaxNode? In(Chain chain)
    {
        var moves = chain.Links.Where(link => link.Role != LinkRole.Origin && !link.IsGenerated).ToList();
        return moves.Where((link, position) => IsRuledOut(link, moves.GetRange(0, position))).FirstOrDefault()?.Syntax;
    }

    private static bool IsRuledOut(Link link, List<Link> earlier)
    {
        var local = earlier.FindAll(other => other.Function == link.Function);
        return ReadsBeforeWrite(link, local) || ReadsAfterClearing(link, local) || IsSwitchedOff(link, earlier);
    }

    /// <summary><c>_headers.Add(frame.ToArray()); frame.Write(page);</c>: a copy, or a stored struct, does not get what is written later.</summary>
    private static bool ReadsBeforeWrite(Link read, List<Link> earlier)
    {
        var isSnapshot =
            read.Role == LinkRole.Copy
            || (
                read.Step.Edge is { Kind: EdgeKind.Write, From.Shape.Type.IsValueType: true }
                && read.Step.Fact.Path is { Rest: null }
            );
        return isSnapshot
            && !read.Syntax.Ancestors().Any(StatementOrder.IsLoop)
            && earlier.Exists(write =>
                write.Step.Fact.Write is not null
                && StatementOrder.IsBefore(StatementOrder.StatementOf(read.Syntax), write.Syntax)
            );
    }

    /// <summary><c>batch.Add(page); batch.Clear(); _spare.Push(batch);</c></summary>
    private static bool ReadsAfterClearing(Link read, List<Link> earlier) =>
        read.Step.Edge is { From: { Shape.IsView: false } container }
        && container.ArgumentOf.Exists(use =>
            use.Port == 0
            && use.Call.Method.IsLibrary()
            && use.Call.Method.HasTag("empties")
            && StatementOrder.AlwaysPrecedes(use.Call.Syntax, read.Syntax)
            && earlier.TrueForAll(fill => StatementOrder.IsBefore(fill.Syntax, use.Call.Syntax))
        );

    /// <summary><c>Build(page, withBody: false)</c>, where the payload moves only under <c>if (withBody)</c>.</summary>
    private static bool IsSwitchedOff(Link link, List<Link> earlier) =>
        earlier
            .FindLast(entry =>
                entry.Role == LinkRole.Call && SymbolFacts.Same(entry.Call?.Method, link.Function.Symbol)
            )
            ?.Call
            is { } call
        && link.Syntax.AncestorsAndSelf()
            .Any(branch =>
                branch.Parent switch
                {
                    IfStatementSyntax test when branch != test.Condition => ValueOf(test.Condition, call)
                        == (branch == test.Else),
                    ConditionalExpressionSyntax test when branch != test.Condition => ValueOf(test.Condition, call)
                        == (branch == test.WhenFalse),
                    _ => false,
                }
            );

    private static bool? ValueOf(ExpressionSyntax condition, FlowCall call) =>
        condition switch
        {
            IdentifierNameSyntax name when call.Flags?.TryGetValue(name.Identifier.ValueText, out var value) == true =>
                value,
            PrefixUnaryExpressionSyntax not when not.IsKind(SyntaxKind.LogicalNotExpression) => !ValueOf(
                not.Operand,
                call
            ),
            _ => null,
        };
}
