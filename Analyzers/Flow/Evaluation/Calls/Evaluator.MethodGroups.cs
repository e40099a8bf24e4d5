using System.Collections.Immutable;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Methods of collections that are passed by their names, <c>all.RemoveAll(done.Contains)</c>, <c>pages.ForEach(queue.Enqueue)</c>: they do what they do where a lambda calls them.</summary>
internal sealed partial class Evaluator
{
    private static readonly Question s_contains = new("Contains");

    /// <summary>The delegate makes copies of its own and gives them: <c>record => cache.Take(record.Index)</c>.</summary>
    private bool Acquires(Value closure) => closure is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } &&
        (Contracts.For(function).Tracks is not null ||
         (Context.Graphs.Of(function, Context.CancellationToken) is { } body && body.Callees.Any(callee => Contracts.For(callee).Tracks is not null) && !PlainTypes.IsPlain(function.ReturnType)));

    /// <summary>What the method answers; null where it is another one.</summary>
    private Value? CallByName(IMethodSymbol method, Value? receiver, Value[] arguments, IOperation at)
    {
        if (arguments is not [var element] || !IsSystem(method.ContainingType))
            return null;
        if (method.Name == "Contains" && receiver is not null && (IsAboutCopy(s_contains, receiver, element) || element.Equals(AnyElement) && Assumptions.IsPlain(receiver)))
            return Answer(s_contains, ImmutableArray.Create(receiver, element));
        if (S.Object<ContainerObject>(receiver) is not { Acquires: null } container)
            return null;
        switch (method)
        {
            case { Name: "Contains" } when CopiesIn(element).Count > 0 || element.Equals(AnyElement):
                return IsAmong(container, element, at) is { } isAmong ? Value.Boolean(isAmong) : IsAmongOthers(container, element) ?? Unknown(at, "contained");
            case { Name: "Add" or "AddFirst" or "AddLast" or "Enqueue" or "Push" }:
                AddItem(receiver!, element, at);
                return method.ReturnsVoid ? Value.Null : Unknown(at, "stored");
            case { Name: "TryWrite" or "TryAdd" or "SetResult" or "TrySetResult" } when at is IInvocationOperation call:
                return KnownCollectionCall(call, method, receiver!, container, [new Passed(0, element, at)], arguments);
            default:
                return null;
        }
    }
}
