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
internal sealed record GridLoops(ImmutableArray<ForStatementSyntax> Loops, ImmutableArray<GridLoops.Cell> Cells)
{
    /// <param name="Indexes">The computed ones also where a local has them: <c>var cell = row * width + column;</c></param>
    public readonly record struct Cell(ExpressionSyntax Access, ExpressionSyntax Collection, ImmutableArray<ExpressionSyntax> Indexes)
    {
        public HashSet<string> Names { get; } = new(Indexes.SelectMany(index => index.DescendantNodesAndSelf()).OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText));
    }

    /// <summary>The loops that the one goes through a grid with; null where it does not.</summary>
    public static GridLoops? With(ForStatementSyntax loop)
    {
        if (CounterOf(loop) is not { } counter)
            return null;
        foreach (var cell in CellsIn(loop).Where(cell => cell.Names.Contains(counter)))
        {
            var loops = cell.Access.Ancestors().OfType<ForStatementSyntax>().Where(around => CounterOf(around) is { } its && cell.Names.Contains(its)).Reverse().ToImmutableArray();
            if (loops.Length > 1 && loops.Contains(loop) && Enumerable.Range(1, loops.Length - 1).All(i => IsRightIn(loops[i], loops[i - 1])))
                return new(loops, CellsIn(loops[loops.Length - 1]).Where(other => loops.All(around => other.Names.Contains(CounterOf(around)!))).ToImmutableArray());
        }

        return null;
    }

    /// <summary>The name of what a loop counts up or down, each round by the same.</summary>
    public static string? CounterOf(ForStatementSyntax loop) =>
        loop is { Declaration.Variables: [{ Initializer: not null, Identifier.ValueText: var counter }], Incrementors: [var step], Condition: BinaryExpressionSyntax { Subject: IdentifierNameSyntax { Identifier.ValueText: var compared } } } &&
        compared == counter && step.Increment?.By is not (null or 0) && !Writes.In(loop.Statement, counter).Any() ? counter : null;

    private static IEnumerable<Cell> CellsIn(ForStatementSyntax loop)
    {
        foreach (var access in loop.Statement.DescendantNodes().OfType<ExpressionSyntax>())
        {
            if (access is ElementAccessExpressionSyntax { ArgumentList.Arguments: var indexes } slot)
                yield return new(access, slot.Expression, indexes.Select(index => Computed(index.Expression)).ToImmutableArray());
            else if (access is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "TryAdd" or "TryGetValue" } call, ArgumentList.Arguments: [{ Expression: TupleExpressionSyntax key }, ..] })
                yield return new(access, call.Expression, ImmutableArray.Create<ExpressionSyntax>(key));
        }
    }

    private static ExpressionSyntax Computed(ExpressionSyntax index)
    {
        if (index is not IdentifierNameSyntax { Identifier.ValueText: var name })
            return index;
        var computed = index.Ancestors().OfType<BlockSyntax>().SelectMany(block => block.Statements).OfType<LocalDeclarationStatementSyntax>()
            .SelectMany(local => local.Declaration.Variables).FirstOrDefault(local => local.Identifier.ValueText == name)?.Initializer?.Value;
        return computed is BinaryExpressionSyntax or TupleExpressionSyntax or InvocationExpressionSyntax ? computed : index;
    }

    /// <summary>Nothing between them runs the inner one again.</summary>
    private static bool IsRightIn(ForStatementSyntax inner, ForStatementSyntax outer) =>
        !inner.Ancestors().TakeWhile(node => node != outer).Any(node => Spellings.Loops.IsLoop(node) || node is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax);
}
