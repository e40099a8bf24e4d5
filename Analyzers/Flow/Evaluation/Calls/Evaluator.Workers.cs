using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Workers that run beside the code that starts them, <c>_ = Task.Run(() => { while (true) … });</c>: that goes on though they never end, and may feed them later.</summary>
internal sealed partial class Evaluator
{
    /// <summary>As <see cref="SetByOthers"/>, but not before an asynchronous function that was called here comes to its first await.</summary>
    private const string SetOnceSuspended = "set once suspended";

    /// <summary>What is in a queue of plain values that the worker reads is not known at its start.</summary>
    private void ExpectFeeding(Frame worker)
    {
        foreach (var (variable, type) in NamedBy(worker).Where(named => (IsFedByOthers(named.Type) || named.Type.Name == "ChannelReader") && !Context.Shapes.Of(named.Type).HasCopies))
            ForgetFilled(S.Get(variable));
    }

    /// <summary>An owned channel or queue that is still empty, as a constructor has it, is filled by the other members while the worker reads it.</summary>
    /// <returns>Where the copies are said to come from that it is given.</returns>
    private List<AcquisitionSite> ExpectOwnedFeeding(Frame worker)
    {
        var fed = new List<AcquisitionSite>();
        ImmutableHashSet<int>? named = null;
        foreach (var variable in S.Variables.Where(variable => variable.Key.Member is ISymbol && variable.Value is ReferenceValue).ToArray())
        {
            var field = (ISymbol)variable.Key.Member!;
            if (field is IFieldSymbol or IPropertySymbol && Value.This.Equals(variable.Key.Instance) && Contracts.For(field).Owns is { } owns && SyntaxOf(field, Context.CancellationToken) is { } declaration)
                Feed(variable.Value, Context.Shapes.OfOwned(field.HeldType()), new Source(SiteKind.OwnedField, declaration, declaration.GetLocation(), string.Empty, owns, field, new OwnedPlace(field, owns.Portion)));
        }

        return fed;

        void Feed(Value held, Shape shape, Source source)
        {
            if (S.Object<ContainerObject>(held) is not { Acquires: null } container || shape.Inner is not { } element)
                return;
            foreach (var item in container.AllItems.ToArray())
                Feed(item, element, source);
            if (container.AllItems.Any() || !(IsFedByOthers(shape.Type) || shape.Type.Name == "ChannelReader") || !(named ??= NamedBy(worker).Select(one => S.Get(one.Variable)).Append(S.Get(new Variable(worker, "this"))).OfType<Value>().SelectMany(ObjectsIn).ToImmutableHashSet()).Contains(container.Id))
                return;
            var frame = Frame;
            Frame = Frame.Root;
            var items = Make(element, source, "fed" + container.Id, isMany: true);
            Frame = frame;
            S.Put(Changed(container) with { Items = ImmutableArray.Create(items), IsExact = false, IsEmpty = null, Count = null, Owner = source.Owner });
            fed.AddRange(CopiesIn(items).Select(copy => copy.Site));
        }
    }

    /// <summary>What the worker has left of those is not there yet for its starter.</summary>
    private static void TakeBack(List<AcquisitionSite> fed, State state)
    {
        foreach (var copy in state.Copies.Where(copy => fed.Contains(copy.Site) && copy.TakenAt is null && !copy.IsPending && !copy.NeedsRelease).ToArray())
            state.Put(copy.With(MemoryPortion.All, _ => PortionStates.None) with { Release = ReleaseStates.None });
    }

    /// <summary>
    /// Variables that the worker only reads may be set while it runs, by the code behind its start or by another function: <c>var work = Pump(); … stop = true;</c>. Not so
    /// where whoever sets one also discharges copies, and it may tell that.
    /// </summary>
    /// <returns>What the starter itself knows of them.</returns>
    private List<(Variable Place, Value? Known)> ExpectSetting(Frame worker)
    {
        var before = new List<(Variable, Value?)>();
        if (worker.Method is not { MethodKind: MethodKind.LambdaMethod or MethodKind.LocalFunction } function)
            return before;
        foreach (var symbol in UsedBy(function).Where(symbol => IsSimple(symbol) && S.Get(Variable.Of(symbol)) is { } held && Assumptions.IsPlain(held)))
        {
            var started = worker;
            while (started.Caller is { Caller: not null } caller && !SymbolEqualityComparer.Default.Equals(caller.Method?.OriginalDefinition, symbol.ContainingSymbol))
                started = caller;
            var starter = started.Caller!.Body;
            var writes = starter.WritesOf(symbol).Where(write => write.SpanStart > started.Call!.Syntax.Span.End || starter.IsInFunction(write)).ToArray();
            if (writes.Length == 0 || BodiesFrom(function).Any(part => part.Body.WritesOf(symbol).Any()) || writes.Any(IsBesideDischarge))
                continue;
            before.AddRange(new[] { Variable.Of(symbol), new(SetByOthers, symbol), new(SetOnceSuspended, symbol) }.Select(place => (place, S.Get(place))));
            LetSet(symbol, writes, worker.StartsApart ? SetByOthers : SetOnceSuspended);
        }

        return before;

        bool IsBesideDischarge(SyntaxNode write) => write.FirstAncestorOrSelf<BlockSyntax>() is { } block && block.Statements.OfType<ExpressionStatementSyntax>()
            .Any(statement => Context.Graphs.ModelOf(block.SyntaxTree).GetSymbolInfo(statement.Expression, Context.CancellationToken).Symbol is IMethodSymbol called && !IsSystem(called.ContainingType) && MayDischarge(called));
    }

    /// <summary>The worker awaits something: from here on its starter goes on.</summary>
    private void LetStarterGoOn()
    {
        if (!_hasGivenAway)
            return;
        foreach (var waiting in S.Variables.Where(variable => SetOnceSuspended.Equals(variable.Key.Owner)).ToArray())
        {
            S.Remove(waiting.Key);
            S.Set(new Variable(SetByOthers, waiting.Key.Member), waiting.Value);
        }
    }

    /// <summary>The starter goes on with what it knew.</summary>
    private static void TakeBack(List<(Variable Place, Value? Known)> before, State state)
    {
        foreach (var (place, known) in before)
        {
            if (known is null)
                state.Remove(place);
            else
                state.Set(place, known);
        }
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
