using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// A task finds in a variable what is there when it comes to run: <c>Task.Run(() => lease.Dispose()); lease = null;</c>. What it was to do to the copy stays undone
/// where the code that started it writes over the variable before it has waited for anything.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>A variable that work which is still running has to find as it was.</summary>
    private sealed record Awaiting(ILocalSymbol Local);

    /// <summary>What the work does to the copy in such a variable.</summary>
    private sealed record Undone(SyntaxNode Start, AcquisitionSite Site, MemoryPortion Missing, bool NeedsRelease);

    /// <summary>The copies in the variables that the work shares with the code here, and that this may write over.</summary>
    private (ILocalSymbol Local, CopyObject Copy)[] SharedWith(Value work, IOperation start) => work is not TermValue { Kind: TermKind.Closure } closure ? [] :
    [
        .. from local in FreeIn(closure).OfType<ILocalSymbol>()
           let copy = S.Object<CopyObject>(S.Get(Variable.Of(local)))
           where copy is { IsBorrowed: false, IsMany: false } && Frame.Body.WritesOf(local).Any(write => MayFollow(write, start.Syntax, local))
           select (local, copy),
    ];

    /// <summary>The write may come to the very variable that the work has, and not to that of another round.</summary>
    private bool MayFollow(SyntaxNode write, SyntaxNode start, ILocalSymbol local) =>
        !Frame.Body.IsInFunction(write) &&
        (write.SpanStart > start.Span.End || (Loops.Around(start) is { } loop && loop.Contains(write) && !loop.Span.Contains(local.Locations[0].SourceSpan)));

    private void NoteShared((ILocalSymbol Local, CopyObject Copy)[] shared, IOperation start)
    {
        foreach (var (local, before) in shared)
        {
            var after = S.Object(before.Id) as CopyObject;
            var undone = new Undone(start.Syntax, before.Site, before.Missing & ~(after?.Missing ?? MemoryPortion.None), before.NeedsRelease && after?.NeedsRelease != true);
            if (undone is { Missing: MemoryPortion.None, NeedsRelease: false })
                continue;
            _hasStarted = true;
            S.Set(new Variable(StillRunning, new Awaiting(local)), new TermValue(TermKind.Derived, undone));
        }
    }

    private void WriteShared(ILocalSymbol local, IOperation write)
    {
        var awaiting = new Variable(StillRunning, new Awaiting(local));
        if (S.Get(awaiting) is TermValue { Data: Undone undone } && !S.IsDead && MayFollow(write.Syntax, undone.Start, local) && IsJudged(undone.Site))
            Verdict.Lose(undone.Site, new Loss(undone.Missing, IsPart: false, undone.NeedsRelease, S.Path, write.Syntax.GetLocation(), Thrown: null));
        S.Remove(awaiting);
    }
}
