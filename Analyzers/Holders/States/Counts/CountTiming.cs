using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Compares when a count is in force with when a holder has the bytes.</summary>
internal static class CountTiming
{
    /// <summary>Whether the count is still in force when the holder loses the bytes. A field keeps them after the call.</summary>
    public static bool Lasts(Count count, Chain chain)
    {
        if (chain.Arrival.Kind == HolderKind.Buffer)
            return !count.IsEnd && !EndsInEachIteration(count, chain);

        var isOfTask =
            IsInsideTask(count.Syntax, chain)
            || (count.EndsWithTask && count.Ends.Any(end => IsInsideTask(end, chain)));
        if (chain.Arrival.Kind != HolderKind.Await)
            return isOfTask || count.Kind == CountKind.Lasting;
        return count.IsEnd
            ? UnpinsAfter(count, chain)
            : !(chain.Arrival.Step.IsInAwaitedTask && EndsBefore(count, chain)) && !IsOnlyForOneIteration(count, chain);
    }

    /// <summary>That is no proof of a fault, because a variable is often read after a wait only for its length.</summary>
    public static bool MayEndBeforeLastUse(Count count, Chain chain) =>
        chain is { Arrival.Kind: HolderKind.Await, Payload.IsCopy: true } && EndsBefore(count, chain);

    /// <summary><c>await turn; _bytes += copy.Length;</c>, in the member that has the copy or in a task that it starts.</summary>
    public static bool BeginsAfterAwait(Count count, Chain chain) =>
        chain.Arrival.Kind switch
        {
            HolderKind.Await => !count.IsEnd
                && count.Function == chain.Store.Function
                && count.Function.Control.IsBefore(chain.Store.Syntax, count.Syntax)
                && !IsFromEarlierIteration(count, chain),
            HolderKind.Task => count.IsDelayed && IsInsideTask(count.Syntax, chain),
            _ => false,
        };

    /// <summary><c>_jobs.Enqueue(() => Submit(copy))</c>: what the closure counts when it runs does not cover its wait in a field.</summary>
    public static bool RunsAfterWait(Count count, Chain chain)
    {
        if (count.IsEnd || chain.Payload.IsTracked || !count.Function.IsLambda)
            return false;

        return chain.Arrival.Kind == HolderKind.Field
            ? chain.Captures.LastOrDefault()?.Step.Node.Lambda == count.Function
            : IsScheduled(chain) && chain.Store.Syntax.Contains(count.Syntax);
    }

    /// <summary><c>new Timer(Send, copy, delay, period)</c>: the bytes wait before any code of the task runs.</summary>
    public static bool IsScheduled(Chain task) =>
        task.Store.Function.Calls.Exists(call =>
            call.Syntax == task.Store.Syntax && call.Method.HasTag(ModelTag.Schedules)
        );

    /// <summary><c>if (!budget.TryAdd(size)) _overflow.Add(copy);</c>: an annotated <c>Try…</c> method that refuses has counted nothing.</summary>
    public static bool IsRefused(Count count, Chain chain) =>
        !count.IsEnd
        && CountScopes.SuccessOf(count) is { } success
        && chain.Frames.Any(frame =>
            frame.Function == count.Function
            && frame.Function.Skips(frame.Syntax, test => test.Syntax == count.Syntax ? success : null)
        );

    /// <summary><c>if (urgent) _urgent.Add(copy); else _bytes += copy.Length;</c></summary>
    public static bool IsOnOtherBranch(Count count, Chain chain) =>
        chain.Frames.Any(frame =>
            frame.Function == count.Function && frame.Function.Control.AreExclusive(frame.Syntax, count.Syntax)
        );

    /// <summary><c>worker.Join()</c>, <c>using var timer = new Timer(…)</c>: code after the start of background work that may end it.</summary>
    public static SyntaxNode? EndOfTask(Chain chain)
    {
        if (chain.Arrival.Kind != HolderKind.Task)
            return null;

        var waits =
            from frame in chain.Frames
            let calls = frame
                .Function.Calls.Where(call => call.Method.IsLibrary() && call.Method.HasTag(ModelTag.Waits))
                .Select(call => call.Syntax)
            where frame.Function.PathSearchFor(calls).AlwaysFollows(frame.Syntax)
            select calls.Last();
        return waits.Concat(chain.Store.Function.DisposalsOf(chain.Store.Syntax)).FirstOrDefault();
    }

    /// <summary>A task has its own count, or ends the one that it was given.</summary>
    public static bool IsInsideTask(SyntaxNode code, Chain chain) =>
        chain.Captures.Any(link => link.Syntax.Contains(code));

    /// <summary><c>foreach (…) using (Reserve(size)) image.Write(block);</c>, also with a helper for the body of the loop.</summary>
    private static bool EndsInEachIteration(Count count, Chain fill) =>
        count.Ends.Any(end =>
            LocalBuffers.Repeats(count.Function, end, fill.Arrival.Step.Node)
            || !(count.Function == fill.Arrival.Step.Node.Function || count.Function.Control.IsInLoop(count.Syntax))
        );

    /// <summary>The bytes come from an earlier iteration, and so does a count that follows the <c>await</c> in their loop.</summary>
    private static bool IsFromEarlierIteration(Count count, Chain wait) =>
        wait.Arrival.IsInNextIteration
        || (
            wait.Gatherer is { } container
            && (
                wait.Arrival.AwaitsItsBytes
                || count.Function.Control.IsBefore(wait.Store.Syntax, wait.Payload.Acquisition!.Syntax)
            )
            && LocalBuffers.Repeats(count.Function, count.Syntax, container)
        );

    /// <summary><c>frame.Write(page); using (Reserve(page.Length)) await turn;</c>: the earlier pages wait without a count.</summary>
    private static bool IsOnlyForOneIteration(Count count, Chain wait)
    {
        if (wait.Gatherer is not { } container || count.Function != container.Function || count.Ends is [])
            return false;
        var (control, code) = (count.Function.Control, count.Function.Code);
        var endsInEachIteration = Repeats(count.Syntax) && !control.CanFollow(count.Syntax, count.Syntax, count.Ends);
        var measuresContainer = count.Terms.Any(term => term.Step.History.Any(step => step.Node == container));
        return endsInEachIteration
            && !measuresContainer
            && !code.InputsOf(count.Syntax).Select(Definitions.VariableOf).OfType<ILocalSymbol>().Any(IsRunningTotal);

        bool Repeats(SyntaxNode part) => LocalBuffers.Repeats(count.Function, part, container);

        bool IsRunningTotal(ILocalSymbol number) =>
            code.Definitions.Of(number).Where(write => write.Code is { } place && Repeats(place)).ToList()
                is [_, ..] inLoop
            && inLoop.TrueForAll(write =>
                code.Definitions.ReadsOf(number).Exists(old => write.Code!.Contains(old.Syntax))
            );
    }

    /// <summary><c>using (Reserve(size)) { … } await SendAsync(copy);</c></summary>
    private static bool EndsBefore(Count count, Chain wait)
    {
        var (function, all) = count.EndInCaller ?? (count.Function, count.Ends);
        if (all is [] || wait.Payload.IsTracked)
            return false;

        var ends = all.Where(end => !(count.EndsWithTask && IsInsideTask(end, wait)));
        var hasEnded = wait.Frames.Any(frame =>
            frame.Function == function
            && ends.Any(end => frame.Function.Control.IsBefore(end, frame.Syntax))
            && !ends.Any(end => frame.Function.Control.IsBefore(frame.Syntax, end))
        );
        var outlivesCaller = wait.Store.Function.Symbol is { IsAsync: true, ReturnsVoid: true };
        return hasEnded || (function != wait.Store.Function && (outlivesCaller || ReturnsBytes(function, wait)));
    }

    /// <summary><c>var page = cache.Pin(id); await SendAsync(page.Data); page.Unpin();</c>: the cache counts a pinned page.</summary>
    private static bool UnpinsAfter(Count count, Chain wait) =>
        count.Kind == CountKind.Release
        && !wait.Payload.IsCopy
        && (
            IsInsideTask(count.Syntax, wait)
            || !count.Function.PathSearchFor([count.Syntax]).AlwaysPrecedes(wait.Store.Syntax)
        );

    /// <summary>A function that has returned the bytes has ended its own counts. An iterator that yields them has not.</summary>
    public static bool ReturnsBytes(FlowFunction function, Chain chain) =>
        chain.Links.Any(link => link.Step.Node == function.Outputs[0] && link.Syntax is not YieldStatementSyntax);
}
