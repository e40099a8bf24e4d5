using System.Linq;
using System.Threading.Tasks;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What an asynchronous method throws does not leave its call: it stands for the result of its task (<see cref="TermKind.Fault"/>), and is thrown where that is waited for.
/// Until then the code goes on, and what it loses, it loses on the way of that exception.
/// </summary>
internal sealed partial class Evaluator
{
    private static readonly Variable s_fault = new("failed task", null);

    /// <summary>The exception with which a task has failed on this path, as long as nobody has waited for it.</summary>
    public static Thrown? FaultOn(State state) => (state.Get(s_fault) as TermValue)?.Data as Thrown;

    /// <summary>The exception that the task, or one of the tasks in a collection, has for a result.</summary>
    private Thrown? FaultIn(Value? value) => value switch
    {
        TermValue { Kind: TermKind.Task, Arguments: [TermValue { Kind: TermKind.Fault, Data: Thrown thrown }, ..] } => thrown,
        _ => S.Object<ContainerObject>(value)?.AllItems.OfType<TermValue>().Select(FaultIn).FirstOrDefault(thrown => thrown is not null),
    };

    /// <param name="thrown">The exception.</param>
    /// <param name="start">What has started the task, which tells it from others.</param>
    private static TermValue Fault(Thrown thrown, IOperation start) => new(TermKind.Fault, thrown, new ConstantValue((long)start.Syntax.SpanStart));

    private static TermValue FailedTask(Thrown thrown, IOperation start) => new(TermKind.Task, null, Fault(thrown, start));

    /// <summary>The callee runs as a task, or on another thread, and its caller does not wait for it at once.</summary>
    private static bool GoesOnAsTask(Frame callee) =>
        callee is { Call: { } call, Body.IsIterator: false } and ({ Method.IsAsync: true } or { StartsApart: true }) && !IsAwaitedAtOnce(call);

    /// <summary>Who looks at the end of the callee's task, beside the code that calls it or further out.</summary>
    private static TaskWatch WatchOf(Frame callee) => !GoesOnAsTask(callee) ? TaskWatch.None : callee.Watch ??= WatchOf(callee.Caller!, callee.Call!);

    private static TaskWatch WatchOf(Frame starter, IOperation start) => starter.PlacesLeadingTo(start.Syntax).Max(TaskWatches.Of);

    /// <summary>What the call gives whose body was left by the exception; null where that leaves the call.</summary>
    private Value? AsFault(Frame callee, State state, Thrown thrown)
    {
        if (!GoesOnAsTask(callee))
            return null;
        if (!thrown.IsExplicit)
        {
            var isHandled = WatchOf(callee) == TaskWatch.Handled;
            thrown = thrown with { IsCaught = isHandled, LeavesUndone = WaitingWith(callee, state)!.Any(id => state.Object(id) is CopyObject { IsPending: true } or CopyObject { NeedsRelease: true }) };
            state.Path = new PathNode(state.Path, PathNodeKind.Exception, thrown.Source);

            // One task that merely may fail shows what several would.
            state.IsDead |= FaultOn(state) is not null;
        }

        state.Set(s_fault, new TermValue(TermKind.Fault, thrown));
        return ResultByFault(callee, thrown);
    }

    /// <summary>An asynchronous method gives its task; of any other function, who has started it makes the task.</summary>
    private static TermValue ResultByFault(Frame callee, Thrown thrown) =>
        callee.Method is { IsAsync: true, ReturnsVoid: false } ? FailedTask(thrown, callee.Call!) : Fault(thrown, callee.Call!);

    /// <summary>Where the ways on which a task fails are paths of their own, it succeeds on the others.</summary>
    private static Value AsSuccess(Value? task, IOperation start) =>
        task is TermValue { Kind: TermKind.Task, Data: null } known ? new TermValue(TermKind.Task, null, known.Arguments.Add(new TermValue(TermKind.Success, start.Syntax.SpanStart))) : task ?? Value.Null;

    /// <summary><c>await Task.WhenAll(query)</c> starts all tasks of the query first.</summary>
    private static bool IsAwaitedAtOnce(IOperation call) => call is not IInvocationOperation { TargetMethod.Name: "WhenAll" or "WhenAny" } && call.Parent switch
    {
        IInvocationOperation { TargetMethod.Name: "ConfigureAwait" } configured => !SuppressesThrowing(configured) && IsAwaitedAtOnce(configured),
        var user => user is IAwaitOperation,
    };

    /// <summary><c>ConfigureAwaitOptions.SuppressThrowing</c>, which the framework that this is built for does not name.</summary>
    private static bool SuppressesThrowing(IOperation awaited) =>
        awaited is IInvocationOperation { TargetMethod.Name: "ConfigureAwait", Arguments: [{ Value.ConstantValue.Value: int options }] } && (options & 2) != 0;

    private static bool IsTask(ITypeSymbol? type) => type is INamedTypeSymbol { Name: "Task" or "ValueTask" } task && IsSystem(task);

    /// <summary>Unknown code that makes a task of one that has failed passes the failure on; so does <c>Task.WhenAll</c> of tasks that nothing is known of.</summary>
    private TermValue? FailedAsPassed(IOperation call, IMethodSymbol method, Passed[] arguments) =>
        IsTask(call.Type) && (method.Name == "WhenAll" ? FaultOn(S) : arguments.Select(argument => FaultIn(argument.Value)).FirstOrDefault(thrown => thrown is not null)) is { } fault ? FailedTask(fault, call) : null;

    /// <summary>An await throws what its task has failed with.</summary>
    private void AwaitFault(Value task, IAwaitOperation await)
    {
        if (SuppressesThrowing(await.Operation))
            NoteEnded(task);
        else
            ThrowFault(task, isWrapped: false);
    }

    /// <summary><c>task.Wait()</c> and <c>Task.WaitAll(tasks)</c> throw, too.</summary>
    private void WaitForFault(IInvocationOperation call, IMethodSymbol method, Value? receiver, Value[] values)
    {
        if (method is not { Name: "Wait" or "WaitAll", ContainingType.Name: "Task" })
            return;
        if (call.Instance is IInvocationOperation any && receiver is not null)
            NoteEnded(receiver, any);
        ThrowFault(receiver ?? values.FirstOrDefault(), isWrapped: true);
    }

    /// <summary>Where the task has failed, the code does not go on.</summary>
    /// <param name="tasks">A task, or a collection of them.</param>
    /// <param name="isWrapped">The exception comes within an <c>AggregateException</c>.</param>
    private void ThrowFault(Value? tasks, bool isWrapped)
    {
        if (tasks is TermValue { Kind: TermKind.Task } && (Succeeds(tasks) || FaultIn(tasks) is not null))
            NoteEnded(tasks);
        if (S.IsDead || FaultIn(tasks) is not { } thrown)
            return;
        S.Remove(s_fault);
        thrown = thrown with { IsCaught = false };
        _throws.Add((S.Clone(), isWrapped ? Wrapped(thrown) : thrown));
        S.IsDead = true;
    }

    private Thrown Wrapped(Thrown thrown) => thrown with { Type = Context.Compilation.GetTypeByMetadataName("System.AggregateException"), OtherThan = [] };

    /// <summary><c>Task.FromException(error)</c>, <c>source.SetCanceled()</c>: who waits for it gets what a <c>throw</c> would give.</summary>
    private TermValue FailedFromStart(IInvocationOperation call) => FailedTask(new Thrown(
        true, call.TargetMethod.Name.EndsWith("Canceled", System.StringComparison.Ordinal) ? Context.Compilation.GetTypeByMetadataName("System.Threading.Tasks.TaskCanceledException") : ThrownType(call.Arguments[0].Value), call.Syntax, []), call);

    /// <summary>How a task ends of which that is known; null of any other. What follows the question is a path like any other, but for what the task has left undone.</summary>
    private TaskStatus? AskEnd(Value? task)
    {
        if (task is not TermValue known)
            return null;
        if (FaultIn(known) is not { } thrown)
            return Succeeds(known) ? TaskStatus.RanToCompletion : null;
        if (!thrown.LeavesUndone)
            S.Remove(s_fault);
        return IsDerived(thrown.Type, Context.Compilation.GetTypeByMetadataName("System.OperationCanceledException")) ? TaskStatus.Canceled : TaskStatus.Faulted;
    }

    /// <summary><c>task.IsFaulted</c> and the like, of a task whose end is known: where nobody has waited for it, it may not be there yet.</summary>
    private Value? ReadEnd(Value task, IPropertyReferenceOperation asked) => (asked.Property.Name == HasSucceededName && Succeeds(task) && ReadsIn(task).Count > 0) || AskEnd(task) is not { } end ? null
        : ReadCompleted(IsCompletedTask(task) || IsOver(task, asked) || _choices.Either() ? end : TaskStatus.WaitingForActivation, Value.Null, asked.Property.Name) ?? AsThere(Unknown(asked));

    private static bool Succeeds(Value task) => IsCompletedTask(task) || (task is TermValue { Kind: TermKind.Task } known && known.Arguments.Any(part => part is TermValue { Kind: TermKind.Success }));

    private static bool IsCompletedTask(Value task) => task is TermValue { Kind: TermKind.Member, Data: IPropertySymbol { Name: "CompletedTask", IsStatic: true } property } && IsTask(property.Type);
}
