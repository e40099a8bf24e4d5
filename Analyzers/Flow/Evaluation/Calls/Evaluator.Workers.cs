using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Workers that run beside the code that starts them, <c>_ = Task.Run(() => { while (true) … });</c>: that goes on though they never end, and may feed them later.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What is in a queue of plain values that the worker reads is not known at its start.</summary>
    private void ExpectFeeding(Frame worker)
    {
        foreach (var (variable, type) in NamedBy(worker).Where(named => (IsFedByOthers(named.Type) || named.Type.Name == "ChannelReader") && !Context.Shapes.Of(named.Type).HasCopies))
            ForgetFilled(S.Get(variable));
    }

    /// <summary>
    /// How the caller goes on beside a worker that has not left its loop: as it was, but that nothing sure is known of the copies that the worker can name. Null where that
    /// reads a collection of copies: which of those that are put in later it comes to is not followed.
    /// </summary>
    /// <param name="worker">The callee.</param>
    /// <param name="entry">The state in which it began.</param>
    /// <param name="before">The caller's state at the call.</param>
    private State? GoOnBeside(Frame worker, State entry, State before)
    {
        var loops = worker.Body.HasLoop || worker.Body.Callees.Any(callee => IsPrivate(callee) && Context.Graphs.Of(callee, Context.CancellationToken) is { HasLoop: true });
        if (!loops || NamedBy(worker).Any(named => Context.Shapes.Of(named.Type).Kind is ShapeKind.Collection))
            return null;
        var beside = before.Clone();
        foreach (var copy in WaitingWith(worker, entry)!.Select(beside.Object).OfType<CopyObject>().Where(copy => !copy.IsBorrowed).ToArray())
            beside.Put(copy with { IsImprecise = true });
        return beside;
    }

    /// <summary>A loop with a way out ends once others let it; who waits for any other worker goes on only where that fails.</summary>
    private static Value ResultOfWorker(Frame worker) =>
        !(worker.Body.HasLoop && worker.Graph.Blocks[worker.Graph.Blocks.Length - 1].IsReachable) ? ResultByFault(worker, new Thrown(false, null, worker.Call!.Syntax, []))
        : worker.Method is { IsAsync: true, ReturnsVoid: false } ? new TermValue(TermKind.Task, null, Value.Null) : Value.Null;

    /// <summary>The parameters of the callee, and the variables that it captures.</summary>
    private static IEnumerable<(Variable Variable, ITypeSymbol Type)> NamedBy(Frame callee) =>
        callee.Body.Variables.Where(symbol => symbol is IParameterSymbol || !SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, callee.Method!.OriginalDefinition))
            .Select(symbol => (Variable.Of(symbol), symbol.HeldType()));
}
