using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>An argument as it reaches a parameter.</summary>
internal readonly record struct Passed(int Ordinal, Value Value, IOperation Operation);

/// <summary>Calls: by contract, by what the BCL is known to do, by following private code, or as unknown code.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateInvocation(IInvocationOperation invocation)
    {
        var method = invocation.TargetMethod;
        if (CompiledOut.Is(invocation))
            return Value.Null;
        var mark = _held;
        var result = WithinRange(EvaluateHeldInvocation(invocation, method), invocation);
        Drop(mark);
        return result;
    }

    private Value EvaluateHeldInvocation(IInvocationOperation invocation, IMethodSymbol method)
    {
        var held = InOrder(invocation.Arguments.Select(argument => (Func<Value>)(() => AsPassed(argument))).Prepend(() => Evaluate(invocation.Instance)).ToArray());
        var receiver = invocation.Instance is null ? null : AsCalled(held[0], invocation.Instance, method, invocation);
        var arguments = invocation.Arguments.Select((a, i) => new Passed(a.Parameter?.Ordinal ?? 0, held[i + 1], a)).ToArray();
        if (S.IsDead)
            return Value.Null;
        if (method.Name == "<Clone>$" && method.ContainingType.InstanceConstructors.FirstOrDefault(TypeHierarchy.IsCopying) is { } copying && Contracts.For(copying).Tracks is not null)
            return CallByContract(copying, invocation, null, [new Passed(0, held[0], invocation)], method.ContainingType);
        if (method.Name == "<Clone>$" && receiver is not null and not ConstantValue && Assumptions.IsPlain(receiver))
            return CopiedWith(receiver, method.ContainingType, invocation);
        if (method.Name == "<Clone>$" && receiver is not null)
            return S.Object<InstanceObject>(receiver) is { IsMany: false, Type: INamedTypeSymbol type } && !IsMarked(type) ? Duplicated(receiver, type, invocation, part: string.Empty) : receiver;
        if (BodyGraph.EndsProcess(method) || Context.Graphs.IsFatal(method) || IsCallOnNull(invocation.Instance, receiver))
        {
            S.IsDead = true;
            return Value.Null;
        }

        // The end of a `lock` does not look into its object.
        if (invocation.IsImplicit && method is { Name: "Exit", ContainingType.Name: "Monitor" })
            return Value.Null;
        if (method is { MethodKind: MethodKind.Constructor, ContainingType.IsRecord: true } && receiver is not null && SyntaxOf(method, Context.CancellationToken) is TypeDeclarationSyntax)
            ChainToPositional(method, receiver, arguments, invocation);
        if ((DisposeByFramework(method, receiver, invocation) ?? DisposeMarkedOwner(method, receiver, invocation)) is { } disposed)
            return disposed;
        if (invocation.Instance is not IInstanceReferenceOperation { Syntax: BaseExpressionSyntax } && !IsOfKnownStruct(invocation.Instance))
            SettleType(receiver, method, arguments);
        method = Implementation(method, invocation.Instance, receiver, invocation.ConstrainedToType);
        var contract = Contracts.For(method);

        // That a collection changes is known, and how.
        if (contract.ChangesReceiver && IsSystem(method.ContainingType) && S.Object<ContainerObject>(receiver) is not null)
            contract = MemberContract.None;
        if (Throws(method, invocation, receiver, arguments))
            return Value.Null;
        // Private code throws where one of its own calls does.
        var isFollowed = contract == MemberContract.None && (method.MethodKind == MethodKind.DelegateInvoke || IsFollowed(method, receiver));
        if (!Discharges(contract) && !DisposesOwner(method, receiver) && (!invocation.IsImplicit || MayFailUnseen(invocation, receiver)) && !isFollowed && !BlocksOnStarted(invocation) && !IsSafe(invocation, method, receiver, arguments))
        {
            if (receiver is TermValue { Kind: TermKind.Task } waited && method.Name is "GetResult" or "Wait" && method.Parameters.All(parameter => parameter.Type.Name != "CancellationToken"))
                MayFail(waited, invocation);
            else if (receiver is TermValue { Kind: TermKind.Task } limited && method.Name is "WaitAsync" or "Wait")
                MayGiveUp(limited, invocation);
            else
                MayThrow(invocation, receiver);
        }

        NoteThere(invocation.Instance, receiver);
        EndRunningBy(method, receiver, arguments);
        if ((IsOwnStep(method, contract, receiver) || IsOfHolder(method, contract, receiver)) && (ChainToPrimary(method, receiver, arguments, invocation) ?? Inline(method, invocation, receiver, InParameterOrder(method, arguments), invocation.Arguments)) is { } step)
            return TakenOver(step, contract, arguments, invocation);
        if (contract != MemberContract.None)
        {
            var outcome = CallByContract(method, invocation, receiver, arguments, invocation.Type ?? Context.Compilation.ObjectType, invocation.Arguments);
            DischargeOwner(receiver, invocation, method, contract, arguments);
            return outcome;
        }

        if (method.MethodKind == MethodKind.DelegateInvoke)
        {
            if (InvokeClosure(receiver ?? Value.Null, arguments.Select(a => a.Value).ToArray(), invocation, invocation.Arguments) is { } result)
                return result;
        }
        else if (KnownCall(invocation, method, receiver, arguments) is { } known)
        {
            return known;
        }
        else if (method.MethodKind == MethodKind.Constructor && S.Object<InstanceObject>(receiver) is not null && IsInlined(method))
        {
            Construct(method, receiver!, arguments, invocation, invocation.Arguments);
            return Value.Null;
        }
        else if (method.IsAsync && IsFollowed(method, receiver) && Postpone(method, receiver, InParameterOrder(method, arguments), invocation) is { } later)
        {
            return later;
        }
        else if (IsFollowed(method, receiver))
        {
            var question = QuestionOf(method, arguments, invocation);
            if (question is not null && S.FactOf(question).Truth is { } said)
                return Value.Boolean(said);
            if (Inline(method, invocation, receiver, InParameterOrder(method, arguments), invocation.Arguments) is { } inlined)
            {
                if (question is not null && inlined is ConstantValue { Content: bool answer })
                    S.Learn(question, answer);
                return TakeUpDue(inlined, invocation);
            }

            if (question is not null)
                return question;
        }

        if ((AskOwnPlace(invocation, method, receiver, arguments) ?? AskCopy(invocation, method, receiver, arguments) ?? Unwrap(invocation, receiver) ?? TextOfKey(method, receiver, invocation)) is { } told)
            return told;
        if (isFollowed)
            MayThrow(invocation);
        DischargeOwner(receiver, invocation, method, contract, arguments);
        return CallUnknown(invocation, method, receiver, arguments, invocation.Arguments);
    }

    /// <summary>
    /// What fills and empties the fields on the way is seen, marked or not: another constructor of the type, and the members through which an owner discharges itself.
    /// </summary>
    private bool IsOwnStep(IMethodSymbol method, MemberContract contract, Value? receiver)
    {
        if (contract == MemberContract.None && !(method.MethodKind == MethodKind.Constructor && Value.This.Equals(receiver)))
            return false;
        var definition = method.OriginalDefinition;
        if (definition.IsAbstract || definition.IsVirtual || contract is not { ReportsReceiver: null, ReleasesReceiver: false, SharesReceiver: false, Bytes: null } ||
            contract.Parameters.Any(p => p.Reports is not null || p.Releases || p.Shares))
        {
            return false;
        }

        if (IsFollowedCallee(definition))
            return true;
        return method.MethodKind == MethodKind.Constructor
            ? contract.Tracks is null && Frame.Method is { MethodKind: MethodKind.Constructor } outer && SymbolEqualityComparer.Default.Equals(outer.ContainingType, method.ContainingType)
            : Frame.Root.OwnerType is { } owner && IsOwn(definition, owner);
    }

    /// <summary>A private object that holds a copy, and whose <c>Dispose</c> is marked for it: what becomes of the copy is seen there.</summary>
    private bool IsOfHolder(IMethodSymbol method, MemberContract contract, Value? receiver) =>
        (contract.ReleasesReceiver || contract.ReportsReceiver is not null) && method.Parameters.IsEmpty &&
        S.Object<InstanceObject>(receiver) is { IsMany: false, Type: { } holder } && IsPrivate(holder) && HasBody(method);

    /// <summary>Whatever the callee did with what it was given, it is no longer the caller's.</summary>
    private Value TakenOver(Value result, MemberContract contract, Passed[] arguments, IOperation at)
    {
        foreach (var argument in arguments)
        {
            if (contract.Parameter(argument.Ordinal).Owns is { When: null } owns && CopiesIn(argument.Value).Any(c => (c.Missing & owns.Portion) != 0))
                Move(argument.Value, owns.Portion, at.Syntax.GetLocation());
        }

        return result;
    }

    /// <summary>A run that meets a null reference is no path.</summary>
    private static bool IsCallOnNull(IOperation? instance, Value? receiver) => instance is IConversionOperation converted
        ? IsCallOnNull(converted.Operand, receiver)
        : receiver is ConstantValue { IsNull: true } && instance is { Type.IsReferenceType: true } and (ILocalReferenceOperation or IArrayElementReferenceOperation or IPropertyReferenceOperation);

    /// <summary>What is read before the call; an out argument is only written.</summary>
    private static IOperation? InputOf(IArgumentOperation argument) => argument.Parameter?.RefKind == RefKind.Out ? null : argument.Value;

    /// <summary>What reaches the parameter: a collection of structs holds copies of those that it is passed.</summary>
    private Value AsPassed(IArgumentOperation argument)
    {
        var value = Evaluate(InputOf(argument));
        return argument.Parameter is { RefKind: RefKind.None, ContainingSymbol: IMethodSymbol { ContainingType: { } type } } && IsSystem(type) ? AsStored(value, argument.Value, argument) : value;
    }

    private Passed[] EvaluateArguments(ImmutableArray<IArgumentOperation> arguments)
    {
        var values = InOrder(arguments.Select(InputOf).ToArray());
        return arguments.Select((a, i) => new Passed(a.Parameter?.Ordinal ?? 0, values[i], a)).ToArray();
    }

    private static ImmutableArray<Value> InParameterOrder(IMethodSymbol method, Passed[] arguments)
    {
        var values = new Value[Math.Max(method.Parameters.Length, arguments.Length)];
        for (var i = 0; i < values.Length; i++)
            values[i] = Value.Null;
        foreach (var argument in arguments)
            values[argument.Ordinal] = argument.Value;
        return values.ToImmutableArray();
    }

    /// <summary>A report, a release or a size: such calls are taken not to throw.</summary>
    private static bool Discharges(MemberContract contract) => contract.Reports || contract.Releases || contract.Bytes is not null;

    /// <summary>An exception's constructor does nothing that fails: what it makes is thrown, or handed to who asked.</summary>
    private static bool IsException(ITypeSymbol type)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (current is { Name: "Exception", ContainingNamespace: { Name: "System", ContainingNamespace.IsGlobalNamespace: true } })
                return true;
        }

        return false;
    }

    /// <summary>Whether the failure of any call here makes a path: the options say so, or somebody looks.</summary>
    private bool AnyCallMayFail => Context.Options.AllExceptions || IsObserved(Frame);

    /// <summary>The call that is about to take effect throws instead: a path of its own where somebody looks.</summary>
    private void MayThrow(IOperation at)
    {
        if (!S.IsDead && AnyCallMayFail)
            _throws.Add((S.Clone(), new Thrown(false, null, at.Syntax, ImmutableArray<Microsoft.CodeAnalysis.FlowAnalysis.ControlFlowRegion>.Empty)));
    }

    /// <summary>Whether somebody looks at exceptions here, or in the code that followed calls lead from.</summary>
    private static bool IsObserved(Frame frame)
    {
        var block = frame.Block;
        for (var current = frame; current is { RanEarlier: false }; (block, current) = (current.CallerBlock, current.Caller))
        {
            if (current.Body.ObservesExceptions(block) || WatchOf(current) != TaskWatch.None)
                return true;
        }

        return false;
    }

    private void Throw(State state, ITypeSymbol? type, IOperation at) =>
        _throws.Add((state, new Thrown(true, type, at.Syntax, ImmutableArray<Microsoft.CodeAnalysis.FlowAnalysis.ControlFlowRegion>.Empty)));

    /// <summary>Calls that never return, or only if an argument is as it should be.</summary>
    private bool Throws(IMethodSymbol method, IInvocationOperation invocation, Value? receiver, Passed[] arguments)
    {
        if (method.GetAttributes().Any(a => a.AttributeClass?.Name == "DoesNotReturnAttribute"))
        {
            Guard(Value.True, Rethrown(invocation) is { } again ? [again] : ThrownBy(method), invocation);
            return true;
        }

        foreach (var parameter in method.Parameters)
        {
            var flag = parameter.GetAttributes().FirstOrDefault(a => a.AttributeClass?.Name == "DoesNotReturnIfAttribute");
            if (flag?.ConstructorArguments.FirstOrDefault().Value is bool stops && arguments.FirstOrDefault(a => a.Ordinal == parameter.Ordinal).Value is { } condition)
                Guard(stops ? condition : Not(condition), method.ContainingType.Name == "Debug" ? [] : ThrownBy(method), invocation);
        }

        if (IsThrowIf(method))
        {
            var first = arguments.OrderBy(a => a.Ordinal).FirstOrDefault().Value;
            var second = arguments.OrderBy(a => a.Ordinal).Skip(1).FirstOrDefault().Value;
            var condition = (method.Name, first, second) switch
            {
                ("ThrowIfNull", { } value, _) => IsNull(value),
                ("ThrowIfNullOrEmpty", { } value, _) => IsNullOrEmpty(value),
                ("ThrowIfNullOrWhiteSpace", { } value, _) => IsBlank(value),
                ("ThrowIf", { } value, _) => value,
                ("ThrowIfZero", { } value, _) => Equality(value, Value.Zero),
                ("ThrowIfNegative", { } value, _) => LessThan(value, Value.Zero, invocation),
                ("ThrowIfNegativeOrZero", { } value, _) => Not(LessThan(Value.Zero, value, invocation)),
                ("ThrowIfLessThan", { } value, { } other) => LessThan(value, other, invocation),
                ("ThrowIfGreaterThan", { } value, { } other) => LessThan(other, value, invocation),
                ("ThrowIfLessThanOrEqual", { } value, { } other) => Not(LessThan(other, value, invocation)),
                ("ThrowIfGreaterThanOrEqual", { } value, { } other) => Not(LessThan(value, other, invocation)),
                ("ThrowIfEqual", { } value, { } other) => Equality(value, other),
                ("ThrowIfNotEqual", { } value, { } other) => Not(Equality(value, other)),
                ("ThrowIfCancellationRequested", _, _) when IsAskable(receiver) => ReadCancelled(receiver, method.ContainingType, invocation),
                _ => Unknown(invocation, "throws"),
            };
            Guard(condition, [method.Name == "ThrowIfCancellationRequested" ? Context.Compilation.GetTypeByMetadataName("System.OperationCanceledException") : method.ContainingType], invocation);
            return S.IsDead;
        }

        return false;
    }

    /// <summary>A guard of the framework throws what it says, where its condition holds, and nothing else.</summary>
    private static bool IsThrowIf(IMethodSymbol method) => method.Name.StartsWith("ThrowIf", StringComparison.Ordinal) && IsSystem(method.ContainingType);

    /// <summary><c>ExceptionDispatchInfo.Capture(error).Throw()</c> throws the error again; null of any other call.</summary>
    private static ITypeSymbol? Rethrown(IInvocationOperation call) => call.TargetMethod.ContainingType.Name != "ExceptionDispatchInfo" ? null
        : call.Instance is IInvocationOperation captured ? Rethrown(captured)
        : call.Arguments is [var error] ? ThrownType(error.Value) : null;

    /// <param name="types">What may be thrown where the condition holds; nothing where the process ends there.</param>
    private void Guard(Value condition, ITypeSymbol?[] types, IOperation at)
    {
        if (!Choose(condition) || S.IsDead)
            return;
        foreach (var type in types)
            Throw(S.Clone(), type, at);
        S.IsDead = true;
    }

    /// <summary>A call as its attributes describe it; they hold once it returns normally.</summary>
    private Value CallByContract(
        IMethodSymbol method, IOperation at, Value? receiver, Passed[] arguments, ITypeSymbol returnType, ImmutableArray<IArgumentOperation> operations = default)
    {
        var contract = Contracts.For(method);
        if (receiver is not null && contract.SharesReceiver && ReturnsItself(method))
            return Continued(at, method, receiver, arguments, operations);
        var location = at.Syntax.GetLocation();
        bool? returned = IsConditional(contract, method) ? _choices.Either() : null;
        if (returned is { } answer)
            S.Path = new PathNode(S.Path, PathNodeKind.Branch, at.Syntax, answer);
        bool Holds(PortionContract part) => part.When is not { } when || returned is null || when == returned;

        if (!contract.ReleasesReceiver && (!contract.SharesReceiver || contract.ChangesReceiver) && receiver is not null)
            Use(receiver, at);
        ShowToOthers(receiver, arguments);
        foreach (var argument in arguments)
        {
            var part = contract.Parameter(argument.Ordinal);
            var number = part is { Reports: null, Releases: false } ? null : NumberIn(argument.Value, method.Parameters[Math.Min(argument.Ordinal, method.Parameters.Length - 1)].Type, at);
            Discharge(part.Reports, part.Releases, number, argument.Operation, argument.Value, isReceiver: false);

            if (part.Owns is { } owns && Holds(owns) && !KeepInBase(method, receiver, argument, at))
                Move(Enumerated(argument.Value, at), owns.Portion, location);
            if (part.Reports is null && !part.Releases && part.Owns is null && !part.Shares)
                Use(argument.Value, argument.Operation);
        }

        if (receiver is not null)
            ForgetFilledBy(method, receiver);
        if (receiver is not null and not ReferenceValue)
            ForgetMembersOf(receiver);
        // The receiver of an extension block may be a number of bytes.
        var bytes = receiver is not null && ExtensionBlocks.Receiver(method) is { } extended && contract is { ReportsReceiver: not null } or { ReleasesReceiver: true } ? NumberIn(receiver, extended.Type, at) : null;
        Discharge(contract.ReportsReceiver, contract.ReleasesReceiver, bytes, at, receiver, isReceiver: true);
        // An extension block may take its receiver over.
        if (contract.Owns is { } ownsReceiver && receiver is not null && ExtensionBlocks.Receiver(method) is not null && Holds(ownsReceiver))
            Move(Enumerated(receiver, at), ownsReceiver.Portion, location);
        if (contract.ChangesReceiver)
            Change(receiver ?? arguments.FirstOrDefault(argument => method.IsExtensionMethod && argument.Ordinal == 0).Value);
        if (!operations.IsDefault)
        {
            // `Drop(ref lease)`: who takes a copy by reference, and writes there, leaves none behind.
            foreach (var argument in operations.Where(a => a.Parameter is { RefKind: RefKind.Ref } parameter && contract.Parameter(parameter.Ordinal) is { Releases: true } or { Owns.When: null } or { Reports.When: null } && IsCleared(parameter)))
                Assign(argument.Value, IsNumeric(argument.Parameter!.Type) ? Value.Zero : Value.Null, argument);
            foreach (var argument in operations.Where(a => a.Parameter?.RefKind == RefKind.Out))
            {
                Value value = contract.Parameter(argument.Parameter!.Ordinal).Tracks is { } tracks
                    ? Holds(tracks) ? NotNull(Acquire(argument.Parameter.Type, tracks, at, method, argument.Parameter.Name, argument.Syntax), tracks) : Value.Null
                    : Borrow(argument.Parameter.Type, null, argument.Syntax, argument);
                Assign(argument.Value, value, argument);
            }
        }

        return ResultOf(method, contract, at, receiver, arguments, returnType, returned);

        // As a number where it is one, else as the copies in it.
        void Discharge(PortionContract? reports, bool releases, Value? number, IOperation written, Value? copies, bool isReceiver)
        {
            if (reports is { } report && Holds(report))
            {
                if (number is not null)
                    ReportAmount(number, report.Portion, written);
                else
                    Report(isReceiver ? copies : Enumerated(copies!, at), report.Portion, at);
            }

            if (releases && number is not null)
                ReleaseAmount(number, written);
            else if (releases && !LeavesElements(method, copies))
                Release(copies, at);
        }
    }

    /// <summary>What is said of a member of the framework, of every <c>Dispose</c> or of a pool's <c>Return</c>, does not reach into a collection.</summary>
    private bool LeavesElements(IMethodSymbol method, Value? released) => IsSystem(method.ContainingType) && S.Object<ContainerObject>(released) is not null;

    /// <summary>What a parameter for a number is passed, or the sum of the sizes that one for many numbers is; null where it takes copies.</summary>
    private Value? NumberIn(Value passed, ITypeSymbol parameter, IOperation at) =>
        IsNumeric(parameter) ? passed
        : IsNumeric(TypeShapes.ElementOf(parameter)) && (HoldsSizes(passed) || passed is TermValue { Kind: TermKind.Projection }) ? Sum(passed, null, at) as AmountValue
        : null;

    /// <summary>The method sets the parameter to nothing; of one whose source is elsewhere, nothing else is a reason to take it by reference.</summary>
    private bool IsCleared(IParameterSymbol parameter) => SyntaxOf(parameter.ContainingSymbol.OriginalDefinition, Context.CancellationToken) is { } source
        ? Writes.In(source, parameter.Name).ToArray() is { Length: > 0 } writes && writes.All(write => write.Kind == WriteKind.ByReference || (write.Value is { } value && FlagWrites.IsDefault(value, null)))
        : parameter.Type.IsReferenceType;

    /// <summary>A copy that comes out where the method returned the value that its contract names is there.</summary>
    private Value NotNull(Value value, PortionContract tracks)
    {
        if (tracks.When is not null && value is ReferenceValue reference && S.Object(reference.Id) is { } item)
            S.Put(item with { IsNotNull = true });
        return value;
    }

    private Value Enumerated(Value value, IOperation at) =>
        value is TermValue { Kind: TermKind.Iterator or TermKind.Projection } or TermValue { Data: SliceKind.Ordered or SliceKind.Filter } || MakesCopies(value) || IsDraining(value)
            ? Enumerate(value, at)
            : value;

    private Value ResultOf(
        IMethodSymbol method, MemberContract contract, IOperation at, Value? receiver, Passed[] arguments, ITypeSymbol returnType, bool? returned)
    {
        if (contract.Bytes is { } bytes && (receiver ?? arguments.OrderBy(a => a.Ordinal).FirstOrDefault().Value) is { } measured)
        {
            var isOfMany = receiver is null && measured is not ConstantValue && S.Object<CopyObject>(measured) is null && IsSystem(method.Parameters[0].Type) && Context.Shapes.Of(TypeShapes.SequenceElement(method.Parameters[0].Type)).HasCopies;
            return (isOfMany ? Measure(measured, at, element => BytesOf(element, bytes, method, at), Value.Zero) : null) ?? BytesOf(measured, bytes, method, at);
        }

        var shared = arguments.Where(a => contract.Parameter(a.Ordinal).Shares).Select(a => a.Value).ToList();
        if (contract.SharesReceiver && receiver is not null)
            shared.Insert(0, receiver);
        if (shared is [ReferenceValue wrapped] && at is IInvocationOperation { TargetMethod.MethodKind: MethodKind.Constructor } && Frame.Caller is null)
            S.Set(ThisOf(Frame), wrapped);
        if (shared.Count > 0 && MayShareNothing(method, contract) && !at.Syntax.Parent.IsKind(SyntaxKind.SuppressNullableWarningExpression) && shared.Exists(one => CopiesIn(one).Exists(copy => !copy.IsBorrowed)) && _choices.Either())
            return Value.Null;
        if (shared.Count > 0)
            return Share(method, shared, arguments, returnType, at);
        if (contract.Tracks is { } tracks && !(method.ReturnsVoid && method.MethodKind != MethodKind.Constructor))
            return at is IInvocationOperation { TargetMethod.MethodKind: MethodKind.Constructor } ? MakeThis(method, tracks, at) : AsEnumerator(Acquire(returnType, tracks, at, method), returnType, at);
        if (returned is { } outcome)
            return returnType.SpecialType == SpecialType.System_Boolean ? Value.Boolean(outcome) : AskedLater(outcome, arguments);
        if (method.MethodKind == MethodKind.Constructor)
            return MakeInstance(at, method.ContainingType);
        return ResultOfUnknown(at, returnType, receiver, arguments);
    }

    /// <summary>A marked enumerator makes a copy at each step, as one of a marked sequence does.</summary>
    private Value AsEnumerator(Value acquired, ITypeSymbol type, IOperation at) =>
        TypeShapes.IsEnumerator(type) && S.Object<ContainerObject>(acquired) is { Acquires: not null } ? BeginEnumeration(acquired, at) : acquired;

    /// <summary><c>Page? After(long index)</c>: that the result is null says nothing of what it would have stood for, which is never null.</summary>
    private static bool MayShareNothing(IMethodSymbol method, MemberContract contract) =>
        !IsSystem(method.ContainingType) && method.OriginalDefinition.ReturnType is { TypeKind: TypeKind.Class or TypeKind.Interface, NullableAnnotation: NullableAnnotation.Annotated } &&
        method.OriginalDefinition.Parameters.All(parameter => !contract.Parameter(parameter.Ordinal).Shares || parameter.NullableAnnotation == NullableAnnotation.NotAnnotated);

    /// <summary>One obligation, two names; a slice stands for the same copy but counts part of its bytes.</summary>
    private Value Share(IMethodSymbol method, List<Value> shared, Passed[] arguments, ITypeSymbol returnType, IOperation at)
    {
        var value = shared.Count == 1 ? shared[0] : new TermValue(TermKind.Several, null, shared.ToImmutableArray());
        if (TypeShapes.TaskResult(returnType) is not null && (value is not TermValue { Kind: TermKind.Task } || method.Name == "FromResult"))
            return new TermValue(TermKind.Task, null, value);
        if (method.Name == "Unwrap" && value is TermValue { Kind: TermKind.Task, Arguments: [TermValue { Kind: TermKind.Task } inner] })
            return inner;
        if (value is TermValue { Kind: TermKind.Task } task && (method.Name == "GetResult" || Context.Shapes.Of(returnType).Kind is ShapeKind.Copy or ShapeKind.Collection) && TypeShapes.TaskResult(returnType) is null)
            value = ResultOf(task, at);
        if (Context.Shapes.Of(returnType) is { Kind: ShapeKind.Tuple } halves && halves.Parts.Count(part => part.Shape.Kind == ShapeKind.Copy) > 1 && S.Object<CopyObject>(value) is not null)
            return Composite([.. halves.Parts.Select(part => part.Name)], [.. halves.Parts.Select(part => part.Shape.Kind == ShapeKind.Copy ? value : Unknown(at, part.Name))], at);
        if (!IsSystem(method.ContainingType) && InRows(value, Context.Shapes.Of(returnType), at) is { } rows)
            return rows;
        if (method is { Name: "GetValueOrDefault", Parameters.IsEmpty: true } && IsNumeric(returnType) && value is not ConstantValue && Assumptions.IsPlain(value) && Choose(IsNull(value)))
            return Value.Zero;
        var positions = arguments.OrderBy(a => a.Ordinal).Where(a => method.Parameters[a.Ordinal].Type.SpecialType is SpecialType.System_Int32).Select(a => a.Value).ToArray();
        var isSlice = HasPositions(value) && positions.Length > 0 && (method.Name is "Slice" or "GetRange" || IsSystem(method.ContainingType));
        return isSlice ? AsShared(SliceOf(value, positions, 0, at))
            : method.Name is "Slice" or "GetRange" or "Take" or "Skip" or "Where" && value is ReferenceValue ? new TermValue(TermKind.Slice, SliceKind.Shared, value)
            : positions.Length > 0 && Assumptions.IsPlain(value) && Term(method, positions.Prepend(value).ToArray(), at) is { } part ? part
            : FlagOf(value, returnType);
    }

    private static bool IsConditional(MemberContract contract, IMethodSymbol method) =>
        contract.ReportsReceiver?.When is not null || (contract.Owns?.When is not null && ExtensionBlocks.Receiver(method) is not null) ||
        contract.Parameters.Any(p => p.Reports?.When is not null || p.Owns?.When is not null || (p.Tracks?.When is not null && ReturnsBool(method)));

    private static bool ReturnsBool(IMethodSymbol method) =>
        (TypeShapes.TaskResult(method.ReturnType) ?? method.ReturnType).SpecialType == SpecialType.System_Boolean;

    private ReferenceValue MakeInstance(IOperation at, ITypeSymbol type, string part = "")
    {
        var id = Fresh(Ids.Of(Frame, at.Syntax, "instance", part));
        S.Put(new InstanceObject(id, false, true, Bound(type, Frame)));
        return new ReferenceValue(id);
    }
}
