using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Builds the expressions that compute, combine or create values.</summary>
internal sealed class ExpressionBuilder(MemberBuilder member, GraphWriter writer)
{
    private readonly Addresses _addresses = new(member, writer);

    /// <summary>The object of the innermost initializer.</summary>
    private Node? _initialized;

    /// <summary>The receiver of the innermost <c>?.</c>.</summary>
    private Node? _tested;

    public static IOperation? WithoutConversions(IOperation? operation) =>
        operation is IConversionOperation conversion ? WithoutConversions(conversion.Operand) : operation;

    public Node? Build(IOperation operation) =>
        operation switch
        {
            ILocalReferenceOperation or IParameterReferenceOperation or IMemberReferenceOperation => member.Places.Read(
                operation
            ),
            IArrayElementReferenceOperation or IImplicitIndexerReferenceOperation or IInlineArrayAccessOperation =>
                member.Places.ReadElement(operation),
            IAssignmentOperation assignment => member.Places.Assign(assignment),
            IEventAssignmentOperation { Adds: true } added => member.Places.Assign(
                added.EventReference,
                member.Evaluate(added.HandlerValue)
            ),
            IEventAssignmentOperation { EventReference: IEventReferenceOperation handlers } =>
                member.Places.Unsubscribe(handlers),
            IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance } => writer.This,
            IInstanceReferenceOperation => _initialized,
            IConditionalAccessInstanceOperation => _tested,
            IConditionalAccessOperation access => ConditionalAccess(access),
            IAddressOfOperation address => _addresses.Of(address.Reference, address.Type),
            IConversionOperation
            {
                Type: IPointerTypeSymbol,
                Operand.Type.SpecialType: SpecialType.System_IntPtr
            } cast => _addresses.Of(cast.Operand, cast.Type),
            IInvocationOperation call
                when call.TargetMethod.IsLibrary() && call.TargetMethod.HasTag(ModelTag.Addresses) => _addresses.Invoke(
                call
            ),
            IInvocationOperation call => CompiledOut.Is(call) ? null : member.Calls.Invoke(call),
            IObjectCreationOperation creation => Initialize(member.Calls.Create(creation), creation.Initializer),
            ITypeParameterObjectCreationOperation creation => Initialize(New(creation), creation.Initializer),
            IAnonymousObjectCreationOperation creation => Initialize(New(creation), creation),
            IMemberInitializerOperation nested => Initialize(
                member.Evaluate(nested.InitializedMember),
                nested.Initializer
            ),
            IWithOperation with => With(with),
            IDefaultValueOperation { Type.IsValueType: true } => New(operation),
            IArrayCreationOperation array => Elements(
                member.Calls.Allocate(
                    array.Type,
                    array.Initializer is null
                        ? array.DimensionSizes.OrderBy(size => size.ConstantValue.HasValue).FirstOrDefault()
                        : null
                ),
                EvaluateAll(array.Initializer?.ElementValues ?? [])
            ),
            ICollectionExpressionOperation collection => Collection(collection),
            ITupleOperation tuple => Tuple(tuple),
            IDelegateCreationOperation creation => member.Delegate(creation.Target, creation.Type),
            IAnonymousFunctionOperation lambda => member.Delegate(lambda, null),
            IConversionOperation conversion => Convert(conversion),
            IAwaitOperation wait => Await(wait),
            IConditionalOperation choice => Conditional(choice),
            ICoalesceOperation { ValueConversion.MethodSymbol: { } conversion } either => Choose(
                writer.Link(member.Calls.Convert(member.Evaluate(either.Value), conversion), writer.Value(either.Type)),
                either.WhenNull
            ),
            ICoalesceOperation either => Choose(writer.Value(either.Type), either.Value, either.WhenNull),
            ISwitchExpressionOperation choice => Switch(choice),
            IIsPatternOperation test => member.Places.Match(test.Pattern, member.Evaluate(test.Value)),
            IIncrementOrDecrementOperation step when member.Places.CounterAt(step.Target) is { } counter => writer.Sink(
                step.Kind == OperationKind.Increment ? SinkKind.Add : SinkKind.Subtract,
                counter: counter
            ),
            IBinaryOperation binary => Binary(binary),
            IUnaryOperation { OperatorMethod: { } method } unary when writer.Graph.Shapes.HasSource(method) => member
                .Calls.Implicit(method, null, member.Evaluate(unary.Operand))
                .Results[0],
            IIncrementOrDecrementOperation { OperatorMethod: { } method } step
                when writer.Graph.Shapes.HasSource(method) => Increment(method, member.Evaluate(step.Target)),
            IUnaryOperation { OperatorKind: UnaryOperatorKind.Minus } minus => Derive(minus, EdgeKind.Negate),
            IInterpolatedStringOperation or IInterpolatedStringHandlerCreationOperation => Interpolate(operation),
            IInvalidOperation => writer.LinkAll(
                EvaluateAll(operation.ChildOperations),
                writer.Sink(SinkKind.Unchecked, OperationKinds.WhyUnchecked(operation.Kind))
            ),
            { Syntax.RawKind: (int)SyntaxKind.StackAllocArrayCreationExpression } => member.Calls.Allocate(
                operation.Type,
                operation.ChildOperations.FirstOrDefault()
            ),
            IArgumentOperation argument => member.Evaluate(argument.Value),
            ISpreadOperation spread => member.Calls.Convert(Spread(spread), spread.ElementConversion.MethodSymbol),
            _ => Derive(operation, EdgeKind.Move),
        };

    public List<Node?> EvaluateAll(IEnumerable<IOperation> operations) => [.. operations.Select(member.Evaluate)];

    /// <summary>The result of a binary operator or a compound assignment.</summary>
    public Node? Combine(BinaryOperatorKind kind, IMethodSymbol? method, Node? left, Node? right, IOperation operation)
    {
        var type = operation.Type;
        if (method is not null && writer.Graph.Shapes.HasSource(method))
            return member.Calls.Implicit(method, null, left, right).Results[0];
        if (type?.SpecialType == SpecialType.System_String)
            return Text([left, right]);
        var result = writer.Value(type);

        // The remainder of a 'BigInteger' need not have the bytes of its operands.
        var isPossible = result?.Shape.Kind == ShapeKind.Library;
        if (!isPossible && kind is BinaryOperatorKind.Multiply or BinaryOperatorKind.LeftShift)
            return Multiply(left, right, kind == BinaryOperatorKind.Multiply ? ConstantIn(operation) : null, type);
        writer.Link(left, result, isPossible: isPossible);
        return writer.Link(
            right,
            result,
            kind == BinaryOperatorKind.Subtract ? EdgeKind.Negate : EdgeKind.Move,
            isPossible: isPossible
        );
    }

    private static long? ConstantIn(IOperation product) =>
        product
            .ChildOperations.Select(operand => operand.ConstantValue.Value)
            .Max(constant => constant as long? ?? constant as int?);

    /// <summary><c>-2 * size</c> is <c>-(2 * size)</c>, so adding it subtracts.</summary>
    private Node? Multiply(Node? left, Node? right, long? factor, ITypeSymbol? type)
    {
        var product = writer.Value(type);
        foreach (var operand in new[] { left, right })
            writer.Link(operand, product, EdgeKind.Scale, factor: factor < 0 ? -factor : factor);
        return factor < 0 ? writer.Link(product, writer.Value(type), EdgeKind.Negate) : product;
    }

    /// <summary>A chain such as <c>a + b + c</c> can be thousands of operators deep, so its left side is a loop.</summary>
    private Node? Binary(IBinaryOperation outermost)
    {
        var chain = new Stack<IBinaryOperation>([outermost]);
        while (chain.Peek().LeftOperand is IBinaryOperation inner)
            chain.Push(inner);
        return chain.Aggregate(member.Evaluate(chain.Peek().LeftOperand), (left, binary) =>
            Combine(binary.OperatorKind, binary.OperatorMethod, left, member.Evaluate(binary.RightOperand), binary)
        );
    }

    private Node? New(IOperation creation) => writer.Value(creation.Type, Allocation.New);

    private Node? Derive(IOperation operation, EdgeKind kind)
    {
        var operands = EvaluateAll(operation.ChildOperations);
        writer.LeaveUnchecked(operands, OperationKinds.WhyUnchecked(operation));
        return writer.LinkAll(operands, writer.Value(operation.Type), kind);
    }

    /// <summary>The operator is static, or since C# 14 a member of its operand. The operand keeps what it has.</summary>
    private Node? Increment(IMethodSymbol method, Node? operand)
    {
        member.Calls.Implicit(method, operand, operand);
        return operand;
    }

    private Node? Interpolate(IOperation text)
    {
        var holes = EvaluateAll(HolesOf(text));
        if (text.Type is { } handler && writer.Graph.Shapes.HasSource(handler))
            writer.LeaveUnchecked(holes, $"the string handler '{handler.Name}' gets them");
        return Text(holes);
    }

    /// <summary>Only text and numbers are copied into a string. An array gives the name of its type.</summary>
    private Node? Text(IEnumerable<Node?> parts) =>
        writer.LinkAll(
            parts.Where(part => part?.Shape.Kind is ShapeKind.Text or ShapeKind.Number),
            writer.Value(writer.Member.Project.Compilation.GetSpecialType(SpecialType.System_String)),
            EdgeKind.Copy
        );

    private static IEnumerable<IOperation> HolesOf(IOperation text) =>
        text switch
        {
            IInterpolatedStringHandlerCreationOperation handler => HolesOf(handler.Content),
            IInterpolationOperation hole => [hole.Expression],
            IInterpolatedStringAppendOperation { AppendCall: IInvocationOperation { Arguments: [var hole, ..] } } =>
            [
                hole.Value,
            ],
            _ => text.ChildOperations.SelectMany(HolesOf),
        };

    /// <summary>The edge of an alternative stands for that alternative alone, so that a chain shows which branch it takes.</summary>
    private Node? Choose(Node? result, params IOperation?[] alternatives)
    {
        foreach (var alternative in alternatives.OfType<IOperation>())
            writer.At(writer.Function, alternative.Syntax, () => writer.Link(member.Evaluate(alternative), result));
        return result;
    }

    private Node? Conditional(IConditionalOperation choice)
    {
        member.Evaluate(choice.Condition);
        return Choose(writer.Value(choice.Type), choice.WhenTrue, choice.WhenFalse);
    }

    private Node? Switch(ISwitchExpressionOperation choice)
    {
        var (value, result) = (member.Evaluate(choice.Value), writer.Value(choice.Type));
        foreach (var arm in choice.Arms)
        {
            member.Places.Match(arm.Pattern, value);
            member.Evaluate(arm.Guard);
            Choose(result, arm.Value);
        }

        return result;
    }

    private Node? ConditionalAccess(IConditionalAccessOperation access)
    {
        (var outer, _tested) = (_tested, member.Evaluate(access.Operation));
        var value = member.Evaluate(access.WhenNotNull);
        _tested = outer;
        return value;
    }

    private Node? Initialize(Node? created, IOperation? initializer)
    {
        (var outer, _initialized) = (_initialized, created);
        if (initializer is not null)
            EvaluateAll(initializer.ChildOperations);
        _initialized = outer;
        return created;
    }

    private Node? With(IWithOperation with)
    {
        var kept = member.Evaluate(with.Operand);
        foreach (
            var replaced in with
                .Initializer.Initializers.OfType<IAssignmentOperation>()
                .Select(one => one.Target)
                .OfType<IMemberReferenceOperation>()
        )
            kept = writer.Link(kept, writer.Value(with.Type), EdgeKind.Collect, AccessSlot.Of(replaced.Member));
        return Initialize(writer.Link(kept, New(with), EdgeKind.Collect), with.Initializer);
    }

    /// <summary>The compiler does not show the calls that fill a collection class of the project.</summary>
    private Node? Collection(ICollectionExpressionOperation collection)
    {
        var start = CollectionArguments.StartOf(collection);
        var arguments = EvaluateAll(
            collection.ChildOperations.Except([.. collection.Elements, start?.Parent]).OfType<IOperation>()
        );
        var (created, elements) = (
            New(collection),
            EvaluateAll(start is null ? collection.Elements : [start, .. collection.Elements])
        );
        writer.LeaveUnchecked(
            created?.Shape is { Kind: ShapeKind.Object, Parts: [] } ? [.. arguments, .. elements] : arguments,
            $"a collection expression passes them to '{collection.Type?.Name}'"
        );
        return Elements(created, elements);
    }

    private Node? Spread(ISpreadOperation spread)
    {
        var collection = member.Evaluate(spread.Operand);
        if (collection?.Shape is not { Kind: ShapeKind.Object, Parts: [], Type: var type })
            return collection;
        if (type.AllInterfaces.FirstOrDefault(parent => parent.MetadataName == "IEnumerable`1") is { } sequence)
            return writer.LinkAll([collection, member.Calls.Enumerate(collection, sequence)], writer.Value(sequence));
        var start = CallBuilder.Find(type, WellKnownMemberNames.GetEnumeratorMethodName, 0, spread);
        var current = CallBuilder.Find(start?.ReturnType, WellKnownMemberNames.CurrentPropertyName, 0, spread);
        return member.Calls.Unwrap(collection, start, current);
    }

    private Node? Elements(Node? collection, IEnumerable<Node?> elements) =>
        writer.LinkAll(elements, collection, collection?.Shape.IsBuffer == true ? EdgeKind.Copy : EdgeKind.Collect);

    private Node? Tuple(ITupleOperation tuple)
    {
        var created = New(tuple);
        for (var position = 0; position < tuple.Elements.Length; position++)
            writer.Link(member.Evaluate(tuple.Elements[position]), created, EdgeKind.Wrap, AccessSlot.At(position));
        return created;
    }

    /// <summary>An implicit conversion keeps its operand's node, whose type says more.</summary>
    private Node? Convert(IConversionOperation conversion)
    {
        var value = member.Evaluate(conversion.Operand);
        if (conversion.OperatorMethod?.IsLibrary() == false)
            return member.Calls.Convert(value, conversion.OperatorMethod);
        if (conversion.Type?.Name == nameof(IEnumerable<>) && member.Calls.EnumerateCache(value) is { } cached)
            return cached;
        if (value?.Shape.Kind == ShapeKind.Object && member.Calls.Enumerate(value, conversion.Type) is { } elements)
            return writer.LinkAll([value, elements], writer.Value(conversion.Type));
        return conversion.Conversion.IsImplicit ? value : writer.Link(value, writer.Value(conversion.Type));
    }

    private Node? Await(IAwaitOperation wait)
    {
        var task = member.Evaluate(wait.Operation);
        member.Statements.Suspend(wait, task);
        var result = writer.Link(task, writer.Value(wait.Type), EdgeKind.Await);
        if (task?.Shape.Kind != ShapeKind.Object || wait.Syntax is not AwaitExpressionSyntax written)
            return result;
        var info = wait.SemanticModel.GetAwaitExpressionInfo(written);
        return writer.Link(
            member.Calls.Unwrap(task, info.GetAwaiterMethod, info.GetResultMethod),
            result,
            EdgeKind.Await
        );
    }
}
