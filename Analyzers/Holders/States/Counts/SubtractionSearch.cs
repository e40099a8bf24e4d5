using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Looks for a path from an addition to the end of its function that avoids its subtractions.</summary>
/// <remarks>An exception counts only if a <c>catch</c> block takes it, if the function throws it itself, or if it is a cancellation.</remarks>
internal sealed class SubtractionSearch(Count addition, List<SyntaxNode> subtractions, CountTable counts)
{
    private readonly FlowFunction _code = addition.Function;

    private ControlFlow Flow => _code.Control;

    /// <summary>The addition has run, so its trace exists, and its own conditions have held.</summary>
    private Func<IOperation, bool?> IsPresent =>
        field ??= CountScopes.Presumption(_code, addition.Syntax, CountScopes.SuccessOf(addition));

    private List<SyntaxNode> Waits =>
        field ??= [
            .. _code
                .SinksOf(SinkKind.Await)
                .Select(wait => wait.Sink!.Syntax)
                .Where(wait => Flow.IsBefore(addition.Syntax, wait)),
        ];

    public bool MaySkip() =>
        Leaves(StartsAfterAddition(), PointsOf(subtractions))
        || Waits.Exists(wait => FailsAndLeaves(wait, PointsOf(subtractions)));

    /// <summary>
    /// The code at which a path surely skips the subtraction, or null. After a successful wait, an early return proves nothing, because the
    /// peer may have taken over the count.
    /// </summary>
    public SyntaxNode? ProvenSkip()
    {
        var doubts = PointsOf(
            subtractions.Concat(OtherUses()).Concat(_code.Calls.Where(EndsProcess).Select(call => call.Syntax))
        );
        var later = Graphs.Closure(Flow.After(addition.Syntax), point => point.NextOrHandler);
        doubts.UnionWith(later.Where(MayAgreeWithAddition));
        if (Waits.Find(wait => FailsAndLeaves(wait, doubts)) is { } failed)
            return failed;

        doubts.UnionWith(PointsOf(Waits));
        return Reached(StartsAfterAddition(), doubts)
            .Find(point => point.Test is not null && Leaves([point], doubts))
            ?.Test!.Syntax;
    }

    private IEnumerable<Point> StartsAfterAddition() => Flow.At(addition.Syntax).SelectMany(point => point.Next);

    /// <summary>An exception passes <c>finally</c> blocks on its way to a <c>catch</c> block, and those may subtract.</summary>
    private bool FailsAndLeaves(SyntaxNode wait, HashSet<Point> avoided)
    {
        var isStillCounted = Reached(StartsAfterAddition(), PointsOf(subtractions)).Intersect(Flow.At(wait)).Any();
        var handlers = Flow.At(wait).Select(point => point.Handler ?? Flow.Graph!.Thrown);
        var unwinding = Graphs.Closure(handlers.Except(avoided), point =>
            Successors(point).Except(point.Catches).Except(avoided)
        );
        var leavesUncaught = unwinding.Contains(Flow.Graph!.Thrown) && MayBeCanceled(wait);
        return isStillCounted && (leavesUncaught || Leaves(unwinding.SelectMany(point => point.Catches), avoided));
    }

    private bool MayBeCanceled(SyntaxNode wait) =>
        _code.Code.OperationOf(wait) is { } operation && Cancellations.MayLeaveFunction(operation);

    private bool Leaves(IEnumerable<Point> starts, HashSet<Point> avoided) =>
        Reached(starts, avoided).Exists(point => point == Flow.Graph!.Exit || point == Flow.Graph.Thrown);

    private List<Point> Reached(IEnumerable<Point> starts, HashSet<Point> avoided) =>
        Graphs.Closure(starts.Except(avoided), point => Successors(point).Where(next => !avoided.Contains(next)));

    /// <summary>An exception that a filter declines is one that no <c>catch</c> block takes.</summary>
    private IEnumerable<Point> Successors(Point point) =>
        point.Test is { } test && _code.Code.Evaluate(test, ValueOf) is { } value
            ? [point.Next[value ? 0 : 1]]
            : point.Next.Where(next => next != point.Declined);

    private bool? ValueOf(IOperation test) =>
        IsPresent(test)
        ?? _code.GuardsOf(addition.Syntax).Find(guard => _code.Code.AreAlike(guard.Test, test))?.Outcome;

    /// <summary>A flag may say whether the addition has run, and so may a test of the values that have led to it.</summary>
    private bool MayAgreeWithAddition(Point point)
    {
        if (point.Test is not { } test || _code.Code.Evaluate(test, ValueOf) is not null)
            return false;
        var inputs = _code.Code.InputsOf(test);
        var guarding = _code.GuardsOf(addition.Syntax).SelectMany(guard => _code.Code.InputsOf(guard.Test));
        return inputs.Exists(input => _code.Code.Definitions.MayChange(input) || input.Syntax == addition.Syntax)
            || SymbolsOf(inputs).Intersect(SymbolsOf(guarding), SymbolEqualityComparer.Default).Any();
    }

    /// <summary>Code that subtracts anything, or that gets the bytes or their size, may settle the count in its own way.</summary>
    private IEnumerable<SyntaxNode> OtherUses()
    {
        var operands = CountScopes.OperandsOf(_code, [addition.Syntax]);
        return Flow
            .Operations.Where(use =>
                Definitions.VariableOf(use) is { } variable && operands.Contains(variable) && !IsCaptured(variable)
            )
            .Select(use => use.Syntax)
            .Where(use => !Waits.Exists(wait => wait.Contains(use)))
            .Concat(counts.SubtractionsIn(_code));

        static bool IsCaptured(ISymbol variable) =>
            variable is IParameterSymbol parameter && CapturedParameters.FieldOf(parameter) is not null;
    }

    private static bool EndsProcess(FlowCall call) => call.Method.HasAttribute("DoesNotReturnAttribute");

    private static IEnumerable<ISymbol> SymbolsOf(IEnumerable<IOperation> inputs) =>
        inputs.Select(ExpressionReader.SymbolOf).OfType<ISymbol>();

    private HashSet<Point> PointsOf(IEnumerable<SyntaxNode> code) => [.. code.SelectMany(Flow.At)];
}
