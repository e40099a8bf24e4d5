using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Variables that outlive the method that they belong to: the delegates that it made, and gave to others, go on using them.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// What a method that returns held for its delegates goes with them: <c>Batch? known = null; return () => known ??= cache.Take();</c>. Each call of the method
    /// has variables of its own, and where no delegate is left that could use them they are gone.
    /// </summary>
    private void LeaveToDelegates(Frame frame, State state, IMethodSymbol method)
    {
        var captured = new HashSet<ISymbol>(state.Variables.Keys.Select(v => v.Owner).OfType<ISymbol>().Where(symbol => IsOwn(symbol, method)), SymbolEqualityComparer.Default);
        if (captured.Count == 0 || frame.Caller!.Active(method, string.Empty) is not null)
            return;
        var (used, stays) = UsedAfter(state, captured);
        if (stays)
            return;
        var held = captured.ToDictionary<ISymbol, ISymbol, Value>(symbol => symbol, symbol => state.Get(Variable.Of(symbol))!, SymbolEqualityComparer.Default);
        foreach (var symbol in captured)
            state.Remove(Variable.Of(symbol));
        if (used.Count == 0)
            return;
        Within(state, () =>
        {
            var mark = _held;
            var waiting = used.ToDictionary<ISymbol, ISymbol, Variable>(symbol => symbol, symbol => Hold(held[symbol]), SymbolEqualityComparer.Default);
            var environment = new ReferenceValue(Fresh(Ids.Of(frame, method, "environment")));
            S.Put(new InstanceObject(environment.Id, false, true, null));
            foreach (var symbol in used)
                S.Set(Variable.Of(environment, symbol), S.Get(waiting[symbol])!);
            Drop(mark);
            S.Rewrite(value => Bound(value, used, environment));
        });
    }

    private static bool IsOwn(ISymbol variable, IMethodSymbol method) =>
        variable is ILocalSymbol or IParameterSymbol && SymbolEqualityComparer.Default.Equals(variable.ContainingSymbol, method.OriginalDefinition);

    /// <summary>The variables that delegates use which something else than these variables leads to; and whether code that is no delegate waits to use one.</summary>
    private (HashSet<ISymbol> Used, bool Stays) UsedAfter(State state, HashSet<ISymbol> captured)
    {
        var (used, stays) = (new HashSet<ISymbol>(SymbolEqualityComparer.Default), false);
        var pending = new Stack<Value>(state.Variables.Where(v => v.Key.Owner is not ISymbol symbol || !captured.Contains(symbol)).Select(v => v.Value));
        foreach (var item in state.Objects.Values)
        {
            State.RewriteObject(item, value =>
            {
                pending.Push(value);
                return value;
            });
        }

        while (pending.Count > 0)
        {
            pending.Pop().Visit(part =>
            {
                if (part is TermValue { Kind: TermKind.Iterator, Data: IteratorCall { Method: IMethodSymbol { MethodKind: MethodKind.LocalFunction } iterator } })
                    stays |= UsedBy(iterator).Any(captured.Contains);
                if (part is not TermValue { Kind: TermKind.Closure } closure)
                    return;
                foreach (var symbol in FreeIn(closure).Where(captured.Contains).Where(used.Add))
                    pending.Push(state.Get(Variable.Of(symbol))!);
            });
        }

        return (used, stays);
    }

    /// <summary>The delegate with the place where it finds each of the variables that it uses; null for any other value.</summary>
    private TermValue? Bound(Value value, HashSet<ISymbol> used, ReferenceValue environment)
    {
        if (value is not TermValue { Kind: TermKind.Closure } closure)
            return null;
        var places = FreeIn(closure).Where(used.Contains)
            .Select(symbol => (Value)new TermValue(TermKind.Captured, symbol, new TermValue(TermKind.Place, Variable.Of(environment, symbol), environment))).ToArray();
        return places.Length == 0 ? null : new TermValue(TermKind.Closure, closure.Data, closure.Arguments.Select(a => a.Rewrite(part => Bound(part, used, environment))).Concat(places).ToImmutableArray());
    }

    /// <summary>The copies that delegates in a value, or in the objects in it, keep for their code or find in variables of the method which made them.</summary>
    private List<CopyObject> CopiesOfDelegates(Value value)
    {
        var (found, seen) = (new List<CopyObject>(), new HashSet<Value>());
        Look(value);
        return found;

        void Look(Value held)
        {
            if (!seen.Add(held))
                return;
            foreach (var inner in ObjectsIn(held).SelectMany(id => S.Object(id) is ContainerObject container ? container.AllItems : S.MembersOf(id).Select(m => m.Value)).ToArray())
                Look(inner);
            held.Visit(part =>
            {
                if (part is not TermValue { Kind: TermKind.Closure } closure)
                    return;
                foreach (var kept in closure.Arguments.Select(a => a is TermValue { Kind: TermKind.Captured } captured ? captured[0] : a)
                             .Concat(FreeIn(closure).Select(symbol => S.Get(Variable.Of(symbol))).OfType<Value>()).ToArray())
                {
                    found.AddRange(CopiesIn(kept));
                    Look(kept);
                }
            });
        }
    }

    /// <summary>The variables that the delegate's code finds where they are, and not as they were when it was made.</summary>
    private IEnumerable<ISymbol> FreeIn(TermValue closure)
    {
        var method = (IMethodSymbol)closure.Data!;
        return method.MethodKind is not (MethodKind.LambdaMethod or MethodKind.LocalFunction)
            ? Array.Empty<ISymbol>()
            : UsedBy(method).Where(symbol => !closure.Arguments.Any(a => a is TermValue { Kind: TermKind.Captured, Data: ISymbol known } && SymbolEqualityComparer.Default.Equals(known, symbol)));
    }

    /// <summary>The variables of the code around it that a lambda or local function mentions, or the local functions that it leads to.</summary>
    private HashSet<ISymbol> UsedBy(IMethodSymbol function) =>
        new(BodiesFrom(function).SelectMany(part => part.Body.Variables.Where(symbol => !IsIn(symbol, part.Function) && !IsIn(symbol, function))), SymbolEqualityComparer.Default);

    private static bool IsIn(ISymbol variable, IMethodSymbol function)
    {
        for (var around = variable.ContainingSymbol; around is IMethodSymbol; around = around.ContainingSymbol)
        {
            if (SymbolEqualityComparer.Default.Equals(around, function.OriginalDefinition))
                return true;
        }

        return false;
    }

    /// <summary>A lambda or local function, and the local functions that it leads to.</summary>
    /// <param name="throughPrivateCode">The private methods that it leads to as well.</param>
    private IEnumerable<(IMethodSymbol Function, BodyGraph Body)> BodiesFrom(IMethodSymbol function, bool throughPrivateCode = false)
    {
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default) { function };
        for (var pending = new Stack<IMethodSymbol>(new[] { function }); pending.Count > 0;)
        {
            var next = pending.Pop();
            if (Context.Graphs.Of(next, Context.CancellationToken) is not { } body)
                continue;
            yield return (next, body);
            foreach (var called in body.LocalFunctions.Concat(throughPrivateCode ? body.Callees.Where(IsPrivate) : []).Where(seen.Add))
                pending.Push(called);
        }
    }
}
