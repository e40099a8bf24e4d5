using System.Collections.Immutable;
using System.Linq;
using System.Threading.Tasks;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>How tasks ended that nobody has taken the result of: one that failed brings no copy, and never will.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The status of a task, for what conditions say of it.</summary>
    private static TermValue OutcomeOf(Value task) => new(TermKind.Derived, nameof(TaskStatus), task);

    /// <summary><c>await Task.WhenAny(task)</c> waits until one of its tasks has ended, and does not throw where that one failed.</summary>
    private void NoteEnded(Value task, IOperation? waited)
    {
        if (waited is IInvocationOperation { TargetMethod: { Name: "WhenAny", ContainingType.Name: "Task" } } && task is TermValue { Kind: TermKind.Task, Arguments: [var first, ..] })
            NoteEnded(first);
    }

    private Value NoteEnded(Value task)
    {
        S.Learn(OutcomeOf(task), S.FactOf(OutcomeOf(task)) with { Minimum = (long)TaskStatus.RanToCompletion });
        return task;
    }

    /// <summary>The code has waited for the task before it comes here.</summary>
    private bool IsOver(Value task, IOperation at) => HasEnded(task) || Frame.PlacesLeadingTo(at.Syntax).Any(HasAwaitedAll);

    /// <summary><c>Task.WhenAny(task, Task.Delay(limit))</c> brings one of them, which is none of the others.</summary>
    private TermValue? FirstOf(Value[] tasks)
    {
        if (_choices.From(() => tasks) is not { } first)
            return null;
        foreach (var other in tasks.Where(task => !task.Equals(first) && Assumptions.Decide(S, Assumptions.EqualTerm(first, task)) is null))
            S.Learn(Assumptions.EqualTerm(first, other), false);
        return new TermValue(TermKind.Task, null, first);
    }

    /// <summary>The task has failed: there is nothing to report of its result, and nothing to release.</summary>
    private void NeverComes(TermValue task)
    {
        Assumptions.BecomeEmpty(S, task[0]);
        if (S.Object<CopyObject>(task[0]) is { IsMany: false } unmade)
            S.Put(unmade.With(MemoryPortion.All, _ => PortionStates.None) with { Release = unmade.Release & ~(ReleaseStates.Open | ReleaseStates.Owned) });
    }

    private bool HasEnded(Value task) => S.FactOf(OutcomeOf(task)).Minimum >= (long)TaskStatus.RanToCompletion;

    /// <summary>One that has not succeeded brings no copy where it has surely ended.</summary>
    private Value? ReadOutcome(TermValue task, string property, IOperation at)
    {
        if (HasArrived(task))
            return ReadCompleted(TaskStatus.RanToCompletion, task[0], property);
        if (CopiesIn(task) is not { Count: > 0 } results || results.Any(copy => copy.IsMany || copy.IsBorrowed))
            return null;
        var hasEnded = IsOver(task, at);
        if (property == "Status")
            return ReadStatus(task, hasEnded, at);
        if (property == "IsCompletedSuccessfully" && !hasEnded)
            return null;
        var succeeded = _choices.Either();
        if (!succeeded)
            NeverComes(task);
        switch (property)
        {
            case "Exception" when succeeded:
                return Value.Null;
            case "Exception":
                var exception = Unknown(at);
                MarkNotNull(exception);
                return exception;
            default:
                return Value.Boolean(succeeded == (property == "IsCompletedSuccessfully"));
        }
    }

    /// <summary><c>if (task.Status == TaskStatus.Faulted)</c>: the task has succeeded, has failed one way or the other, or still runs.</summary>
    private Value ReadStatus(TermValue task, bool hasEnded, IOperation at)
    {
        if (_choices.Either())
            return new ConstantValue((long)TaskStatus.RanToCompletion);
        var hasFailed = hasEnded || _choices.Either();
        if (hasFailed)
            NeverComes(task);
        var status = Unknown(at);
        S.Learn(status, hasFailed ? Fact.Nothing with { Minimum = (long)TaskStatus.Canceled, Maximum = (long)TaskStatus.Faulted } : Fact.Nothing with { Minimum = 0, Maximum = (long)TaskStatus.WaitingForChildrenToComplete });
        return status;
    }

    /// <summary>The code before has waited for all of its tasks, or goes through them as they end; that some of them failed it may have caught.</summary>
    private static bool HasAwaitedAll(SyntaxNode place) => place.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>()
        .Any(name => name.SpanStart < place.SpanStart && name.Identifier.ValueText is "WhenAll" or "WhenEach" or "WaitAll" or "AsyncWaitHandle") == true;

    /// <summary>
    /// <c>await task.WaitAsync(timeout, cancellation)</c> leaves a task that still runs only where the time is up or the waiting is cancelled. Any other exception is the task's own.
    /// </summary>
    private void MayGiveUp(TermValue task, IInvocationOperation call)
    {
        foreach (var parameter in S.IsDead || !AnyCallMayFail ? ImmutableArray<IParameterSymbol>.Empty : call.TargetMethod.Parameters)
        {
            if (Context.Compilation.GetTypeByMetadataName(parameter.Type.Name == "CancellationToken" ? "System.OperationCanceledException" : "System.TimeoutException") is { } type && (parameter.Type.Name == "CancellationToken" || (parameter.Type.Name == "TimeSpan" && call.TargetMethod.Name == "WaitAsync")))
                _throws.Add((S.Clone(), new Thrown(false, type, call.Syntax, ImmutableArray<ControlFlowRegion>.Empty)));
        }

        MayFail(task, call);
    }
}
