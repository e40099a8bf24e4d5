using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the test of a number of entries under which a collection of a cache loses its elements.</summary>
internal sealed class EntryLimits(FlowGraph graph, ElementRemovals removals)
{
    /// <summary>How many calls away the test may be, above the removal or inside a condition.</summary>
    private const int MaxDepth = 3;

    /// <summary>The code that limits the holder of a chain. Null if none is seen to.</summary>
    public SyntaxNode? Of(Chain chain) =>
        FieldsOf(chain).Where(HasFixedCapacity).Select(_ => chain.Store.Syntax).FirstOrDefault()
        ?? DropsOf(chain)
            .Select(drop => TestAbove(drop.Function, drop.Syntax, IsNumberOfEntries, whenFull: true))
            .FirstOrDefault(test => test is not null)
        // if (_spare.Count < max) _spare.Add(page); drops the element before it enters.
        ?? chain
            .Frames.Select(frame =>
                TestBefore(frame.Function, frame.Syntax, number => IsCountOf(number, chain), whenFull: false)
            )
            .FirstOrDefault(test => test is not null);

    /// <summary>The same for a test of any number that the class keeps, or for a removal of a computed excess.</summary>
    public SyntaxNode? PossibleOf(Chain chain) =>
        (
            from drop in DropsOf(chain)
            select TestAbove(drop.Function, drop.Syntax, IsTotal, whenFull: true)
                ?? drop.Function.Control.Operations.OfType<IBinaryOperation>()
                    .FirstOrDefault(term => RelatesToBound(term, drop.Function, number => IsCountOf(number, chain)))
                    ?.Syntax
        ).FirstOrDefault(code => code is not null);

    /// <summary>Whether some code runs only when the cache has too much.</summary>
    public bool MakesRoom(ElementRemoval removal) =>
        TestAbove(
            removal.Function,
            removal.Syntax,
            number => IsNumberOfEntries(number) || IsTotal(number),
            whenFull: true
        )
            is not null;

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
                    && write.From.Origins().Exists(origin => origin.ResultOf?.Call.Method.HasTag("caps") == true)
        );

    private SyntaxNode? TestAbove(
        FlowFunction function,
        SyntaxNode code,
        Func<IOperation, bool> isNumber,
        bool whenFull,
        int depth = MaxDepth
    ) =>
        TestBefore(function, code, isNumber, whenFull)
        ?? (
            from call in depth > 0 && !function.IsLambda ? graph.CallersOf(function.Symbol) : []
            where !call.Caller.Project.IsTest
            select TestAbove(call.Caller, call.Syntax, isNumber, whenFull, depth - 1)
        ).FirstOrDefault(test => test is not null);

    private SyntaxNode? TestBefore(
        FlowFunction function,
        SyntaxNode code,
        Func<IOperation, bool> isNumber,
        bool whenFull
    ) =>
        function
            .GuardsOf(code)
            .Find(guard => ValueWhenFull(guard.Test, function, isNumber, MaxDepth) == (guard.Outcome == whenFull))
            ?.Test.Syntax;

    /// <summary>The value of a condition when a number has reached its bound. Null if it does not compare that number with a bound.</summary>
    private bool? ValueWhenFull(
        IOperation condition,
        FlowFunction function,
        Func<IOperation, bool> isNumber,
        int depth
    ) => function.Code.Evaluate(condition, test => test switch
            {
                IBinaryOperation comparison when RelatesToBound(comparison, function, isNumber) =>
                    comparison.OperatorKind switch
                    {
                        BinaryOperatorKind.Equals => true,
                        BinaryOperatorKind.NotEquals => false,
                        var relation => Comparisons.Compare(
                            relation,
                            leftIsGreater: Has(comparison.LeftOperand, function, isNumber)
                        ),
                    },
                IIsPatternOperation => new Comparisons(
                    number => Has(number, function, isNumber),
                    bound => bound is > 1
                ).ValueOf(test),
                { Type.SpecialType: SpecialType.System_Boolean }
                    when depth > 0 && BodyOf(test) is { } helper && helper.Control.Results.ToList() is [var result] =>
                    ValueWhenFull(result, helper, isNumber, depth - 1),
                _ => null,
            });

    /// <summary><c>Count > 0</c> only asks for an element, and <c>i &lt; Count</c> for the next one.</summary>
    private bool RelatesToBound(IBinaryOperation term, FlowFunction function, Func<IOperation, bool> isNumber)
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
    private bool Has(IOperation value, FlowFunction function, Func<IOperation, bool> isNumber, int depth = MaxDepth) =>
        function.Code.Resolve(value) switch
        {
            var number when isNumber(number) => true,
            IBinaryOperation or IIncrementOrDecrementOperation or IArgumentOperation when depth > 0 => function
                .Code.Resolve(value)
                .ChildOperations.Any(term => Has(term, function, isNumber, depth - 1)),
            var read when depth > 0 && BodyOf(read) is { } helper => helper.Control.Results.Any(result =>
                Has(result, helper, isNumber, depth - 1)
            ),
            IInvocationOperation { Arguments: [{ Parameter.RefKind: not RefKind.None } place, ..] } => isNumber(
                place.Value
            ),
            _ => false,
        };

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

    private IEnumerable<IOperation> ChangesOf(IOperation number) =>
        from read in number
            is IMemberReferenceOperation { Instance: null or IInstanceReferenceOperation, Member: var member }
        && graph.Shapes.HasSource(member)
            ? graph
                .UsesOf(AccessSlot.Of(member), EdgeKind.Load)
                .Concat(graph.UsesOf(AccessSlot.Of(member), EdgeKind.Write))
            : []
        let use = read.Function.Code.OperationOf(read.Syntax)
        let change = use is ICompoundAssignmentOperation ? use
        : use?.Parent is IArgumentOperation { Parameter.RefKind: RefKind.Ref } argument ? argument.Parent
        : use?.Parent as IIncrementOrDecrementOperation
        where change is not null
        select change;

    /// <summary><c>_count++</c>, <c>_count -= 1</c>, <c>Interlocked.Increment(ref _count)</c></summary>
    private static bool IsStepOfOne(IOperation change) =>
        change
            is IIncrementOrDecrementOperation
                or ICompoundAssignmentOperation { Value.ConstantValue.Value: 1 }
                or IInvocationOperation { Arguments.Length: 1 };
}
