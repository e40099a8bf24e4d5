using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Chooses the place where an event of a copy is shown.</summary>
internal static class EventSites
{
    /// <summary>What a callee does with its caller's copy is shown at the call.</summary>
    public static Site SiteFor(this PathRun path, Obligation copy, Site? innermost = null)
    {
        var site = innermost ?? path.Site;
        for (var frame = path.State.Frame; !copy.IsContent && frame.Depth > copy.Origin.Depth; frame = frame.Caller!)
        {
            var caller = frame.Caller!.Stack.FirstOrDefault(outer => outer.Function.Kind != FunctionKind.Synthetic);
            if (frame.Function.Kind == FunctionKind.Member && caller is not null)
                site = caller.Instruction.Site!;
        }

        return site;
    }

    /// <summary>The same, but what happens to the result of the analyzed member is shown at its <c>return</c>.</summary>
    public static Site EventSite(this PathRun path, Obligation copy)
    {
        var hasReturned = path.State.Frame.Stack.All(frame => frame.Function.Kind == FunctionKind.Synthetic);
        return path.SiteFor(copy, hasReturned ? path.LastJump : null);
    }

    /// <summary>The current site, if it lies in code that a copy's owner has called and that is not a helper of its own.</summary>
    public static Site? InCallee(this PathRun path, Obligation copy) =>
        !copy.IsContent && path.State.Frame.Stack.Any(frame => frame.IsForeign && frame.Depth > copy.Origin.Depth)
            ? path.Site
            : null;

    /// <summary>The call by which the path has left the analyzed type. Null if it is still there.</summary>
    public static Site? ForeignCall(this PathRun path) =>
        path
            .State.Frame.Stack.LastOrDefault(frame => frame.IsForeign)
            ?.Caller!.Stack.Select(frame => frame.Instruction.Site)
            .First(site => site is not null);

    /// <summary>A violation by the current event. Null if the copy has turned out to be null.</summary>
    public static Violation? ViolationAtEvent(this PathRun path, ViolationKind kind, Symbol part)
    {
        var copy = path.State.ObligationAround(part);
        return path.State.Needless(part.Copy!) == Progress.All
            ? null
            : path.Violation(kind, copy, path.EventSite(copy)) with
            {
                InCallee = path.InCallee(copy),
            };
    }
}
