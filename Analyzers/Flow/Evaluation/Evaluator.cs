using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Evaluates operations on one state. Where an operation can have several outcomes, <see cref="Choices"/> takes them one at a time.
/// </summary>
internal sealed partial class Evaluator(AnalysisContext context, Verdict verdict, Identities identities)
{
    private readonly Dictionary<Value, IParameterSymbol> _parameterOrigins = new();

    /// <summary>Of a root that only borrows: the methods on the way from its parameters to a report.</summary>
    private HashSet<ISymbol> _onTheWay = new(SymbolEqualityComparer.Default);
    private ImmutableArray<(Frame Frame, ControlFlowRegion Region)> _finallies = ImmutableArray<(Frame, ControlFlowRegion)>.Empty;
    private List<(State State, Thrown Thrown)> _throws = new();
    private Choices _choices = new();
    private bool _everyElement;
    private int _held;

    private AnalysisContext Context { get; } = context;

    private MemoryContracts Contracts => Context.Contracts;

    private Verdict Verdict { get; set; } = verdict;

    private Identities Ids { get; } = identities;

    /// <summary>The state being changed.</summary>
    private State S { get; set; } = new();

    private Frame Frame { get; set; } = null!;

    /// <summary>Evaluates the operation on each state; every combination of outcomes is a result of its own.</summary>
    /// <param name="states">Where it is evaluated.</param>
    /// <param name="operation">What is evaluated.</param>
    /// <param name="byReference">A <c>ref</c> to it is meant, where it can be one.</param>
    private List<(State State, Value Value)> EvaluateAll(IEnumerable<State> states, IOperation operation, bool byReference = false)
    {
        var results = new List<(State, Value)>();
        var (outerChoices, outerState) = (_choices, S);
        foreach (var state in states)
        {
            _choices = new Choices();
            do
            {
                Context.CancellationToken.ThrowIfCancellationRequested();
                Spend();
                S = state.Clone();
                var value = byReference && AliasOf(operation, isEvaluated: false) is { } place ? place : Evaluate(operation);
                if (!S.IsDead)
                    results.Add((S, value));
            }
            while (_choices.Next());
        }

        (_choices, S) = (outerChoices, outerState);
        return results.Count > 1 ? [.. results.Distinct()] : results;
    }

    /// <summary>A trial: what it finds and what it throws does not count.</summary>
    /// <returns>What it has found.</returns>
    private Verdict Try(Action trial)
    {
        var (verdict, throws, found) = (Verdict, _throws, new Verdict());
        (Verdict, _throws) = (found, []);
        trial();
        (Verdict, _throws) = (verdict, throws);
        return found;
    }

    /// <summary>Whether a trial from the current state says yes in one of its outcomes; the state stays as it is.</summary>
    private bool MayHappen(Func<bool> trial) => Outcomes(() => Value.Boolean(trial())).Contains(Value.True);

    /// <summary>What a trial from the current state gives, in all of its outcomes; the state stays as it is.</summary>
    private List<Value> Outcomes(Func<Value> trial)
    {
        var values = new List<Value>();
        Try(() => values.AddRange(Explore(S, () =>
        {
            var mark = _held;
            var value = trial();
            Drop(mark);
            return value;
        }).Select(outcome => outcome.Value)));
        return values;
    }

    /// <summary>Runs an evaluation of our own, with all its outcomes, from the current state.</summary>
    private List<(State State, Value Value)> Explore(State from, Func<Value> evaluate)
    {
        var results = new List<(State, Value)>();
        var (outerChoices, outerState) = (_choices, S);
        _choices = new Choices();
        do
        {
            Spend();
            S = from.Clone();
            var value = evaluate();
            if (!S.IsDead)
                results.Add((S, value));
        }
        while (_choices.Next());

        (_choices, S) = (outerChoices, outerState);
        return results;
    }

    private Value Evaluate(IOperation? operation)
    {
        if (operation is null || S.IsDead)
            return Value.Null;
        if (AsSettled(operation) is { } settled)
            return settled;
        if (operation.ConstantValue is { HasValue: true } constant && operation is not IInterpolatedStringOperation)
            return constant.Value is null && IsStandIn(operation) ? Unknown(operation) : Constant(constant.Value);
        switch (operation)
        {
            case ILocalReferenceOperation local:
                return AsOwnNode(Read(Variable.Of(local.Local), local.Local.Type, local), local, local.Local);
            case IParameterReferenceOperation parameter when FieldFor(parameter) is { } kept:
                return ReadMember(ThisValue(), kept, kept.Type, parameter);
            case IParameterReferenceOperation parameter:
                return Captured(parameter.Parameter) is { } captured ? S.Get(captured) ?? ReadOfOther(parameter) : AsOwnNode(Read(Variable.Of(parameter.Parameter), parameter.Parameter.Type, parameter), parameter, parameter.Parameter);
            case IInstanceReferenceOperation instance:
                return instance.ReferenceKind == InstanceReferenceKind.ContainingTypeInstance ? ThisValue() : Value.This;
            case IFieldReferenceOperation field:
                return ReadField(field);
            case IPropertyReferenceOperation property:
                return ReadProperty(property);
            case IEventReferenceOperation @event:
                var source = @event.Instance is null ? null : Evaluate(@event.Instance);
                Use(@event.Parent is IEventAssignmentOperation { Adds: true } ? source : null, @event);
                return ReadMember(source, @event.Event, @event.Event.Type, @event);
            case IArrayElementReferenceOperation element:
                if (element.Indices is [var range] && IsRange(range.Type))
                    return RangeOfArray(element, range);
                if (FlagBeside(element) is { } flag)
                    return flag;
                var parts = EvaluateEach(element.Indices.Insert(0, element.ArrayReference));
                NoteThere(element.ArrayReference, parts[0]);
                return ReadElement(parts[0], parts.Skip(1).ToArray(), element);
            case IImplicitIndexerReferenceOperation element:
                return ReadImplicitIndexer(element);
            case IInlineArrayAccessOperation element:
                var (buffer, slot) = EvaluateBoth(element.Instance, element.Argument);
                return IsRange(element.Argument.Type) ? AsShared(SliceBy(buffer, slot, element)) : ReadElement(buffer, new[] { slot }, element);
            case ISimpleAssignmentOperation assignment:
                return EvaluateSpelledOut(assignment) ?? WithTarget(assignment.Target, assignment.Value, () => EvaluateAssignment(assignment));
            case ICompoundAssignmentOperation compound:
                return WithTarget(compound.Target, compound.Value, () => EvaluateCompound(compound));
            case IEventAssignmentOperation subscription:
                return Subscribe(subscription);
            case IIncrementOrDecrementOperation increment:
                return WithTarget(increment.Target, null, () => EvaluateIncrement(increment));
            case IDeconstructionAssignmentOperation deconstruction:
                return EvaluateDeconstruction(deconstruction);
            case IDeclarationExpressionOperation declaration:
                return Evaluate(declaration.Expression);
            case ITranslatedQueryOperation query:
                return Evaluate(query.Operation);
            case IExpressionStatementOperation { Operation: IInvalidOperation, Syntax: LockStatementSyntax } entered:
                // Control-flow graphs have no call yet that enters a System.Threading.Lock.
                LetOthersIn(entered.Syntax);
                return Evaluate(entered.Operation);
            case IExpressionStatementOperation statement:
                return LeaveRunning(Evaluate(statement.Operation), statement.Operation);
            case IFlowCaptureOperation capture:
                return EvaluateCapture(capture);
            case IFlowCaptureReferenceOperation reference:
                return S.Get(Variable.Of(Frame, reference.Id)) is { } held ? Dereferenced(held, reference) : Unknown(reference);
            case IIsNullOperation isNull:
                return IsNull(Evaluate(isNull.Operand));
            case ICaughtExceptionOperation caught:
                return Caught(caught);
            case IInvocationOperation invocation:
                return invocation.TargetMethod.ReturnsByRef ? Dereferenced(EvaluatePlace(invocation), invocation) : EvaluateInvocation(invocation);
            case IAddressOfOperation { Reference: IMethodReferenceOperation pointed }:
                return Evaluate(pointed);
            case IFunctionPointerInvocationOperation called:
                return CallPointer(called);
            case IObjectCreationOperation creation:
                return EvaluateCreation(creation);
            case ITypeParameterObjectCreationOperation { Type: { } open } when CreateAs(Bound(open, Frame), operation) is { } made:
                return made;
            case IDelegateCreationOperation creation:
                if (creation.Target is IFlowAnonymousFunctionOperation lambda && creation.Type is INamedTypeSymbol delegateType)
                    DelegateTypes[lambda.Symbol] = delegateType;
                else if (creation is { Target: IMethodReferenceOperation { Method: var named }, Type: INamedTypeSymbol taking } && TakesOverFor(named, taking))
                    DelegateTypes[named.OriginalDefinition] = taking;
                else if (creation.Target.Type is INamedTypeSymbol { DelegateInvokeMethod: { } wrapped } && Contracts.For(wrapped) != MemberContract.None)
                    return new TermValue(TermKind.Closure, wrapped, Evaluate(creation.Target));
                CompareWithDelegate(creation);
                return Evaluate(creation.Target);
            case IFlowAnonymousFunctionOperation function:
                Context.Graphs.Register(Frame.Graph, function);
                NoteSurroundings(function.Symbol);
                return Closure(function.Symbol);
            case IMethodReferenceOperation { Method.MethodKind: MethodKind.DelegateInvoke } invoke when Contracts.For(invoke.Method) == MemberContract.None:
                return Evaluate(invoke.Instance);
            case IMethodReferenceOperation method:
                return VariableUses.ReceiverOf(method, Frame.Graph) is not { } bound || method.Method.MethodKind == MethodKind.LocalFunction
                    ? Closure(method.Method)
                    : new TermValue(TermKind.Closure, method.Method, Evaluate(bound));
            case IConversionOperation conversion:
                return EvaluateConversion(conversion);
            case IBinaryOperation binary:
                return EvaluateBinary(binary);
            case ITupleBinaryOperation tuples:
                var (one, other) = EvaluateBoth(tuples.LeftOperand, tuples.RightOperand);
                var areEqual = TupleEquality(one, other) ?? Bounded(new TermValue(TermKind.Operator, "equal in parts", one, other), tuples);
                return tuples.OperatorKind == BinaryOperatorKind.NotEquals ? Not(areEqual) : areEqual;
            case IRangeOperation positions:
                return EvaluateRange(positions);
            case IUnaryOperation unary:
                return EvaluateUnary(unary);
            case IIsTypeOperation isType:
                return IsType(Evaluate(isType.ValueOperand), isType.TypeOperand, isType.ValueOperand.Type, isType.IsNegated);
            case IIsPatternOperation isPattern:
                return Match(Evaluate(isPattern.Value), isPattern.Pattern);
            case ITupleOperation tuple:
                return EvaluateTuple(tuple);
            case IAnonymousObjectCreationOperation anonymous:
                return EvaluateAnonymous(anonymous);
            case IWithOperation with:
                return EvaluateWith(with);
            case IArrayCreationOperation array:
                return EvaluateArray(array);
            case ICollectionExpressionOperation collection:
                return EvaluateCollectionExpression(collection);
            case IAwaitOperation await:
                return WithinRange(EvaluateAwait(await), await);
            case IReturnOperation { Kind: OperationKind.YieldReturn } yield:
                return EvaluateYield(yield);
            case IDefaultValueOperation { Type: { } type }:
                return type.IsReferenceType && IsStandIn(operation) ? Unknown(operation) : DefaultOf(type, operation);
            case IUtf8StringOperation { Value: var bytes }:
                return new TermValue(TermKind.Operator, "utf8", new ConstantValue(bytes));
            case ITypeOfOperation type:
                return new TermValue(TermKind.Operator, Bound(type.TypeOperand, Frame));
            case IDiscardOperation:
                return Unknown(operation);
            case IInterpolatedStringOperation { Parent: not IInterpolatedStringHandlerCreationOperation } text:
                return AsThere(EvaluateInterpolated(text));
            case IInterpolatedStringHandlerCreationOperation or IInterpolatedStringOperation or IDynamicInvocationOperation
                or IDynamicObjectCreationOperation or IDynamicMemberReferenceOperation or IDynamicIndexerAccessOperation:
                EvaluateChildren(operation);
                if (operation is IDynamicInvocationOperation)
                    MayThrow(operation);
                return Unknown(operation);
            default:
                if (EvaluateStackAllocation(operation) is { } allocated)
                    return allocated;
                EvaluateChildren(operation);
                return operation.Type is null ? Value.Null : Unknown(operation);
        }
    }

    /// <summary>
    /// Evaluates in order and keeps each value within reach, and up to date, while the next ones are evaluated. They stay held until
    /// <see cref="Drop"/>.
    /// </summary>
    private Value[] InOrder(IReadOnlyList<Func<Value>> evaluations)
    {
        var first = _held;
        foreach (var evaluate in evaluations)
            Hold(evaluate());

        var values = new Value[evaluations.Count];
        for (var i = 0; i < values.Length; i++)
            values[i] = S.Get(Temporary(first + i)) ?? Value.Null;
        return values;
    }

    private Value[] InOrder(params IOperation?[] operations) => InOrder(operations.Select(o => (Func<Value>)(() => Evaluate(o))).ToArray());

    private Value[] EvaluateEach(IEnumerable<IOperation> operations)
    {
        var mark = _held;
        var values = InOrder(operations.ToArray());
        Drop(mark);
        return values;
    }

    private (Value Left, Value Right) EvaluateBoth(IOperation left, IOperation right)
    {
        var values = EvaluateEach(new[] { left, right });
        return (values[0], values[1]);
    }

    /// <summary>Keeps a value within reach, and up to date, until <see cref="Drop"/>.</summary>
    /// <returns>Where it is held.</returns>
    private Variable Hold(Value value)
    {
        var place = Temporary(_held++);
        S.Set(place, value);
        return place;
    }

    /// <summary>Lets go of what was held since the mark.</summary>
    private void Drop(int mark)
    {
        while (_held > mark)
            S.Remove(Temporary(--_held));
    }

    /// <summary>Lets go of what was held by an operation that an exception cut off.</summary>
    private void DropCutOff(State state)
    {
        foreach (var held in state.Variables.Keys.Where(v => ReferenceEquals(v.Owner, this) && v.Member is int number && number >= _held).ToArray())
            state.Remove(held);
    }

    /// <summary><c>IStore store = null!</c> stands for something that is there once it is used; of a copy it says that there is none yet.</summary>
    private bool IsStandIn(IOperation value) =>
        (value.Syntax.IsKind(SyntaxKind.SuppressNullableWarningExpression) || value.Syntax.Parent.IsKind(SyntaxKind.SuppressNullableWarningExpression)) &&
        value.Type is { } type && !Context.Shapes.Of(type).HasCopies;

    private Variable Temporary(int number) => new(this, number);

    private void EvaluateChildren(IOperation operation)
    {
        foreach (var child in operation.ChildOperations)
            Use(Evaluate(child), child);
    }

    /// <summary>The instance that the body belongs to: the receiver of an inlined call, or <c>this</c>.</summary>
    private Value ThisValue() => S.Get(new Variable(Frame, "this")) ?? Value.This;

    public static ConstantValue Constant(object? value) => value switch
    {
        null => Value.Null,
        bool flag => Value.Boolean(flag),
        sbyte or byte or short or ushort or int or uint or long => new ConstantValue(Convert.ToInt64(value, System.Globalization.CultureInfo.InvariantCulture)),
        ulong and <= long.MaxValue => new ConstantValue(Convert.ToInt64(value, System.Globalization.CultureInfo.InvariantCulture)),
        char character => new ConstantValue((long)character),
        _ => new ConstantValue(value),
    };

    /// <summary>A value nothing is known of. Evaluated again, as in a loop, it is another value: the earlier one ages.</summary>
    private Value Unknown(IOperation operation, string part = "")
    {
        var value = new UnknownValue(Ids.Of(Frame, operation.Syntax, operation.Kind, part));
        LeaveMembersOf(value);
        Renew(value.Origin);
        return value;
    }

    private void Renew(int origin) => Renew(S, origin);

    /// <summary>What the place made before is another value than what it makes now.</summary>
    public static void Renew(State state, int origin)
    {
        var latest = new UnknownValue(origin);
        if (!state.Variables.Any(v => Mentions(v.Value, latest)) && !state.Facts.Keys.Any(k => Mentions(k, latest)) &&
            !state.Objects.Values.OfType<ContainerObject>().Any(c => c.IsUnder(k => Mentions(k, latest))))
        {
            return;
        }

        var aged = new UnknownValue(origin, 1);
        state.Forget(key => Mentions(key, aged));
        state.RemoveMembersOf(part => part.Equals(aged));
        foreach (var container in state.Objects.Values.OfType<ContainerObject>().Where(c => c.IsUnder(k => Mentions(k, latest))).ToArray())
            state.Put(container.WithoutKeys(k => Mentions(k, latest)));
        state.Rewrite(value => value.Equals(latest) ? aged : null);

        static bool Mentions(Value value, Value part) => value.Contains(v => v.Equals(part));
    }

    /// <summary>Where the object keeps a parameter of its primary constructor; null for any other parameter.</summary>
    private Variable? Captured(IParameterSymbol parameter) =>
        parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor } constructor && !SymbolEqualityComparer.Default.Equals(constructor, Frame.Method) &&
        Variable.Of(ThisValue(), parameter) is var kept && (S.Get(kept) is not null || kept.Instance is UnknownValue or TermValue { Kind: not TermKind.This }) ? kept : null;

    private Value Read(Variable variable, ITypeSymbol type, IOperation at)
    {
        if (ReadMeanwhile(variable) is { } before)
            return before;
        if (S.Get(variable) is { } known)
            return Dereferenced(AsRest(variable, known, at), at);
        var value = IsFilledByFields(variable, type) ? DefaultOf(type, at) : Borrow(type, variable.Owner as ISymbol, at.Syntax, at);
        if (variable.Owner is ILocalSymbol { Type.MetadataName: "TaskCompletionSource`1" } source)
            KnownSource(value, SyntaxOf(source, Context.CancellationToken));
        NoteOfCaller(value, variable.Owner as ISymbol);
        if (Frame.Root.Method is null && variable.Owner is IParameterSymbol parameter && IsNumeric(type))
            _parameterOrigins[value] = parameter;
        S.Set(variable, value);
        return value;
    }

    /// <summary><c>Slot slot; slot.Frame = …</c>: a struct of the body's own that nothing was stored in.</summary>
    private bool IsFilledByFields(Variable variable, ITypeSymbol type) =>
        variable.Owner is ILocalSymbol { IsRef: false } local && IsLookedInto(type) && !IsMarked((INamedTypeSymbol)type) && SymbolEqualityComparer.Default.Equals(local.ContainingSymbol, Frame.Method);

    /// <summary>Where something is done to each of many copies, those that are null are none of them.</summary>
    private Value IsNull(Value value) =>
        _everyElement && S.Object<CopyObject>(value) is { IsMany: true, IsBorrowed: false } ? Value.False :
        Assumptions.DecideNull(S, value) is { } known ? Value.Boolean(known) : new TermValue(TermKind.IsNull, null, value);

    private Value IsNullOrEmpty(Value text) => Or(IsNull(text), Equality(text, Assumptions.EmptyText));

    private Value IsBlank(Value text) => Simplify(new TermValue(TermKind.IsBlank, null, text));

    private Value IsType(Value value, ITypeSymbol type, ITypeSymbol? staticType, bool negated)
    {
        type = Bound(type, Frame);

        // A copy is what it was made as, whatever the variable's type, unless that only wraps it.
        if (S.Object<CopyObject>(value) is { IsBorrowed: false } copy)
            staticType = staticType is null || IsOpen(staticType) || Context.Compilation.ClassifyCommonConversion(copy.Site.Type, staticType) is { Exists: true, IsUserDefined: false } ? copy.Site.Type : staticType;
        else if (FoundToBe(value) is { } found)
            staticType = found;

        // An object that was made here is of the very type that it was made as.
        if (MadeAs(value) is { } made && !IsOpen(made) && !IsOpen(type))
            return Value.Boolean(Context.Compilation.ClassifyCommonConversion(made, type) is { IsImplicit: true, IsUserDefined: false } != negated);

        // A number or truth value in a box is of no class.
        if (value is ConstantValue { Content: long or bool or double } && type is { TypeKind: TypeKind.Class, SpecialType: not (SpecialType.System_Object or SpecialType.System_ValueType or SpecialType.System_Enum) })
            return Value.Boolean(negated);

        // `number is int known` asks whether there is one.
        if (staticType is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [var plain] })
            staticType = plain;
        var conversion = staticType is null ? default : Context.Compilation.ClassifyCommonConversion(staticType, type);
        Value result = conversion is { IsImplicit: true, IsUserDefined: false } ? Not(IsNull(value))
            : staticType is not null && (!conversion.Exists || conversion.IsUserDefined || (IsHolding(value) && IsVery(staticType))) && !IsOpen(staticType) && !IsOpen(type) ? Value.False
            : Simplify(new TermValue(TermKind.IsType, type, value));
        return negated ? Not(result) : result;
    }

    /// <summary>The most derived type that conditions have found the value to be of.</summary>
    private ITypeSymbol? FoundToBe(Value value) => S.Facts
        .Where(fact => fact.Value.Truth == true && fact.Key is TermValue { Kind: TermKind.IsType } test && test[0].Equals(value)).Select(fact => ((TermValue)fact.Key).Data as ITypeSymbol)
        .Aggregate((ITypeSymbol?)null, (most, type) => most is null || IsDerived(type, most) ? type : most);

    /// <summary>The type with what the calls that lead here say its parameters are.</summary>
    private static ITypeSymbol Bound(ITypeSymbol type, Frame? frame)
    {
        for (; frame?.Method is { } method && IsOpen(type); frame = frame.Caller)
            type = With(type, method);
        return type;

        static ITypeSymbol With(ITypeSymbol type, IMethodSymbol method) => type switch
        {
            ITypeParameterSymbol { TypeParameterKind: TypeParameterKind.Method } parameter when SymbolEqualityComparer.Default.Equals(parameter.DeclaringMethod, method.OriginalDefinition) => method.TypeArguments[parameter.Ordinal],
            ITypeParameterSymbol { TypeParameterKind: TypeParameterKind.Type } parameter when SymbolEqualityComparer.Default.Equals(parameter.DeclaringType, method.ContainingType.OriginalDefinition) => method.ContainingType.TypeArguments[parameter.Ordinal],
            INamedTypeSymbol { IsGenericType: true, IsTupleType: false, ContainingType: null or { IsGenericType: false } } named => named.OriginalDefinition.Construct(named.TypeArguments.Select(argument => With(argument, method)).ToArray()),
            _ => type,
        };
    }

    /// <summary>What the type is only its use tells.</summary>
    private static bool IsOpen(ITypeSymbol type) => type switch
    {
        ITypeParameterSymbol => true,
        IArrayTypeSymbol array => IsOpen(array.ElementType),
        INamedTypeSymbol named => named.TypeArguments.Any(IsOpen),
        _ => false,
    };

    private Value Simplify(Value condition) => Assumptions.Decide(S, condition) is { } known ? Value.Boolean(known) : condition;

    private static Value Not(Value value) => value switch
    {
        ConstantValue { Content: bool known } => Value.Boolean(!known),
        TermValue { Kind: TermKind.Not } not => not[0],
        _ => new TermValue(TermKind.Not, null, value),
    };

    private Value And(Value left, Value right) =>
        left.Equals(Value.False) || right.Equals(Value.False) ? Value.False :
        left.Equals(Value.True) ? right : right.Equals(Value.True) ? left : new TermValue(TermKind.And, null, left, right);

    private Value Or(Value left, Value right) =>
        left.Equals(Value.True) || right.Equals(Value.True) ? Value.True :
        left.Equals(Value.False) ? right : right.Equals(Value.False) ? left : new TermValue(TermKind.Or, null, left, right);

    private static bool IsNumeric(ITypeSymbol? type) => NumericTypes.IsNumeric(type);

    /// <summary>Splits the current state by a condition and goes on in one half.</summary>
    private bool Choose(Value condition)
    {
        if (Assumptions.Decide(S, condition) is { } known)
            return known;
        var before = S;
        var halves = _choices.From(() => new[] { true, false }
            .SelectMany(outcome => Assumptions.Assume(before.Clone(), condition, outcome).Select(s => new Half(s, outcome)))
            .ToArray());
        if (halves is null)
        {
            S.IsDead = true;
            return false;
        }

        S = halves.State.Clone();
        return halves.Outcome;
    }

    private sealed record Half(State State, bool Outcome);

    private IOperation MeantBy(IOperation operand) => operand.MeantIn(Context.Graphs.ModelOf(operand.Syntax.SyntaxTree));

    private static SyntaxNode? SyntaxOf(ISymbol symbol, System.Threading.CancellationToken cancellationToken) =>
        symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellationToken);
}
