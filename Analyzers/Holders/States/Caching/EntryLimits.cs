using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using NumberTest = System.Func<Microsoft.CodeAnalysis.IOperation, bool>;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the test of a number of entries under which a collection of a cache loses its elements.</summary>
internal sealed class EntryLimits(FlowGraph graph, ElementRemovals removals)
{
    /// <summary>How many calls away the test may be, above the removal or inside a condition.</summary>
    private const int MaxDepth = 3;

    /// <summary>The code that limits the holder of a chain. Null if none is seen to.</summary>
    public SyntaxNode? Of(Chain chain)
    {
        if (FieldsOf(chain).Any(HasFixedCapacity))
            return chain.Store.Syntax;
        var beforeDrops = DropsOf(chain).SelectMany(drop => TestsAbove(drop.Function, drop.Syntax, IsNumberOfEntries));

        // if (_spare.Count < max) _spare.Add(page); drops the element before it enters.
        var beforeStore = chain.Frames.SelectMany(frame =>
            TestsBefore(frame.Function, frame.Syntax, number => IsCountOf(number, chain), whenFull: false)
        );
        return beforeDrops.Concat(beforeStore).FirstOrDefault();
    }

    /// <summary>The same for a test of any number that the class keeps, or for a removal of a computed excess.</summary>
    public SyntaxNode? PossibleOf(Chain chain)
    {
        var tests = DropsOf(chain).SelectMany(drop => TestsAbove(drop.Function, drop.Syntax, IsTotal));
        var excesses =
            from drop in DropsOf(chain)
            from term in drop.Function.Control.Operations.OfType<IBinaryOperation>()
            where RelatesToBound(term, drop.Function, number => IsCountOf(number, chain))
            select term.Syntax;
        return tests.Concat(excesses).FirstOrDefault();
    }

    /// <summary>Whether some code runs only when the cache has too much.</summary>
    public bool MakesRoom(ElementRemoval removal) =>
        TestsAbove(removal.Function, removal.Syntax, number => IsNumberOfEntries(number) || IsTotal(number)).Any();

    /// <summary>The holder, and the collection inside it if it is a class of the project.</summary>
    private static IEnumerable<AccessSlot> FieldsOf(Chain chain) =>
        chain.Payload.Write!.Holder!.Slots.Where(slot => slot.Field is not null);

    /// <summary>To overwrite the element of a key makes no room for other keys.</summary>
    private IEnumerable<ElementRemoval> DropsOf(Chain chain) =>
        FieldsOf(chain).SelectMany(removals.Of).Where(removal => !removal.Overwrites || removal.Selectors is []);

    /// <summary>An array that is never replaced, or a bounded channel.</summary>
    private bool HasFixedCapacity(AccessSlot field) =>
        graph.IsSetOnlyByConstructors(field)
        && (
            field.Type is IArrayTypeSymbol { ElementType: var element }
                ? !graph.Shapes.Of(element).HasCollection
                : graph.UsesOf(field, EdgeKind.Write) is [var write]
                    && write.From.Origins().Exists(origin => origin.ResultOf?.Call.Method.HasTag(ModelTag.Caps) == true)
        );

    /// <summary>The tests that let some code run only when a number has reached its bound, in its function and in the callers.</summary>
    private IEnumerable<SyntaxNode> TestsAbove(
        FlowFunction function,
        SyntaxNode code,
        NumberTest isNumber,
        int depth = MaxDepth
    )
    {
        var inCallers =
            from call in depth > 0 && !function.IsLambda ? graph.CallersOf(function.Symbol) : []
            where !call.Caller.Project.IsTest
            from test in TestsAbove(call.Caller, call.Syntax, isNumber, depth - 1)
            select test;
        return TestsBefore(function, code, isNumber, whenFull: true).Concat(inCallers);
    }

    private IEnumerable<SyntaxNode> TestsBefore(
        FlowFunction function,
        SyntaxNode code,
        NumberTest isNumber,
        bool whenFull
    ) =>
        from guard in function.GuardsOf(code)
        where ValueWhenFull(guard.Test, function, isNumber, MaxDepth) == (guard.Outcome == whenFull)
        select guard.Test.Syntax;

    /// <summary>The value of a condition when a number has reached its bound. Null if it does not compare that number with a bound.</summary>
    private bool? ValueWhenFull(IOperation condition, FlowFunction function, NumberTest isNumber, int depth)
    {
        return function.Code.Evaluate(condition, test => test switch
            {
                IBinaryOperation comparison => RelatesToBound(comparison, function, isNumber)
                    ? Compare(comparison)
                    : null,
                IIsPatternOperation => new Comparisons(HasNumber, bound => bound is > 1).ValueOf(test),
                _ => depth > 0 && BodyOf(test) is { } helper && helper.Control.Results.ToList() is [var result]
                    ? ValueWhenFull(result, helper, isNumber, depth - 1)
                    : null,
            });

        bool HasNumber(IOperation value) => Has(value, function, isNumber);

        bool? Compare(IBinaryOperation comparison) =>
            comparison.OperatorKind switch
            {
                BinaryOperatorKind.Equals => true,
                BinaryOperatorKind.NotEquals => false,
                var relation => Comparisons.Compare(relation, leftIsGreater: HasNumber(comparison.LeftOperand)),
            };
    }

    /// <summary><c>Count > 0</c> only asks for an element, and <c>i &lt; Count</c> for the next one.</summary>
    private bool RelatesToBound(IBinaryOperation term, FlowFunction function, NumberTest isNumber)
    {
        return term.LeftOperand.Type is { } type
            && NumericTypes.IsNumeric(type)
            && (Relates(term.LeftOperand, term.RightOperand) || Relates(term.RightOperand, term.LeftOperand));

        bool Relates(IOperation number, IOperation bound) =>
            Has(number, function, isNumber)
            && function.Code.Resolve(bound) is var value
            && value is not ILocalReferenceOperation
            && (
                value.ConstantValue.Value is not (0 or 1)
                || function.Code.Resolve(number) is IBinaryOperation { OperatorKind: BinaryOperatorKind.Subtract }
            );
    }

    /// <summary>Whether a value is such a number, a sum with one, or a property that returns one.</summary>
    private bool Has(IOperation value, FlowFunction function, NumberTest isNumber, int depth = MaxDepth)
    {
        var number = function.Code.Resolve(value);
        if (isNumber(number) || depth == 0)
            return isNumber(number);
        if (BodyOf(number) is { } helper)
            return helper.Control.Results.Any(result => Has(result, helper, isNumber, depth - 1));

        // Volatile.Read(ref _count) has its number in an argument.
        return number
                is IBinaryOperation
                    or IIncrementOrDecrementOperation
                    or IInvocationOperation
                    or IArgumentOperation
            && number.ChildOperations.Any(term => Has(term, function, isNumber, depth - 1));
    }

    private FlowFunction? BodyOf(IOperation read) =>
        ExpressionReader.SymbolOf(read) is { IsAbstract: false } member
        && ((member as IPropertySymbol)?.GetMethod ?? member) is IMethodSymbol method
        && graph.Shapes.HasSource(method)
            ? graph.FunctionOf(method)
            : null;

    private bool IsNumberOfEntries(IOperation number) =>
        CollectionOf(number) is not null || (IsTotal(number) && ChangesOf(number).All(IsStepOfOne));

    private static bool IsCountOf(IOperation number, Chain chain) => FieldsOf(chain).Contains(CollectionOf(number));

    /// <summary>The field in <c>_pages.Count</c>.</summary>
    private static AccessSlot? CollectionOf(IOperation number) =>
        number is IPropertyReferenceOperation { Property.Name: "Count", Instance: IMemberReferenceOperation collection }
            ? AccessSlot.Of(collection.Member)
            : null;

    /// <summary>A number in a field of the class that its members add to.</summary>
    private bool IsTotal(IOperation number) => ChangesOf(number).Any();

    private IEnumerable<IOperation> ChangesOf(IOperation number)
    {
        if (
            number is not IMemberReferenceOperation { Instance: null or IInstanceReferenceOperation } own
            || !graph.Shapes.HasSource(own.Member)
        )
            return [];
        return graph
            .UsesOf(AccessSlot.Of(own.Member), EdgeKind.Load)
            .Select(read => ChangeOf(read.Function.Code.OperationOf(read.Syntax)))
            .OfType<IOperation>();

        static IOperation? ChangeOf(IOperation? read) =>
            read?.Parent switch
            {
                IArgumentOperation { Parameter.RefKind: RefKind.Ref } argument => argument.Parent,
                ICompoundAssignmentOperation change when change.Target == read => change,
                var other => other as IIncrementOrDecrementOperation,
            };
    }

    /// <summary><c>_count++</c>, <c>_count -= 1</c>, <c>Interlocked.Increment(ref _count)</c></summary>
    private static bool IsStepOfOne(IOperation change) =>
        change
            is IIncrementOrDecrementOperation
                or ICompoundAssignmentOperation { Value.ConstantValue.Value: 1 }
                or IInvocationOperation { Arguments.Length: 1 };
}
