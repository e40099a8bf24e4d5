using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers that a loop over a copy raises by a constant, <c>count++</c> or <c>bytes += 64</c>: reported, they were meant for the copy's bytes where these are never reported.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, HashSet<AcquisitionSite>> _raised = new(SymbolEqualityComparer.Default);

    /// <summary>Notes over which copies the loop around goes, where a variable is raised there.</summary>
    private void NoteCounted(IOperation target, Value step, IOperation at)
    {
        if (step is not ConstantValue || CounterOf(target) is not { } counter)
            return;

        // A function that counts may be called by the loop: `foreach (var entry in batch) Count(entry);`
        var (frame, place) = (Frame, at.Syntax);
        while (LoopedOver(place) is null && frame is { Caller: { } caller, Call: { } call })
            (frame, place) = (caller, call.Syntax);
        NoteCountedBeside(counter, place, at.Syntax);
        if (LoopedOver(place) is not { } over || S.Object(Ids.Of(frame, over, "iteration")) is not IterationObject iteration)
            return;
        var sites = CopiesIn(Underlying(iteration.Source)).Concat(CopiesIn(iteration.Current)).Concat(CopiesReadFor(iteration.Source)).Where(copy => copy is { IsBorrowed: false, Whole: 0 }).Select(copy => copy.Site).ToArray();
        if (sites.Length == 0)
            return;
        if (!_raised.TryGetValue(counter, out var counted))
            _raised.Add(counter, counted = new HashSet<AcquisitionSite>());
        counted.UnionWith(sites);
    }

    /// <summary><c>count = count + 1</c>, or the same in a record that takes the place of another: <c>with { Count = result.Count + 1 }</c>.</summary>
    private void NoteCountedAnew(ISimpleAssignmentOperation assignment)
    {
        if (assignment.Value is IBinaryOperation { OperatorKind: BinaryOperatorKind.Add, RightOperand.ConstantValue: { HasValue: true, Value: { } step } } sum &&
            SymbolEqualityComparer.Default.Equals(CounterOf(sum.LeftOperand), CounterOf(assignment.Target)))
        {
            NoteCounted(assignment.Target, Constant(step), assignment);
        }
    }

    private static ISymbol? CounterOf(IOperation target) => target switch
    {
        ILocalReferenceOperation local => local.Local,
        IFieldReferenceOperation field => field.Field,
        IParameterReferenceOperation { Parameter: { RefKind: not RefKind.None } output } => output,
        IPropertyReferenceOperation { Arguments.IsEmpty: true } property => property.Property,
        _ => null,
    };

    /// <summary>What the innermost loop goes through, or its condition.</summary>
    private static SyntaxNode? LoopedOver(SyntaxNode node) =>
        node.Ancestors().Select(around => around is CommonForEachStatementSyntax loop ? loop.Expression : Loops.ConditionOf(around)).FirstOrDefault(over => over is not null);

    /// <summary>The number that is reported counts entries, or was computed from one that does.</summary>
    private void NoteReportedCount(SyntaxNode number)
    {
        if (_raised.Count == 0 && _raisedBeside.Count == 0)
            return;
        foreach (var site in CountedBy(number, new HashSet<ISymbol>(SymbolEqualityComparer.Default)).ToArray())
            Verdict.Note(Verdict.Of(site).OthersAmounts, number.GetLocation(), S.Path, site.Portion, "it is not a number of its bytes");
    }

    private IEnumerable<AcquisitionSite> CountedBy(SyntaxNode number, HashSet<ISymbol> seen)
    {
        var model = Context.Graphs.ModelOf(number.SyntaxTree);
        foreach (var symbol in number.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Select(name => model.GetSymbolInfo(name, Context.CancellationToken).Symbol).Where(symbol => symbol is not null && seen.Add(symbol)).ToArray())
        {
            var counted = _raised.TryGetValue(symbol!, out var sites) ? sites
                : symbol is IMethodSymbol function ? _raised.Where(counter => IsReturned(counter.Key, function)).SelectMany(counter => counter.Value)
                : symbol is ILocalSymbol ? SourcesOf(symbol).SelectMany(value => CountedBy(value, seen))
                : Enumerable.Empty<AcquisitionSite>();
            foreach (var site in counted.Concat(TakenBeside(symbol!)))
                yield return site;
        }
    }

    /// <summary>What a local gets its values from: <c>var count = Count(batch)</c>, <c>(size, count) = Measure(batch)</c>, <c>Measure(batch, out var count)</c>.</summary>
    private IEnumerable<SyntaxNode> SourcesOf(ISymbol local)
    {
        var declaration = SyntaxOf(local, Context.CancellationToken);
        if (declaration is VariableDeclaratorSyntax { Initializer.Value: { } value })
            yield return value;
        foreach (var node in declaration?.FirstAncestorOrSelf<BlockSyntax>()?.DescendantNodes() ?? Enumerable.Empty<SyntaxNode>())
        {
            if (node is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } assignment && IsNamedIn(assignment.Left))
                yield return assignment.Right;
            else if (node is ArgumentSyntax { RefKindKeyword.RawKind: not (int)SyntaxKind.None, Parent.Parent: InvocationExpressionSyntax call } output && IsNamedIn(output.Expression))
                yield return call.Expression;
        }

        bool IsNamedIn(SyntaxNode target) => target.DescendantTokens().Any(token => token.IsKind(SyntaxKind.IdentifierToken) && token.ValueText == local.Name);
    }

    private bool IsReturned(ISymbol counter, IMethodSymbol function)
    {
        return SymbolEqualityComparer.Default.Equals(counter.ContainingSymbol, function) &&
            (counter is IParameterSymbol || SyntaxOf(function, Context.CancellationToken)?.DescendantNodes().Any(node => node switch
            {
                ReturnStatementSyntax { Expression: { } result } => Names(result),
                AssignmentExpressionSyntax { Left: IdentifierNameSyntax output, Right: var result } => function.Parameters.Any(p => p.RefKind != RefKind.None && p.Name == output.Identifier.ValueText) && Names(result),
                _ => false,
            }) == true);

        bool Names(SyntaxNode result) => result.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == counter.Name);
    }
}
