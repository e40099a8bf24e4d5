using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the BCL's tasks, collections, channels and atomic operations do.</summary>
internal sealed partial class Evaluator
{
    private Value? KnownCall(IInvocationOperation call, IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        if (KnownEnumeration(call, method, receiver, arguments) is { } enumeration)
            return enumeration;
        if (method is { Name: "Equals", IsImplicitlyDeclared: true } && receiver is not null && arguments is [var compared])
            return EqualContents(method.ContainingType, receiver, compared.Value) ?? Equality(receiver, compared.Value);
        method = AsOfMath(method) ?? method;
        if (method.ContainingType is not { } type || !IsSystem(type))
            return IsLikeKnown(method, receiver) ? KnownCollection(call, method, receiver, arguments, [.. InParameterOrder(method, arguments)]) : null;
        var values = arguments.OrderBy(a => a.Ordinal).Select(a => a.Value).ToArray();
        WaitForFault(call, method, receiver, values);
        if (S.IsDead || FillsPlainValues(call, method, receiver, values))
            return Value.Null;
        if (method is { Name: "Empty", IsStatic: true, Parameters.IsEmpty: true, ContainingType.Name: "Array" or "Enumerable" or "AsyncEnumerable" })
            return MakeContainer(call.Syntax, []);
        if (AnswerByActing(call, method, receiver, values) is { } acted)
            return acted;
        if (CallOnce(call, method, receiver, values) is { } calledOnce)
            return calledOnce;
        if ((WaitAWhile(call, method, receiver, values) ?? SettleByCall(call, method, receiver)) is { } hasEnded)
            return hasEnded;
        switch (type.Name)
        {
            case "Array" when S.Object<CopyObject>(values.FirstOrDefault()) is { Site.Type: IArrayTypeSymbol } && ReleasedIn(values[0]) is not null:
                return null;
            case "Array" when method.Name == "Resize" && IsRented(values[0]):
                Assign(call.Arguments.First(argument => argument.Parameter?.Ordinal == 0).Value, Unknown(call), call);
                return Value.Null;
            case "Task" or "ValueTask" or "TaskFactory" or "TaskExtensions":
                return KnownTask(call, method, receiver, values);
            case "Thread" when method.Name is "Start" or "UnsafeStart":
                return Start(receiver, values, call);
            case "TaskCompletionSource" when CompleteSource(call, method, receiver, values) is { } completed:
                return completed;
            case "CountdownEvent" when Signal(call, method, receiver, values) is { } signalled:
                return signalled;
            case "ThreadPool" when method.Name is "QueueUserWorkItem" or "UnsafeQueueUserWorkItem" && values.Length > 0:
                return QueueWork(call, values);
            case "Parallel":
                return IsTask(method.ReturnType) ? KnownParallel(call, method, values) : WrappingThrows(() => KnownParallel(call, method, values));
            case "Partitioner" when method.Name == "Create" && values.Length > 0 && !IsNumeric(method.Parameters[0].Type):
                return values[0];
            case "Interlocked" or "Volatile" or "ImmutableInterlocked":
                return KnownAtomic(call, method, arguments);
            case "Math" when method.Name == "Min" && values.Length == 2 && (EndOfPage(values[0], values[1]) ?? LengthOfPage(values[0], values[1]) ?? CappedEnd(call, values[0], values[1]) ?? AmongFew(call, values[0], values[1])) is { } ofPage:
                return ofPage;
            case "Math" when method.Name == "Min" && !values.Contains(s_greatest) && AsShare(values, call.Syntax) is { } share:
                return share;
            case "Math" when method.Name == "Ceiling" && RoundedUp(call) is { } pages:
                return pages;
            case "Math" or "Convert" or "MathF":
                return KnownNumber(method, values) ?? (type.Name == "Math" && method.Name is "Min" or "Max" or "Clamp" or "Abs" ? ComputedBy(method, values, call) : null);
            case var _ when method is { Name: "CreateChecked" or "CreateTruncating" or "CreateSaturating", IsStatic: true, TypeArguments: [var from] } && IsNumeric(type):
                return Narrow(values[0], from, type, isChecked: method.Name == "CreateChecked");
            case var _ when method.IsStatic && (IsNumeric(type) || type.Name == "BitOperations") && IsNumeric(method.ReturnType) && values.OfType<AmountValue>().Any():
                return KnownNumber(method, values);
            case "Enumerable" or "ParallelEnumerable" or "AsyncEnumerable" or "Queryable" or "ImmutableArrayExtensions" or "ImmutableArray" or "ImmutableList"
                or "FrozenSet" or "FrozenDictionary" or "ImmutableDictionary" or "ImmutableSortedDictionary" or "ImmutableSortedSet" or "MemoryExtensions" or "CollectionsMarshal" or "CollectionExtensions" or "ImmutableQueue" or "ImmutableStack" or "ImmutableHashSet":
                if (method.Name == "CreateBuilder" && type.Name is "ImmutableList" or "ImmutableArray" or "ImmutableDictionary" or "ImmutableSortedDictionary")
                    return MakeContainer(call.Syntax, Array.Empty<Value>());
                if (method.Name == "CreateRange" && values is [var selected, TermValue { Kind: TermKind.Closure } selector])
                    return Materialize(call, new TermValue(TermKind.Projection, null, selected, selector));
                if (type.Name.StartsWith("Immutable", StringComparison.Ordinal) && method.Name == "CreateRange" && values.Length > 0)
                    return Materialize(call, values[values.Length - 1]);
                return type.Name.StartsWith("Immutable", StringComparison.Ordinal) && method.Name == "Create"
                    ? MakeContainer(call.Syntax, method.OriginalDefinition.Parameters is [{ Type: not ITypeParameterSymbol }] && S.Object<ContainerObject>(values[0]) is { } list ? list.AllItems : values)
                    : KnownQuery(call, method, values) is { } answer ? AsPair(answer, method.ReturnType) : KnownCollection(call, method, receiver, arguments, values);
            case "IntPtr" or "UIntPtr" when method.Name == "ToPointer":
                return receiver;
            case "ImmutableCollectionsMarshal" when method.Name is "AsImmutableArray" or "AsArray":
                return values[0];
            case "Object" when method is { Name: "ReferenceEquals", IsStatic: true }:
                return Equality(values[0], values[1]);
            case "Object" when method.Name == "Equals" && (receiver is null ? values : values.Prepend(receiver).ToArray()) is [var first, var second]:
                return EqualityOfParts(first, second);
            case "EqualityComparer" when method.Name == "Equals" && call.Instance is IPropertyReferenceOperation { Property.Name: "Default" } && values is [var left, var right]:
                return EqualityOfParts(left, right);
            case "Object" when method.Name == "MemberwiseClone":
                return Cloned(receiver, call);
            case "KeyValuePair" when method.Name == "Create":
                return Composite(s_pair, values.ToImmutableArray(), call);
            case "Tuple" or "ValueTuple" when method.Name == "Create":
                return Composite(values.Select((_, i) => "Item" + (i + 1)).ToArray(), values.ToImmutableArray(), call);
            case "TupleExtensions" when method.Name is "ToValueTuple" or "ToTuple":
                return values[0];
            case "Channel" when method.Name.StartsWith("Create", StringComparison.Ordinal):
                var channel = MakeContainer(call.Syntax, Array.Empty<Value>());
                if (method.Name == "CreateUnbounded" && S.Object<ContainerObject>(channel) is { } unbounded)
                    S.Put(unbounded with { RefusesNothing = true });
                return channel;
            case "Random" or "RandomNumberGenerator" when method.Name == "Shuffle" && values is [ReferenceValue shuffled]:
                Reorder(shuffled, isReversed: false);
                return Value.Null;
            case "GC" when method.Name == "KeepAlive":
                return Value.Null;

            // What came as memory is taken to stand on an array, as nearly all memory does.
            case "MemoryMarshal" when method.Name == "TryGetArray" && arguments.FirstOrDefault(a => a.Ordinal == 1).Operation is IArgumentOperation segment:
                Assign(segment.Value, values[0], segment);
                return Value.True;
            case "Monitor" or "Lock" or "SemaphoreSlim" or "ReaderWriterLockSlim" when method.Name is "Enter" or "TryEnter" or "EnterScope" or "Wait" or "EnterReadLock" or "EnterWriteLock":
                LetOthersIn(call.Syntax);
                return null;
            case "Thread" when method.Name == "Sleep":
                ForgetAskedOverSleep(call.Syntax);
                return null;

            // What a pooled array holds beyond the length that was asked for is nobody's.
            case "ArrayPool" when method.Name == "Rent" && values.Length == 1 && Context.Shapes.Of(method.ReturnType).HasCopies:
                return MakeSized(call.Syntax, values[0]);
            case "Array" when values.Length > 0 && method.IsStatic:
                return KnownArray(call, method, values);
            case "Nullable" when method.Name == "get_Value" && receiver is not null:
                return FlagOf(receiver, call.Type!);

            // `??=` on a nullable value asks by a call.
            case "Nullable" when method.Name == "get_HasValue" && receiver is not null:
                return Not(IsNull(receiver));
            case "String" when method is { Name: "IsNullOrEmpty", IsStatic: true }:
                return IsNullOrEmpty(values[0]);
            case "String" when method is { Name: "IsNullOrWhiteSpace", IsStatic: true } && Assumptions.IsPlain(values[0]):
                return IsBlank(values[0]);
            case "String" or "Enum" or "Guid" or "DateTime" or "DateTimeOffset" or "TimeSpan" or "DateOnly" or "TimeOnly" or "CancellationToken"
                when method.Name == "Equals" && (receiver is null ? values : values.Prepend(receiver).ToArray()) is [var one, var other, ..] and ([_, _] or [_, _, ConstantValue { Content: (long)StringComparison.Ordinal }]):
                return Equality(one, other);
            case var _ when method.Name == "Equals" && receiver is not null && values.Length == 1 && IsNumeric(type):
                return Equality(receiver, values[0]);
            case "Boolean" when method is { Name: "Equals", Parameters: [{ Type.SpecialType: SpecialType.System_Boolean }] }:
                return Not(new TermValue(TermKind.ExclusiveOr, null, receiver!, values[0]));
            case var _ when AskedOfNumber(call, receiver is null ? values : [receiver, .. values]) is { } compares:
                return compares;
            case var _ when method is { Name: "ToString", IsStatic: false } && receiver is not null && IsNumeric(type):
                return Shown(method, values.Prepend(receiver).ToArray(), call);
            case var _ when (IsNumeric(type) || type.Name == "BitOperations") && IsPure(method) && method.IsStatic && method.Name != "Parse":
                return Term(method, receiver is null ? values : values.Prepend(receiver).ToArray(), call);
            case "Enum" when method.Name == "HasFlag" && receiver is not null:
                return HasFlag(receiver, values[0], call);
            case "Char" when IsCharacterBetween(method, values, call) is { } isBetween:
                return isBetween;
            case "String" when (AreEqualSomehow(method, receiver, values, call) ?? AskedOtherwise(method, receiver, values, call) ?? TextOfParts(method, values, call)) is { } asked:
                return asked;
            case "String" or "Enum" or "Char" or "Guid" or "DateTime" or "DateTimeOffset" or "TimeSpan" or "DateOnly" or "TimeOnly" or "Version" or "Path"
                when IsPure(method) && !arguments.Any(a => TakesElements(method, a.Ordinal)):
                return SameSequence(method, receiver is null ? values : values.Prepend(receiver).ToArray()) ?? Term(method, receiver is null ? values : values.Prepend(receiver).ToArray(), call);
            default:
                return KnownCollection(call, method, receiver, arguments, values);
        }
    }

    /// <summary>An owned collection of somebody's own making, <c>RingBuffer&lt;Batch&gt;</c>, does by the usual names what the framework's do.</summary>
    private bool IsLikeKnown(IMethodSymbol method, Value? receiver) => IsOwnedCollection(receiver) && method.Name is
        "Add" or "AddFirst" or "AddLast" or "Enqueue" or "Push" or "TryAdd" or "Dequeue" or "Pop" or "TryDequeue" or "TryPop" or "TryTake" or "Peek" or "TryPeek" or "TryGetValue" or "ContainsKey" or "Remove" or "TryRemove" or "RemoveAt" or "Clear";

    private Value? KnownEnumeration(IInvocationOperation call, IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        var source = receiver ?? arguments.OrderBy(a => a.Ordinal).FirstOrDefault().Value;
        switch (method.Name)
        {
            case "GetEnumerator" or "GetAsyncEnumerator" when IsInlined(method) && !IsOwnedCollection(receiver) && Inline(method, call, receiver, ImmutableArray<Value>.Empty, ImmutableArray<IArgumentOperation>.Empty) is { } own:
                return own is TermValue { Kind: TermKind.Iterator } ? BeginEnumeration(own, call) : own;
            case "GetEnumerator" or "GetAsyncEnumerator" when call.IsImplicit && source is ConstantValue { IsNull: true }:
                return Impossible();
            case "GetEnumerator" or "GetAsyncEnumerator" when source is not null:
                return BeginEnumeration(source, call);
            case "MoveNext" when source is TermValue { Kind: TermKind.Enumerator, Data: int id } enumerator:
                if (!call.IsImplicit)
                    Use(enumerator[0], call);
                return MoveCountdowns(id, call);
            case "MoveNextAsync" when source is TermValue { Kind: TermKind.Enumerator, Data: int id }:
                return new TermValue(TermKind.Task, null, MoveNext(id, call));
            case "Dispose" when source is TermValue { Kind: TermKind.Enumerator, Data: int id }:
                CutWhereStopped(id, call);
                Abandon(id);
                return Value.Null;
            case "DisposeAsync" when source is TermValue { Kind: TermKind.Enumerator, Data: int id }:
                Abandon(id);
                return new TermValue(TermKind.Task, null, Value.Null);
            case "ConfigureAwait" or "WithCancellation" or "AsTask" or "Preserve" or "WaitAsync" or "GetAwaiter" or "AsEnumerable" or "AsAsyncEnumerable"
                when source is TermValue { Kind: TermKind.Task or TermKind.Iterator or TermKind.Projection or TermKind.Slice } or ReferenceValue && method.ContainingType is { } type && IsSystem(type):
                return source;
            case "GetResult" when source is TermValue { Kind: TermKind.Task } task:
                return ResultOf(task, call);
            default:
                return null;
        }
    }

    private static TermValue AsTask(Value value) => value as TermValue is { Kind: TermKind.Task } task ? task : new TermValue(TermKind.Task, null, value);

    private Value? KnownTask(IInvocationOperation call, IMethodSymbol method, Value? receiver, Value[] values)
    {
        switch (method.Name)
        {
            case "FromResult" when values.Length == 1:
                return new TermValue(TermKind.Task, null, values[0]);
            case "FromException" or "FromCanceled" when values.Length == 1:
                return NoteEnded(FailedFromStart(call));
            case "Run" or "StartNew" when values.Length > 0 && WaitForMore(values[0], call) is { } later:
                return later;
            case "Run" or "StartNew" when values.Length > 0:
                if (InvokeApart(values[0], WithState(values), call) is not { } result)
                    return null;
                if (result is not TermValue { Kind: TermKind.Task })
                    Depart(result);
                var started = AsStarted(method.Name == "Run" ? AsTask(result) : new TermValue(TermKind.Task, null, result), call);
                var isSureToSucceed = values.Length == 1 && result is not TermValue { Kind: TermKind.Task or TermKind.Fault } && WatchOf(Frame, call) != TaskWatch.None;
                return isSureToSucceed ? AsSuccess(started, call) : started;
            case "WaitAny" when values.Length == 1 && S.Object<ContainerObject>(values[0]) is { Acquires: null } && ReadsIn(values[0]).Count == 0:
                return Unknown(call);
            case "ContinueWith" when receiver is not null && values.Length > 0:
                return Continue(call, receiver, values);
            case "Start" or "RunSynchronously":
                return Start(receiver, Array.Empty<Value>(), call, runsApart: method.Name == "Start");
            case "Unwrap" when values.Length == 1 && values[0] is TermValue { Kind: TermKind.Task } outer:
                return outer[0];
            case "WhenAll":
                return WhenAll(call, values);
            case "WhenAny":
                if (IsAnyEnough(call, values))
                    return new TermValue(TermKind.Task, null, Unknown(call));

                // Which of them is complete then the code may ask in many ways.
                if (values.Length == 1)
                    ForgetReads(ReadsIn(values[0]));
                return values.Length == 1 && Enumerated(values[0], call) is var candidates && S.Object<ContainerObject>(candidates) is { } any
                    ? SomeItem(any, null, call) is { } one ? new TermValue(TermKind.Task, null, one) : null
                    : values.Length > 1 ? FirstOf(values) : null;
            case "WhenEach" when values.Length == 1:
                return InAnyOrder(Enumerated(values[0], call), call);
            default:
                return null;
        }
    }

    /// <summary>What a delegate that is passed first is called with: what its caller has for it, and the state that is passed after it.</summary>
    private static Value[] WithState(Value[] passed, params Value[] own) =>
        passed[0] is TermValue { Data: IMethodSymbol { Parameters.Length: var count } } ? own.Concat(passed.Skip(1)).Concat(new[] { Value.Null }).Take(count).ToArray() : own;

    private Value? WhenAll(IInvocationOperation call, Value[] values)
    {
        IEnumerable<Value> tasks = values;
        var (isExact, length, count) = (true, (Value?)null, (Value?)null);
        if (values.Length == 1 && values[0] is not TermValue { Kind: TermKind.Task })
        {
            // Enumerating may follow calls, after which the state is another.
            var all = Enumerated(values[0], call);
            if (S.Object<ContainerObject>(all) is not { } container)
                return null;
            tasks = container.AllItems;
            (isExact, count) = (container.IsExact, container.Count);
            length = isExact ? null : container.Length ?? container.Count ?? (values[0] is TermValue { Kind: TermKind.Projection } query && !IsPartial(query) && !IsFiltered(query) ? SizeOfUnknown(call, Underlying(query)) : null) ??
                (values[0] is ReferenceValue && NamesAfter(call.Syntax).Overlaps(s_sizeQuestions) ? SizeOf(all) : null);
        }

        if (tasks.FirstOrDefault(task => FaultIn(task) is not null) is { } failed)
            return failed;
        var reads = tasks.SelectMany(ReadsIn).ToArray();
        var results = tasks.Select(t => t is TermValue { Kind: TermKind.Task } task ? task[0] : t).ToArray();
        foreach (var copy in results.SelectMany(CopiesIn).ToArray())
        {
            if (S.Object(copy.Id) is CopyObject current)
                S.Put(current with { IsInTask = true });
        }

        var gathered = MakeContainer(call.Syntax, results, isExact, "when all");
        S.Put((ContainerObject)S.Object(gathered.Id)! with { Length = length, Count = length is null ? count : null });
        return WithReads(new TermValue(TermKind.Task, null, gathered), reads);
    }

    /// <summary>Invokes a delegate once for every element, as a loop would.</summary>
    private bool ForEach(Value source, Value closure, IOperation at, Action<Value>? look = null)
    {
        if (!IsDelegate(closure))
            return false;

        // One round may find out that a copy which the closure has captured is null: the next one begins with that.
        var mark = _held;
        var kept = Hold(closure);
        var isFollowed = Accumulate(source, at, Value.Null, Step, takesUnknown: true) is not null;
        Drop(mark);
        if (isFollowed && closure is TermValue { Data: IMethodSymbol { MethodKind: MethodKind.LambdaMethod, DeclaringSyntaxReferences: [var written] } lambda } && at.Syntax.Contains(written.GetSyntax(Context.CancellationToken)))
            RunInPlace.Add(lambda);
        return isFollowed;

        Value Step(Value carried, Value element)
        {
            var result = InvokeClosure(S.Get(kept)!, new[] { element }, at) ?? Value.Null;
            look?.Invoke(result);
            return result;
        }
    }

    /// <summary>
    /// Runs a step for every element and carries a value from one to the next. Two rounds show everything that more would: an
    /// element that is treated otherwise than those before it.
    /// </summary>
    /// <param name="indexed">What the step takes elements of by an index, where only a slice of it is the source.</param>
    /// <param name="takesUnknown">The step also matters where nothing is known of the elements.</param>
    private Value? Accumulate(Value source, IOperation at, Value seed, Func<Value, Value, Value> step, Value? indexed = null, bool takesUnknown = false)
    {
        source = ReadFirst(source, at, isAsked: !IsPartial(source));
        var isMade = source is TermValue { Kind: TermKind.Projection or TermKind.Slice } && Underlying(source) is UnknownValue or TermValue { Kind: TermKind.Member };
        var all = isMade || IsAcquiring(Underlying(source)) || source is TermValue { Kind: TermKind.Iterator } ? Enumerate(source, at) : source;
        var underlying = Underlying(all);
        var isContainer = S.Object<ContainerObject>(underlying) is not null;
        if (!isContainer && S.Object<CopyObject>(underlying) is null && !(takesUnknown && underlying is UnknownValue or TermValue { Kind: TermKind.Member }))
            return null;
        var id = Ids.Of(Frame, at.Syntax, "accumulation");
        var mark = _held;
        var total = Hold(seed);
        Hold(new TermValue(TermKind.Enumerator, id, all));
        Begin(id, all, isPart: false);
        if (S.Object(id) is IterationObject begun)
            S.Put(begun with { Base = indexed });
        // What a step makes anew is many with the third.
        if (_choices.From(() => Rounds(id, at, total, step, mostRounds: takesUnknown ? 3 : 2)) is { } passed)
            S = passed.Clone();
        else
            S.IsDead = true;
        var result = S.Get(total) ?? seed;
        Drop(mark);
        if (!S.IsDead)
            Finish(id);
        return result;
    }

    /// <summary>All ways through the rounds; those that come to the same after one go on together.</summary>
    private List<State> Rounds(int id, IOperation at, Variable total, Func<Value, Value, Value> step, int mostRounds, Func<Value, bool>? isLast = null)
    {
        var ended = new HashSet<State>();
        var current = new HashSet<State> { S };
        var begun = S.Clone();
        for (var round = 0; current.Count > 0; round++)
        {
            var next = new HashSet<State>();
            foreach (var (state, goesOn) in current.SelectMany(before => Explore(before, Step)))
                (goesOn.Equals(Value.True) ? next : ended).Add(state);
            current = _takesSamples ? [.. next.Take(_kindsOfSamples / 4)] : [.. Merged([.. next], BoundFor(Frame), Frame, id)];

            Value Step()
            {
                // An iterator may never end: more rounds show nothing else.
                if (round > mostRounds && S.Object(id) is IterationObject { Resume: not null })
                    return Impossible();
                if (!MoveNext(id, at, isLast: round >= mostRounds).Equals(Value.True) || S.IsDead || S.Object(id) is not IterationObject { Current: { } element })
                {
                    // There may have been more rounds than were followed.
                    if (round >= mostRounds && !IsOverFew(id))
                        CountAnyTimes(begun, at, mayNotRun: false);
                    return Value.False;
                }

                var sum = step(S.Get(total)!, element);
                if (!S.IsDead)
                    S.Set(total, sum);
                return Value.Boolean(isLast?.Invoke(sum) != true);
            }
        }

        return Merged([.. ended], BoundFor(Frame), Frame, id);
    }

    /// <summary>The call looks at values that never change, and says the same each time.</summary>
    private static bool IsPure(IMethodSymbol method) =>
        !method.ReturnsVoid && method.Parameters.All(p => p.RefKind == RefKind.None) &&
        method.Name is not ("NewGuid" or "CreateVersion7" or "GetTempFileName" or "GetRandomFileName");

    /// <summary>The result of a function of the values alone; unknown where they are of copies.</summary>
    private Value? Term(ISymbol function, Value[] values, IOperation at) =>
        values.Any(v => v is AmountValue || v.Contains(part => part is ReferenceValue or TermValue { Kind: TermKind.Closure }))
            ? null
            : new TermValue(TermKind.Operator, function, values.ToImmutableArray()) is { IsTooDeep: false } term ? Simplify(term) : Unknown(at);

    private Value? KnownArray(IInvocationOperation call, IMethodSymbol method, Value[] values)
    {
        switch (method.Name)
        {
            case "ForEach" when values.Length == 2:
                return ForEach(values[0], values[1], call) ? Value.Null : null;
            case "Find" or "FindLast" when values.Length == 2 && S.Object<ContainerObject>(values[0]) is not null && IsClosure(values[1]):
                return OneOf(call, method, values[0], values, mayBeMissing: true);
            case "Exists" or "TrueForAll" or "FindIndex" or "FindLastIndex" when Assumptions.IsPlain(values[0]):
                return null;
            case "Exists" or "TrueForAll" when values.Length == 2:
                return AnswerOfAll(call, values[0], values[1]) ?? OneByOne(call, values[0], values[1]);
            case "ConvertAll" when values.Length == 2 && values[1] is TermValue { Kind: TermKind.Closure }:
                return Materialize(call, new TermValue(TermKind.Projection, null, values[0], values[1]));
            case "Clear" when values is [var array, UnknownValue, _] && S.Object<ContainerObject>(array) is { Filled: not null } && SliceOf(array, values, 1, call) is ReferenceValue tail:
                RemoveSlice(array, tail, call);
                return Value.Null;
            case "Clear":
            case "Fill" when values is [_, ConstantValue { IsNull: true }, ..]:
                ForgetAnswersOf(values[0]);
                if (S.Object<ContainerObject>(values[0]) is { } cleared)
                    ClearItems(new ReferenceValue(cleared.Id), call);
                return Value.Null;
            case "Fill" when values.Length == 2 && FillWith(values[0], values[1], call):
                return Value.Null;
            case "Reverse" or "Sort":
                LetCall(values.Where(IsClosure), call);
                foreach (var value in values)
                    Reorder(value, isReversed: method.Name == "Reverse" && values.Length == 1);
                return Value.Null;
            case "AsReadOnly":
                return values[0];
            case "CreateInstance" when values.Length == 2:
                return MakeSized(call.Syntax, values[1]);
            case "Resize" when values.Length == 2 && S.Object<ContainerObject>(values[0]) is { } resized:
                Resize(resized, values[1], call);
                return Value.Null;
            case "FindIndex" or "FindLastIndex" when IsClosure(values[values.Length - 1]):
                return IndexFound(call, values[0], values[values.Length - 1]);
            case "IndexOf" or "LastIndexOf" when values[1].Equals(Value.Null) && IndexFound(call, values[0], Value.Null) is { } free:
                return free;
            case "IndexOf" or "LastIndexOf" when S.Object<ContainerObject>(values[0]) is not null:
                return Unknown(call);
            case "FindAll" when values.Length == 2 && IsAlways(true, values[1], call):
                return Materialize(call, values[0]);
            case "FindAll" when values.Length == 2 && PassingOf(call, values[0], values[1]) is { } passing:
                return passing;
            case "FindAll" when values.Length == 2 && S.Object<ContainerObject>(values[0]) is not null && Found(values[0], values[1], call) is { } found:
                return found;
            case "FindAll":
                return new TermValue(TermKind.Slice, SliceKind.Part, values[0]);
            case "Copy" when CopiesDown(values, call):
                return Value.Null;
            case "Copy" when values.Length >= 2 && S.Object<ContainerObject>(values[0]) is { } source:
                var target = values[values.Length == 3 ? 1 : 2];
                var isWhole = values.Length == 3 && values[2].Equals(SizeOf(values[0]));
                if (isWhole && CopiesFew(source, target, Value.Zero, call))
                    return Value.Null;
                foreach (var item in source.AllItems.ToArray())
                    AddItem(target, item, call);
                FillAs(target, source.Filled ?? (isWhole ? values[2] : null));
                return Value.Null;
            case "Copy" when values is [TermValue { Kind: TermKind.Slice } view, var into, _]:
                AddAll(into, view, call);
                FillAs(into, SizeOf(view));
                return Value.Null;
            default:
                return null;
        }
    }
}
