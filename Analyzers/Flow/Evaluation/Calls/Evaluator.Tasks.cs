using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using System.Threading.Tasks;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Awaited tasks, and what is held meanwhile.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateAwait(IAwaitOperation await)
    {
        // What an asynchronous sequence brings is not held while it comes.
        var isStep = AwaitedBy(await) is IInvocationOperation { TargetMethod.Name: "MoveNextAsync" };
        if (isStep)
            NoteSuspension(await, null);
        var isMadeThere = MadeBy(await);
        var task = AsAwaited(EvaluateAwaited(await.Operation, isMadeThere), await);
        AwaitFault(task, await);
        if (S.IsDead)
            return Value.Null;
        if (!isStep && !HasArrived(task))
            NoteSuspension(await, task, isMadeThere);
        Suspend();
        var completed = WithoutInner(task, AwaitedBy(await));
        WaitFor(completed, await.Operation);
        if (ReadsIn(completed) is { Count: > 0 } read)
            task = task.Rewrite(value => WithoutReads(value, read));
        NoteEnded(task, AwaitedBy(await));
        LetOthersIn(await.Syntax);
        LetStarterGoOn();
        LetOthersSet(await);

        // Private code that has been followed to its end does not fail.
        if (!IsStartedBy(AwaitedBy(await)!) && !SuppressesThrowing(await.Operation) && (task is not TermValue { Kind: TermKind.Task } started || CopiesIn(started[0]).Count > 0 || started.Arguments.Contains(s_notFollowed)) && !IsSureResult(task))
        {
            MayFail(task, await);
        }

        NoteWaitedFor(task, await.Operation);

        if (task is TermValue { Kind: TermKind.Task } known)
            return ResultAs(known, await.Type);
        // A task of somebody's own making, `PooledTask<Batch>`, stands for what it brings.
        if (S.Object<CopyObject>(task) is { IsBorrowed: false } && await.Operation.Type is INamedTypeSymbol { TypeArguments: [var brought] } && SymbolEqualityComparer.Default.Equals(brought, await.Type) && MarkedStepOf(await) is null)
            return task;
        if (await.Type is { } awaited && MarkedStepOf(await) is { } marked)
            return Acquire(awaited, Contracts.For(marked).Tracks!.Value, await, marked);
        return await.Type is { SpecialType: not SpecialType.System_Void } type ? Borrow(type, null, await.Syntax, await) : Value.Null;
    }

    /// <summary>A call there starts the task, which throws as the call does. One that is only read, or passed on by private code, throws where it is awaited.</summary>
    private bool IsStartedBy(IOperation awaited) => awaited switch
    {
        IInvocationOperation { TargetMethod: var called } => !IsInlined(called) || called.IsAsync || HasCall(SyntaxOf(called, Context.CancellationToken)),
        IFlowCaptureReferenceOperation or IConversionOperation => HasCall(awaited.Syntax),
        _ => false,
    };

    /// <summary><c>writer.WriteAsync(batch).AsTask().Wait()</c> fails as the call does that starts the task, just as an await of it would.</summary>
    private bool BlocksOnStarted(IInvocationOperation step) =>
        step is { TargetMethod: { Name: "AsTask" or "ConfigureAwait" or "GetAwaiter" or "GetResult" } or { Name: "Wait", Parameters.IsEmpty: true }, Instance: IInvocationOperation before } && IsSystem(step.TargetMethod.ContainingType) &&
        (BlocksOnStarted(before) || (IsTask(before.Type) && !IsInlined(before.TargetMethod) && before.Arguments.Any(argument => Contracts.For(before.TargetMethod).Parameter(argument.Parameter?.Ordinal ?? 0).Owns is not null || before.TargetMethod.Name == "WriteAsync")));

    private static bool HasCall(SyntaxNode? code) => code?.DescendantNodesAndSelf().Any(node => node is InvocationExpressionSyntax) == true;

    /// <summary>The task of a completion source that was given its result here, and is failed by nobody.</summary>
    private bool IsSureResult(Value task) => task is TermValue { Kind: TermKind.Task } known && S.Object<ContainerObject>(known[0]) is { IsExact: true, Owner: null, Items.Length: 1 } && CopiesIn(task).TrueForAll(copy => !copy.IsInTask && !copy.IsBorrowed);

    /// <summary>Who waits for a task that fails has no copy from it.</summary>
    private void MayFail(Value task, IOperation at)
    {
        if (Succeeds(task) || FaultIn(task) is not null)
            return;
        var outer = S;
        S = S.Clone();
        if (task is TermValue { Kind: TermKind.Task } failed)
            NeverComes(failed);
        MayThrow(at);
        S = outer;
    }

    /// <summary>The marked <c>GetResult</c> or <c>GetAwaiter</c> that brings the result of something awaitable that is no task.</summary>
    private IMethodSymbol? MarkedStepOf(IAwaitOperation await) =>
        StepsOf(await) is var steps ? new[] { steps.GetResultMethod, steps.GetAwaiterMethod }.FirstOrDefault(step => Contracts.For(step).Tracks is not null) : null;

    /// <summary>The methods that the compiler calls for an await, extensions too; none for a task.</summary>
    private AwaitExpressionInfo StepsOf(IAwaitOperation await) =>
        await.Syntax is AwaitExpressionSyntax written && !IsTask(await.Operation.Type) ? Context.Graphs.ModelOf(written.SyntaxTree).GetAwaitExpressionInfo(written) : default;

    /// <summary>The task was awaited before, as one of several: it is complete.</summary>
    private bool HasArrived(Value task) =>
        task is TermValue { Kind: TermKind.Task } && CopiesIn(task) is { Count: > 0 } results && results.All(r => r is { IsInTask: false, IsBorrowed: false, Whole: 0 });

    /// <summary>An asynchronous method's result waits in its task.</summary>
    private void Depart(Value value)
    {
        foreach (var copy in CopiesIn(value).Where(c => c.IsPending && !c.IsBorrowed))
            S.Put(copy with { IsInTask = true });
    }

    /// <summary>Who asks for the result waits for it.</summary>
    private Value ResultOf(TermValue task, IOperation at)
    {
        WaitFor(task, at);
        ThrowFault(task, isWrapped: at is IPropertyReferenceOperation);
        return ResultAs(task, at.Type);
    }

    /// <summary>A delegate in a task is its result where that is what the code asks for; else it is what brings the result.</summary>
    private Value ResultAs(TermValue task, ITypeSymbol? type) => type is { TypeKind: TypeKind.Delegate } ? task[0] : PutInto(Arrive(task[0]), type);

    /// <summary>The task of a completion source has that for its result; what is no collection itself is what was put in.</summary>
    private Value PutInto(Value result, ITypeSymbol? type) => S.Object<ContainerObject>(result)?.AllItems.ToArray() switch
    {
        [AmountValue bytes] when IsNumeric(type) => bytes,
        [var only] when Context.Shapes.Of(type).Kind == ShapeKind.Tuple || (Context.Shapes.Of(type).Kind == ShapeKind.Copy && IsOneCopy(only)) => only,
        _ => result,
    };

    /// <summary>A task's result is here. What another task in it brings, as the first of several to end, is not here before that is awaited too.</summary>
    private Value Arrive(Value value)
    {
        if (value is TermValue { Kind: TermKind.Task })
            return value;
        foreach (var copy in CopiesIn(value))
        {
            if (copy.IsInTask)
                S.Put(copy with { IsInTask = false });
        }

        return value is TermValue { Kind: TermKind.Closure } closure ? InvokeClosure(closure, Array.Empty<Value>(), null) ?? value : value;
    }

    /// <summary>
    /// Runs a continuation, if it runs: options such as <c>OnlyOnFaulted</c> ask how the task ended. A task that fails is a path only for those that wait
    /// for it, as an exception is for a handler.
    /// </summary>
    private Value? Continue(IInvocationOperation call, Value task, Value[] arguments)
    {
        task = Start(task, Array.Empty<Value>(), call) ?? task;
        var options = (TaskContinuationOptions)(call.Arguments.FirstOrDefault(a => a.Parameter?.Type.Name == nameof(TaskContinuationOptions))?.Value.ConstantValue.Value as int? ?? 0);
        var outcome = AskEnd(task) is { } ended ? new ConstantValue((long)ended) : (Value)OutcomeOf(task);
        var hasSucceeded = Is(TaskStatus.RanToCompletion);
        var given = task;

        // A task of which nothing is known may end in any way, and so may the one that waits for several such.
        var isOfOthers = Assumptions.IsPlain(task) || (task is TermValue { Kind: TermKind.Task } all && S.Object<ContainerObject>(all[0])?.AllItems.Any(one => one is not ConstantValue && Assumptions.IsPlain(one)) == true);
        if (options.HasFlag(TaskContinuationOptions.NotOnRanToCompletion))
        {
            TaskStatus? asked = options.HasFlag(TaskContinuationOptions.OnlyOnFaulted) ? TaskStatus.Faulted : options.HasFlag(TaskContinuationOptions.OnlyOnCanceled) ? TaskStatus.Canceled : null;
            if (!Choose(asked is { } status ? Is(status) : Not(hasSucceeded)))
                return new TermValue(TermKind.Task, null, Unknown(call));
            if (task is TermValue { Kind: TermKind.Task } failed && outcome is not ConstantValue)
                given = Failed(failed, asked);
        }
        else if (options.HasFlag(TaskContinuationOptions.NotOnFaulted))
        {
            if (isOfOthers && (Choose(Is(TaskStatus.Faulted)) || (options.HasFlag(TaskContinuationOptions.NotOnCanceled) && Choose(Is(TaskStatus.Canceled)))))
                return new TermValue(TermKind.Task, null, Unknown(call));
            if (Assumptions.Assume(S.Clone(), hasSucceeded, outcome: true).FirstOrDefault() is not { } succeeded)
                return new TermValue(TermKind.Task, null, Unknown(call));
            S = succeeded;
        }
        else if (options.HasFlag(TaskContinuationOptions.NotOnCanceled) && isOfOthers && Choose(Is(TaskStatus.Canceled)))
        {
            return new TermValue(TermKind.Task, null, Unknown(call));
        }
        else
        {
            given = outcome is ConstantValue ? task : Completed(task);
        }

        if (outcome is ConstantValue)
            NoteEnded(task);
        return RunAfter(task, () => AsComplete(task, call.Instance?.Type, () => InvokeApart(arguments[0], WithState(arguments, given), call)), out var earlier) is { } result
            ? AsStarted(new TermValue(TermKind.Task, null, result), call, earlier)
            : null;

        Value Is(TaskStatus status) => Equality(outcome, new ConstantValue((long)status));
    }

    /// <summary>What a continuation is given: a task that ran to its end, or one that failed and has no result.</summary>
    private Value Completed(Value task)
    {
        if (task is not TermValue { Kind: TermKind.Task, Data: null } pending || CopiesIn(task).Count == 0)
            return task;
        if (_choices.Either())
            return new TermValue(TermKind.Task, TaskStatus.RanToCompletion, pending[0]);
        return Failed(pending, status: null);
    }

    /// <summary>The task without its result, which never comes.</summary>
    /// <param name="status">How it ended; null where either way is meant.</param>
    private TermValue Failed(TermValue task, TaskStatus? status)
    {
        NeverComes(task);
        return new TermValue(TermKind.Task, status ?? (_choices.Either() ? TaskStatus.Faulted : TaskStatus.Canceled), Value.Null);
    }

    private Value? ReadCompleted(TaskStatus status, Value result, string property)
    {
        switch (property)
        {
            case "IsCompleted":
                return Value.Boolean(status != TaskStatus.Created);
            case "IsCompletedSuccessfully":
                return Value.Boolean(status == TaskStatus.RanToCompletion);
            case "IsFaulted":
                return Value.Boolean(status == TaskStatus.Faulted);
            case "IsCanceled":
                return Value.Boolean(status == TaskStatus.Canceled);
            case "Status":
                return new ConstantValue((long)status);
            case "Exception" when status != TaskStatus.Faulted:
                return Value.Null;
            case "Result":
                S.IsDead |= status != TaskStatus.RanToCompletion;
                return Arrive(result);
            default:
                return null;
        }
    }

    /// <summary>Whatever waits to be reported here waits as long as the suspension takes; of a loop, the element of the round and not those to come.</summary>
    private void NoteSuspension(IOperation at, Value? except, Func<CopyObject, bool>? isMadeThere = null)
    {
        // What waits on the way of an exception alone, while an `await foreach` is wound up, is a matter of the rules for exceptions.
        if ((S.Unwinding ?? FaultOn(S)) is { IsExplicit: false })
            return;
        var own = new HashSet<int>(CopiesIn(except)
            .Concat(except is null ? new() : CopiesOfDelegates(except))
            .Concat(OfferedTo(except))
            .Concat(S.Variables.Where(v => IsPipe(v.Key)).SelectMany(v => CopiesIn(v.Value)))
            .Concat(S.Objects.Values.OfType<IterationObject>().SelectMany(i => i.ToCome).SelectMany(CopiesIn))
            .Select(c => c.Id)
            .Concat(except is null ? Enumerable.Empty<int>() : AwaitedBy(at) is IInvocationOperation { TargetMethod: var called } && IsPrivate(called) ? CountedWithin(except) : CountedIn(except)));
        var waiting = WaitingWith(Frame, S);

        // Of many that a task is started for, each reports its own.
        foreach (var copy in S.Copies.Where(copy => waiting is null || (waiting.Contains(copy.Id) && !copy.IsPartlyReported && !(copy.IsMany && (copy.Dangling & copy.NonDangling & ~PortionStates.Pending) != 0))))
        {
            if (copy.IsPending && !copy.IsInTask && !copy.IsBorrowed && copy.Whole == 0 && !copy.IsImprecise && !own.Contains(copy.Id) && isMadeThere?.Invoke(copy) != true && !IsMadeBeside(copy) && !IsMadeMeanwhile(copy, at) && !IsStillToBeYielded(copy))
                Verdict.Note(Verdict.Of(copy.Site).HeldAcross, at.Syntax.GetLocation(), S.Path, copy.Missing, string.Empty);
        }
    }

    /// <summary>The objects that a task can name whose caller goes on meanwhile; null where all code up to the root waits.</summary>
    private static HashSet<int>? WaitingWith(Frame innermost, State state)
    {
        var frames = new List<Frame> { innermost };
        while (frames[frames.Count - 1] is var last && !GoesOnAsTask(last))
        {
            if (last.Caller is null)
                return null;
            frames.Add(last.Caller);
        }

        return Reach(state, except: variable => variable.Key.Owner switch
        {
            Frame owner => !frames.Contains(owner),
            ISymbol local => !frames.Exists(frame => frame.Body.Variables.Contains(local, SymbolEqualityComparer.Default)),
            var owner => owner is not Value,
        }).Objects;
    }

    /// <summary>What an iterator yields to itself is followed all at once, and made one by one.</summary>
    private bool IsStillToBeYielded(CopyObject copy) => Frame is { Body.IsIterator: true, Method: { } iterator } && copy.Site.Origin == MemberWords.Of(iterator);

    /// <summary>What is awaited has made the copy itself, and left it in a collection: <c>await ReadAsync(cache, pages);</c></summary>
    private static bool IsMadeMeanwhile(CopyObject copy, IOperation suspension) =>
        !copy.IsMany && AwaitedBy(suspension) is { Syntax: var awaited } && copy.Site.Location.SourceTree == awaited.SyntaxTree && copy.Site.Location.SourceSpan == awaited.Span;

    private static IOperation? AwaitedBy(IOperation suspension)
    {
        var awaited = suspension is IAwaitOperation { Operation: var task } ? task : null;
        while (awaited is IInvocationOperation { TargetMethod.Name: "ConfigureAwait", Instance: { } configured })
            awaited = configured;
        return awaited;
    }

    /// <summary><c>sink.TryOwnAsync(batch)</c>: until the answer is there nobody else can report what it was offered.</summary>
    private TermValue AskedLater(bool answer, Passed[] arguments) =>
        new(TermKind.Task, null, Value.Boolean(answer), new TermValue(TermKind.Offered, null, arguments.SelectMany(argument => CopiesIn(argument.Value)).Select(copy => (Value)new ReferenceValue(copy.Id)).ToImmutableArray()));

    private IEnumerable<CopyObject> OfferedTo(Value? task) => task is TermValue { Kind: TermKind.Task } asked
        ? asked.Arguments.OfType<TermValue>().Where(part => part.Kind == TermKind.Offered).SelectMany(part => part.Arguments).Select(S.Object<CopyObject>).OfType<CopyObject>()
        : Enumerable.Empty<CopyObject>();

    /// <summary>What is in a channel waits for whoever reads it, not for this.</summary>
    private static bool IsPipe(Variable variable) =>
        variable.Owner is ILocalSymbol { Type.Name: "Channel" or "ChannelReader" or "ChannelWriter" or "BlockingCollection" }
            or IParameterSymbol { Type.Name: "Channel" or "ChannelReader" or "ChannelWriter" or "BlockingCollection" };
}
