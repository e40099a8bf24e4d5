using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Compares when a count is in force with when a holder has the bytes.</summary>
internal static class CountTiming
{
    /// <summary><c>using (Reserve(size)) { … } await SendAsync(copy);</c>. The paths decide this for a tracked copy.</summary>
    public static bool MissesAwait(Count count, Chain wait)
    {
        // In a loop, a branch that also makes the copy may have counted it in an earlier iteration.
        if (
            IsOnOtherBranch(count, wait)
            && !StatementOrder.AreExclusive(wait.Fact.Acquisition!.Syntax, wait.Store.Syntax)
        )
            return true;

        // A variable is often read after the wait only for its length.
        var isArgument =
            wait.Arrival.Step.Edge is { } held
            && (
                held.Slot == Slot.Captured
                || held.From.ArgumentOf.Exists(use => use.Port > 0 && wait.Store.Syntax.Contains(use.Call.Syntax))
            );
        if (count.End is not { } end || wait.Fact.IsTracked || !isArgument)
            return false;
        var scope = ScopeOf(end);
        if (count.Function == wait.Store.Function)
            return StatementOrder.IsBefore(scope, wait.Store.Syntax) || wait.Store.Syntax.Contains(scope);

        var outlivesCaller = wait.Store.Function.Symbol is { IsAsync: true, ReturnsVoid: true };
        var isCalledLater = wait.Frames.Any(frame =>
            frame.Function == count.Function && StatementOrder.IsBefore(scope, frame.Syntax)
        );
        return outlivesCaller || isCalledLater || HasReturned(count.Function, wait);
    }

    /// <summary><c>var page = cache.Pin(id); await SendAsync(page.Data); page.Unpin();</c>: the cache counts a pinned page.</summary>
    public static bool UnpinsAfterAwait(Count count, Chain wait) =>
        count.Kind == CountKind.Release
        && !wait.Fact.IsCopy
        && count.Function == wait.Store.Function
        && !StatementOrder.IsBefore(ScopeOf(count.Syntax), wait.Store.Syntax);

    /// <summary><c>await turn; _bytes += copy.Length;</c>, in the member that has the copy or in a task that it starts.</summary>
    public static bool BeginsAfterAwait(Count count, Chain chain) =>
        chain.Arrival.Kind switch
        {
            HolderKind.Await => !count.IsEnd
                && count.Function == chain.Store.Function
                && StatementOrder.IsBefore(chain.Store.Syntax, count.Syntax)
                && !IsOnOtherBranch(count, chain),
            HolderKind.Task => count.IsDelayed && IsInsideTask(count, chain),
            _ => false,
        };

    /// <summary><c>_jobs.Enqueue(() => Submit(copy))</c>: what the closure counts when it runs does not cover its wait in a field.</summary>
    public static bool RunsAfterWait(Count count, Chain chain)
    {
        if (count.IsEnd || chain.Fact.IsTracked || !count.Function.IsLambda)
            return false;
        return chain.Arrival.Kind == HolderKind.Field
            ? Captures(chain).LastOrDefault()?.Step.Node.Lambda == count.Function
            : IsScheduled(chain) && chain.Store.Syntax.Contains(count.Syntax);
    }

    /// <summary><c>new Timer(Send, copy, delay, period)</c>: the bytes wait before any code of the task runs.</summary>
    public static bool IsScheduled(Chain task) =>
        task.Store.Function.Calls.Exists(call => call.Syntax == task.Store.Syntax && call.Method.HasTag("schedules"));

    /// <summary><c>if (!budget.TryAdd(size)) _overflow.Add(copy);</c>: an annotated <c>Try…</c> method that refuses has counted nothing.</summary>
    public static bool IsRefused(Count count, Chain chain)
    {
        var success = (
            from call in count.Function.Calls
            where call.Syntax == count.Syntax && SymbolFacts.Same(call.Method, count.Counter)
            where call.Method.Name.StartsWith("Try", StringComparison.Ordinal)
            select (bool?)call.Caller.Project.ContractOf(call.Method).Parameters.All(one => one.Reports?.When != false)
        ).FirstOrDefault();
        var afterSuccess = new Branches(test => test == count.Syntax ? success : null);
        return success is not null
            && !count.IsEnd
            && chain.Frames.Any(frame => frame.Function == count.Function && afterSuccess.Skip(frame.Syntax));
    }

    /// <summary><c>if (urgent) _urgent.Add(copy); else _bytes += copy.Length;</c></summary>
    public static bool IsOnOtherBranch(Count count, Chain chain) =>
        chain.Frames.Any(frame =>
            frame.Function == count.Function && StatementOrder.AreExclusive(frame.Syntax, count.Syntax)
        );

    /// <summary><c>worker.Join()</c>, <c>using var timer = new Timer(…)</c>: code after the start of background work that may end it.</summary>
    public static SyntaxNode? EndOfTask(Chain chain)
    {
        if (chain.Arrival.Kind != HolderKind.Task)
            return null;
        var waits =
            from frame in chain.Frames
            from call in frame.Function.Calls
            where
                call.Method.IsLibrary()
                && call.Method.HasTag("waits")
                && StatementOrder.AlwaysFollows(frame.Syntax, call.Syntax)
            select call.Syntax;
        return waits.Concat(chain.Store.Function.DisposalsOf(chain.Store.Syntax)).FirstOrDefault();
    }

    /// <summary>A task has its own count, or ends the one that it was given.</summary>
    public static bool IsInsideTask(Count count, Chain chain) =>
        Captures(chain).Any(link => link.Syntax.Contains(count.Syntax));

    /// <summary>Whether one call leaves both stores in place. Two values in one place may be alternatives: <c>Keep(packs ? Pack(copy) : copy)</c>.</summary>
    public static bool Coexist(Chain one, Chain other)
    {
        var (first, second) = (one.Store, other.Store);
        return first.Function == second.Function
            && (first.Syntax != second.Syntax || one.Fact.Path != other.Fact.Path)
            && !StatementOrder.AreExclusive(first.Syntax, second.Syntax);
    }

    /// <summary>The function has returned the bytes, and so has ended its own counts. An iterator that yields them has not.</summary>
    private static bool HasReturned(FlowFunction function, Chain chain) =>
        chain.Links.Any(link => link.Step.Node == function.Outputs[0] && link.Syntax is not YieldStatementSyntax);

    /// <summary>A <c>using</c> declaration takes effect at the end of its block.</summary>
    private static SyntaxNode ScopeOf(SyntaxNode end) => end is LocalDeclarationStatementSyntax ? end.Parent! : end;

    /// <summary>The code that captures the bytes, and the calls that get the new closure or task.</summary>
    private static IEnumerable<Link> Captures(Chain chain) =>
        chain.Links.Where(link => link.Step.Edge?.Kind == EdgeKind.Capture);
}
