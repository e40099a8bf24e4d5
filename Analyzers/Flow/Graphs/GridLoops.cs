using System.Collections.Immutable;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Loops in one another whose counters together tell a place: <c>for (var row …) for (var column …) cells[row, column]</c>, <c>cells[row * width + column]</c> or <c>cells[(row, column)]</c>.
/// </summary>
/// <param name="Loops">The outermost first.</param>
/// <param name="Cells">What the innermost takes by all the counters.</param>
internal sealed record GridLoops(ImmutableArray<CountingLoop> Loops, ImmutableArray<GridLoops.Cell> Cells)
{
    /// <param name="Indexes">The computed ones also where a local has them: <c>var cell = row * width + column;</c></param>
    public readonly record struct Cell(ExpressionSyntax Access, ExpressionSyntax Collection, ImmutableArray<ExpressionSyntax> Indexes)
    {
        public HashSet<string> Names { get; } = new(Indexes.SelectMany(index => index.DescendantNodesAndSelf()).OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText));
    }

    /// <summary>The loops that the one goes through a grid with; null where it does not.</summary>
    public static GridLoops? With(CountingLoop loop)
    {
        foreach (var cell in CellsIn(loop).Where(cell => cell.Names.Contains(loop.Counter)))
        {
            var loops = CountingLoop.Around(cell.Access).Where(around => around is { Step.By: not (null or 0), IsSteady: true } && cell.Names.Contains(around.Counter)).Reverse().ToImmutableArray();
            if (loops.Length > 1 && loops.Any(one => one.Loop == loop.Loop) && Enumerable.Range(1, loops.Length - 1).All(i => IsRightIn(loops[i].Loop, loops[i - 1].Loop)))
                return new(loops, CellsIn(loops[loops.Length - 1]).Where(other => loops.All(around => other.Names.Contains(around.Counter))).ToImmutableArray());
        }

        return null;
    }

    private static IEnumerable<Cell> CellsIn(CountingLoop loop)
    {
        foreach (var access in loop.Nodes.OfType<ExpressionSyntax>())
        {
            if (access is ElementAccessExpressionSyntax { ArgumentList.Arguments: var indexes } slot)
                yield return new(access, slot.Expression, indexes.Select(index => Computed(index.Expression)).ToImmutableArray());
            else if (access is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "TryAdd" or "TryGetValue" } call, ArgumentList.Arguments: [{ Expression: TupleExpressionSyntax key }, ..] })
                yield return new(access, call.Expression, ImmutableArray.Create<ExpressionSyntax>(key));
        }
    }

    private static ExpressionSyntax Computed(ExpressionSyntax index) => index.Meant is BinaryExpressionSyntax or TupleExpressionSyntax or InvocationExpressionSyntax ? index.Meant : index;

    /// <summary>Nothing between them runs the inner one again.</summary>
    private static bool IsRightIn(StatementSyntax inner, StatementSyntax outer) =>
        !inner.Ancestors().TakeWhile(node => node != outer).Any(node => Spellings.Loops.IsLoop(node) || node is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax);
}
