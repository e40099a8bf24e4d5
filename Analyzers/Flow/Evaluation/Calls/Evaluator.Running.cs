using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Tasks that go on while the code that started them does. What a private asynchronous method does is followed where it is called; what it reads of a copy after its first await,
/// it may read at any time until the task is waited for. The task's value keeps these copies (<see cref="TermKind.Reads"/>): one that is released by then was read too late.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Among the parts of a task: its code is unknown, and may fail.</summary>
    private static readonly ConstantValue s_notFollowed = new("not followed");

    /// <summary>The delegate that is invoked next runs beside the code here from its start: <c>Task.Run</c>.</summary>
    private bool _startsApart;

    /// <summary>What a body that runs beside its caller has read of copies since; nothing as long as the caller waits for it.</summary>
    private static Variable ReadMeanwhile(Frame frame) => new(frame, "read meanwhile");

    /// <summary>Where a delegate that was started is not asynchronous itself, what it has read waits for its task to be made.</summary>
    private static Variable ReadBy(IOperation call) => new(call.Syntax, "read by");

    private static TermValue Reads(SyntaxNode start, IEnumerable<Value> copies) => new(TermKind.Reads, start, copies.ToImmutableArray());

    /// <summary>An asynchronous method comes to an await: from here on its caller may go on as well.</summary>
    private void Suspend()
    {
        if (Frame is { Caller: not null, Method.IsAsync: true, Body.IsIterator: false, IsStepped: false })
            GoApart(S, Frame);
    }

    private static void GoApart(State state, Frame frame)
    {
        if (state.Get(ReadMeanwhile(frame)) is not TermValue && state.Copies.Any(copy => copy is { IsBorrowed: false, Site.HasReleaseHalf: true } && !IsReleased(copy)))
            state.Set(ReadMeanwhile(frame), Reads(frame.Call!.Syntax, Enumerable.Empty<Value>()));
    }

    /// <summary>The copy is read, and not released yet: code that runs beside its caller may come to that after the caller has released it.</summary>
    private void NoteMeanwhile(CopyObject copy)
    {
        if (!IsFollowedMeanwhile(copy))
            return;
        for (var frame = Frame; frame.Caller is not null; frame = frame.Caller)
        {
            if (S.Get(ReadMeanwhile(frame)) is not TermValue reads)
                continue;
            var read = new ReferenceValue(copy.Id);
            if (!reads.Arguments.Contains(read) && !IsWithin(copy.Site.Frame, frame))
                S.Set(ReadMeanwhile(frame), Reads((SyntaxNode)reads.Data!, reads.Arguments.Add(read)));
            return;
        }
    }

    /// <summary>Elements of a collection are many in the end: a task that keeps one by itself would tell them apart.</summary>
    private bool IsFollowedMeanwhile(CopyObject? copy) => copy is { IsBorrowed: false, IsMany: false, Site.HasReleaseHalf: true } && !IsReleased(copy) && !IsHeld(S, copy.Id);

    /// <summary>The body is left: its task reads what it has read since its first await, but for what it has released itself.</summary>
    private static Value? ReadsOf(Frame frame, State state)
    {
        if (state.Get(ReadMeanwhile(frame)) is not TermValue reads)
            return null;
        var open = reads.Arguments.Where(copy => state.Object<CopyObject>(copy) is { } read && !IsReleased(read)).ToArray();
        return open.Length == 0 ? null : Reads((SyntaxNode)reads.Data!, open);
    }

    /// <summary>What the body itself has made, and released while a task still reads it, is said there.</summary>
    private static Value WithoutOwn(Value task, Frame frame, State state)
    {
        return task is TermValue { Kind: TermKind.Task } known && known.Arguments.RemoveAll(IsOfOwn) is var others && others.Length < known.Arguments.Length ? new TermValue(TermKind.Task, known.Data, others) : task;

        bool IsOfOwn(Value part) =>
            part is TermValue { Kind: TermKind.Reads } reads && reads.Arguments.Any(copy => state.Object<CopyObject>(copy) is { } read && IsReleased(read) && IsWithin(read.Site.Frame, frame));
    }

    private static Value WithReads(Value task, IEnumerable<Value> reads) =>
        task is TermValue { Kind: TermKind.Task } known && reads.Except(known.Arguments).ToArray() is { Length: > 0 } added ? new TermValue(TermKind.Task, known.Data, known.Arguments.AddRange(added)) : task;

    /// <summary>What a task reads that runs the delegate beside the code here.</summary>
    private Value? InvokeApart(Value closure, Value[] arguments, IOperation call)
    {
        var shared = SharedWith(closure, call);
        _startsApart = true;
        var result = RunBeside(() => InvokeClosure(closure, arguments, call));
        _startsApart = false;
        NoteShared(shared, call);
        return result;
    }

    private Value AsStarted(Value task, IOperation call, IEnumerable<Value>? earlier = null)
    {
        var reads = (earlier ?? Enumerable.Empty<Value>()).ToList();
        if (S.Get(ReadBy(call)) is { } read)
            reads.Add(read);
        S.Remove(ReadBy(call));
        return WithReads(task, reads);
    }

    /// <summary>What the tasks in the value read.</summary>
    private List<TermValue> ReadsIn(Value? value)
    {
        var found = new List<TermValue>();
        if (value is TermValue { Kind: TermKind.Task or TermKind.Tuple or TermKind.Several } term)
            found.AddRange(term.Arguments.SelectMany(part => part is TermValue { Kind: TermKind.Reads } reads ? new List<TermValue> { reads } : ReadsIn(part)));
        else if (S.Object<ContainerObject>(value) is { Acquires: null } container)
            found.AddRange(container.AllItems.Where(item => item is TermValue { Kind: TermKind.Task }).SelectMany(ReadsIn));
        return found;
    }

    /// <summary>The task of <c>StartNew(async () => …)</c> or <c>ContinueWith(async _ => …)</c> is complete at the lambda's first await: the task that is its result goes on.</summary>
    private static Value WithoutInner(Value task, IOperation? waited) =>
        waited is IInvocationOperation { TargetMethod.Name: "StartNew" or "ContinueWith" } && task is TermValue { Kind: TermKind.Task, Arguments: [TermValue { Kind: TermKind.Task }, ..] } outer
            ? new TermValue(TermKind.Task, outer.Data, outer.Arguments.SetItem(0, Value.Null))
            : task;

    /// <summary>The code goes on once the tasks in the value are complete.</summary>
    private void WaitFor(Value? value, IOperation at)
    {
        EndRunning();
        var reads = ReadsIn(value);
        if (S.IsDead || reads.Count == 0)
            return;
        foreach (var read in reads)
            NoteReadTooLate(read, IsGathered(at) && Frame.IsAround((SyntaxNode)read.Data!) ? (SyntaxNode)read.Data! : at.Syntax);
        foreach (var copy in reads.SelectMany(read => read.Arguments).Select(S.Object<CopyObject>).OfType<CopyObject>().Where(copy => !IsReleased(copy)).ToArray())
            NoteMeanwhile(copy);
        ForgetReads(reads);
    }

    /// <summary>A collection tells nothing of the single tasks in it: where each was started does.</summary>
    private static bool IsGathered(IOperation waited) => waited.DescendantsAndSelf().Any(part => part switch
    {
        ILocalReferenceOperation local => TypeShapes.SequenceElement(local.Type!) is not null,
        IParameterReferenceOperation parameter => TypeShapes.SequenceElement(parameter.Type!) is not null,
        _ => false,
    });

    /// <summary>Nothing more is said of what the tasks read: they are complete, or others wait for them.</summary>
    private void ForgetReads(IReadOnlyCollection<TermValue> reads)
    {
        if (reads.Count > 0)
            S.Rewrite(value => WithoutReads(value, reads));
    }

    /// <summary>Unknown code is passed tasks: it may wait for them, as <c>Task.WaitAll</c> surely does.</summary>
    private void PassOnRunning(IMethodSymbol method, Value? receiver, Passed[] arguments, IOperation at)
    {
        if (!S.Copies.Any(copy => copy.Site.HasReleaseHalf))
            return;
        if (!OnlyTells(method))
            ForgetLeftRunning();
        if (WaitsForSignal(method))
            ForgetReads(S.Variables.SelectMany(variable => ReadsIn(variable.Value)).Where(read => !IsAnyReleased(read)).ToArray());
        foreach (var value in arguments.Select(argument => argument.Value).Prepend(receiver))
        {
            if (IsSystem(method.ContainingType) && (method.Name.StartsWith("Wait", StringComparison.Ordinal) || method is { Name: "Join", ContainingType.Name: "Thread" }))
                WaitFor(value, at);
            else
                ForgetReads(ReadsIn(value));
        }
    }

    /// <summary><c>done.Wait();</c> What runs beside the code here may be what sets the event, once it has read what it reads.</summary>
    private static bool WaitsForSignal(IMethodSymbol method) =>
        method.ContainingType?.Name is not ("Task" or "Thread") && (method.Name.StartsWith("Wait", StringComparison.Ordinal) || method.Name is "Signal" or "SignalAndWait" or "SpinUntil");

    /// <summary>Nobody can wait for work that <c>ThreadPool.QueueUserWorkItem(…)</c> queues, but for a signal from it.</summary>
    private ConstantValue? QueueWork(IInvocationOperation call, Value[] values)
    {
        if (InvokeApart(values[0], WithState(values), call) is null)
            return null;
        LeaveRunning(AsStarted(new TermValue(TermKind.Task, null, Value.Null), call), call);
        return Value.True;
    }

    /// <summary><c>_ = Task.Run(…);</c> Nobody waits for it, unless the code comes to something that may be a signal from it.</summary>
    private Value LeaveRunning(Value result, IOperation statement)
    {
        if (!S.IsDead && statement is IInvocationOperation or IAwaitOperation or ISimpleAssignmentOperation { Target: IDiscardOperation } && ReadsIn(result).Count > 0)
            S.Set(LeftRunning(Frame.Root, statement.Syntax), result);
        return result;
    }

    private static Variable LeftRunning(Frame frame, SyntaxNode statement) => new(frame, statement);

    /// <summary>From here on what was left running may be through: only what is released by now was read too late. What still has a name somebody may wait for.</summary>
    private void ForgetLeftRunning()
    {
        var running = S.Variables.Where(variable => variable.Key.Owner is Frame && variable.Key.Member is SyntaxNode).ToArray();
        foreach (var left in running)
            S.Remove(left.Key);
        foreach (var read in running.SelectMany(left => ReadsIn(left.Value)).Where(IsAnyReleased).ToArray())
        {
            if (!S.Variables.Any(variable => ReadsIn(variable.Value).Contains(read)))
                NoteReadTooLate(read, (SyntaxNode)read.Data!);
        }
    }

    /// <summary>Unknown code that makes a task of a copy, <c>lease.ReadAsync()</c>, <c>stream.WriteAsync(lease.Memory)</c>, reads it until that is complete.</summary>
    private Value? RunningOn(IOperation at, Value? receiver, Passed[] arguments)
    {
        // `lease.WaitForExitAsync()` may end because of the release.
        if (at.Type is not { } task || !IsTask(task) || Context.Shapes.Of(task).HasCopies ||
            at is IInvocationOperation { TargetMethod.Name: var name } && name.StartsWith("Wait", StringComparison.Ordinal))
        {
            return null;
        }

        var read = arguments.Select(argument => argument.Value).Prepend(receiver).Select(ViewedIn).Where(IsFollowedMeanwhile).Select(copy => (Value)new ReferenceValue(copy!.Id)).Distinct().ToArray();
        return read.Length == 0 ? null : new TermValue(TermKind.Task, null, TypeShapes.TaskResult(task) is { } result ? Borrow(result, null, at.Syntax, at) : Value.Null, Reads(at.Syntax, read), s_notFollowed);
    }

    private void NoteReadTooLate(TermValue reads, SyntaxNode at)
    {
        if (_hasEnded.Contains(reads))
            return;
        foreach (var copy in reads.Arguments.Select(S.Object<CopyObject>).OfType<CopyObject>().Where(copy => IsReleased(copy) && !copy.IsImprecise))
            Verdict.Note(Verdict.Of(copy.Site).UsedAfterRelease, Where(at.GetLocation(), copy.Site), S.Path, MemoryPortion.All, string.Empty);
    }
}
