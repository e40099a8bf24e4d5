using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Work that was started, and that the code then stops waiting for: <c>if (!fast) await work;</c>, <c>work.Wait(100);</c>. It may go on for longer than the copies
/// that it reads.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Owns the handlers of events that look at a copy which is to be released.</summary>
    private const string Handlers = "handlers";

    /// <summary>What the tasks read that were in a variable which nobody reads any more.</summary>
    private IEnumerable<TermValue> NowUnnamed(State state, Value value)
    {
        var reads = new List<TermValue>();
        if (state.InFlight is null && state.Unwinding is null && value is TermValue { Kind: TermKind.Task or TermKind.Tuple or TermKind.Several } or ReferenceValue)
            Within(state, () => reads = ReadsIn(value));
        if (value is ReferenceValue)
            reads.RemoveAll(read => IsAskedAmongOthers((SyntaxNode)read.Data!));
        return reads;
    }

    /// <summary><c>while (work.Any(task => !task.IsCompleted))</c> waits for all of them.</summary>
    private static bool IsAskedAmongOthers(SyntaxNode started) =>
        started.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText is "IsCompleted" or "IsCompletedSuccessfully" or "Status" or "IsAlive") == true;

    /// <summary>What only writes something down is no signal from work that runs.</summary>
    private static bool OnlyTells(IMethodSymbol method) =>
        (method.ContainingType?.Name is "Console" or "Debug" && method.Name.StartsWith("Write", StringComparison.Ordinal)) || method.Name.StartsWith("Log", StringComparison.Ordinal);

    /// <summary>Work that has no name once the state is tidied goes on all the same.</summary>
    private static void LeaveUnnamed(State state, Frame frame, List<TermValue> reads, Action tidy)
    {
        foreach (var read in reads)
            state.Set(Running(read), read);
        tidy();
        if (reads.Count == 0)
            return;
        foreach (var read in reads.Distinct())
        {
            state.Remove(Running(read));
            if (!state.Holds(read.Equals))
                state.Set(Running(read), new TermValue(TermKind.Task, null, Value.Null, read));
        }

        Variable Running(TermValue read) => LeftRunning(frame.Root, (SyntaxNode)read.Data!);
    }

    /// <summary>While the code waits for something, work may end that it does not name any more: <c>await done.Task;</c></summary>
    private void ForgetUnnamed(SyntaxNode at)
    {
        var running = S.Variables.Where(variable => variable.Key is { Owner: ILocalSymbol, Member: null } && ReadsIn(variable.Value).Count > 0).ToArray();
        if (running.Length > 0 && !Loops.IsInLoop(at))
            ForgetReads(running.Where(variable => !IsNamedAfter((ISymbol)variable.Key.Owner, at)).SelectMany(variable => ReadsIn(variable.Value)).Where(read => !IsAnyReleased(read)).ToArray());
    }

    private static bool IsNamedAfter(ISymbol local, SyntaxNode place) =>
        place.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.SpanStart >= place.SpanStart && name.Identifier.ValueText == local.Name) == true;

    /// <summary><c>work.Wait(100)</c> tells whether it has ended; where it has not, the code goes on beside it.</summary>
    /// <returns>The answer; null where the call waits to the end, or for nothing that reads a copy.</returns>
    private ConstantValue? WaitAWhile(IInvocationOperation call, IMethodSymbol method, Value? receiver, Value[] values)
    {
        if (!(method is { Name: "Wait" or "WaitAll", ContainingType.Name: "Task" } or { Name: "Join", ContainingType.Name: "Thread" }) || LimitOf(method, values) is null or ConstantValue { Content: (long)Timeout.Infinite })
            return null;
        var tasks = method.IsStatic ? values[0] : receiver;
        if (ReadsIn(tasks).Count == 0)
            return null;
        var hasEnded = _choices.Either();
        if (hasEnded)
            WaitFor(tasks, call);
        return Value.Boolean(hasEnded);
    }

    private static Value? LimitOf(IMethodSymbol method, Value[] values) =>
        method.Parameters.FirstOrDefault(parameter => parameter.Type is { SpecialType: SpecialType.System_Int32 } or { Name: nameof(TimeSpan) }) is { } limit ? values[limit.Ordinal] : null;

    /// <summary><c>await Task.WhenAny(tasks);</c> as a statement: one of them has ended, and nothing asks which.</summary>
    private bool IsAnyEnough(IOperation call, Value[] tasks)
    {
        if (tasks.Length == 1 && S.Object<ContainerObject>(tasks[0]) is { IsExact: true } known && known.AllItems.Count() == 1)
            return false;
        var waited = call.Syntax.Ancestors().FirstOrDefault(node => node is AwaitExpressionSyntax or StatementSyntax);
        return waited is AwaitExpressionSyntax { Parent: ExpressionStatementSyntax } && !Loops.IsInLoop(waited);
    }

    /// <summary>An event of the object here goes on to call what it was given, until that is taken back.</summary>
    private void KeepHandler(IEventAssignmentOperation subscription, Value handler)
    {
        if (S.IsDead || subscription.EventReference is not IEventReferenceOperation { Instance: null or IInstanceReferenceOperation, Event: var raised } || IsPrivate(raised))
            return;
        var kept = new Variable(Handlers, raised);
        if (subscription.Adds ? !LooksAtLeased(handler) : S.Get(kept) is null)
            return;
        var handlers = CombineDelegates(subscription.Adds ? BinaryOperatorKind.Add : BinaryOperatorKind.Subtract, S.Get(kept) ?? Value.Null, handler, subscription);
        if (IsDelegate(handlers))
            S.Set(kept, handlers);
        else
            S.Remove(kept);
    }

    /// <summary>The member has ended, and what it gave to events looks at copies that it has released.</summary>
    private void NoteHandlers(Frame frame)
    {
        foreach (var kept in S.Variables.Where(variable => Handlers.Equals(variable.Key.Owner)).Select(variable => variable.Value).ToArray())
            NoteRunLater(kept, frame.Graph.OriginalOperation);
    }

    /// <summary><c>using var lease = Rent(); return read(lease);</c> What a private method was passed reads the copy that the method has released: that shows only where it is called.</summary>
    private void NotePassedReads(Value task, Frame frame, State state)
    {
        if (task is not TermValue { Kind: TermKind.Task } || frame.Method is not { } method)
            return;
        Within(state, () =>
        {
            foreach (var read in ReadsIn(task).Where(read => IsCallOfParameter((SyntaxNode)read.Data!, method)))
                NoteReadTooLate(read, state.LeftAt ?? (SyntaxNode)read.Data!);
        });
    }

    private static bool IsCallOfParameter(SyntaxNode started, IMethodSymbol method) =>
        started is InvocationExpressionSyntax { Expression: IdentifierNameSyntax called } && method.Parameters.Any(parameter => parameter.Name == called.Identifier.ValueText);
}
