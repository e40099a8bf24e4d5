using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Consumers that are started before there is anything to consume. They run once the producer says that it is done: until then their channel, queue or
/// completion source keeps them.
/// </summary>
internal sealed partial class Evaluator
{
    private const string Waiting = "waiting";

    /// <summary>How deep in calls the consumer was started.</summary>
    private const string StartedIn = "started in";

    /// <summary>A producer that was called has said that it is done.</summary>
    private const string Due = "due";

    private static readonly string[] s_endings = ["Complete", "TryComplete", "CompleteAdding", "SetResult", "TrySetResult"];

    private bool _takesUp;
    private bool _hasDue;

    /// <summary>Keeps what was started for later, where it waits for something that the code after it puts in.</summary>
    /// <returns>Its task; null where there is nothing to wait for.</returns>
    private TermValue? Postpone(IMethodSymbol method, Value? receiver, ImmutableArray<Value> arguments, IOperation at)
    {
        if (_takesUp || !S.Objects.Values.OfType<ContainerObject>().Any(IsWaitedFor) || SyntaxOf(method, Context.CancellationToken) is not { } body || !EndsLater(at.Syntax))
            return null;
        var read = method.Parameters.Select((parameter, i) => (Symbol: (ISymbol)parameter, Value: i < arguments.Length ? arguments[i] : Value.Null))
            .Concat((Context.Graphs.Of(method, Context.CancellationToken)?.Variables ?? ImmutableArray<ISymbol>.Empty).Select(captured => (Symbol: captured, Value: S.Get(Variable.Of(captured)) ?? Value.Null)))
            .Where(named => Holder(named.Value) is { } holder && IsWaitedFor(holder) && Reads(body, named.Symbol.Name)).Select(named => Holder(named.Value)!).FirstOrDefault();
        if (read is null)
            return null;
        var passed = method.Parameters.Zip(arguments, (parameter, value) => (Value)new TermValue(TermKind.Captured, parameter, value));
        S.Set(new Variable(new ReferenceValue(read.Id), Waiting), new TermValue(TermKind.Closure, method, (receiver is null ? passed : passed.Prepend(receiver)).ToImmutableArray()));
        S.Set(new Variable(new ReferenceValue(read.Id), StartedIn), new ConstantValue((long)Frame.Depth));
        return new TermValue(TermKind.Task, null, Unknown(at));

        ContainerObject? Holder(Value value) => S.Object<ContainerObject>(value is TermValue { Kind: TermKind.Task } task ? task[0] : value);
    }

    private static bool IsWaitedFor(ContainerObject container) =>
        container is { Acquires: null, Owner: null, IsExact: true, IsMany: false } && !container.AllItems.Any();

    /// <summary>The producer is done: who waited for it goes on.</summary>
    private void TakeUp(Value source, IOperation at)
    {
        var place = new Variable(source, Waiting);
        if (S.Get(place) is not TermValue consumer)
            return;
        // What a producer has made is its caller's only once it has returned.
        if (S.Get(new Variable(source, StartedIn)) is ConstantValue { Content: long depth } && depth < Frame.Depth && Frame.Call is IInvocationOperation { TargetMethod: var called } && SymbolEqualityComparer.Default.Equals(called, Frame.Method))
        {
            S.Set(new Variable(source, Due), Value.True);
            _hasDue = true;
            return;
        }

        foreach (var part in new[] { Waiting, StartedIn, Due })
            S.Remove(new Variable(source, part));
        var (outer, finallies) = (_takesUp, _finallies);

        // That a finally tells it to go on does not make it a part of that.
        (_takesUp, _finallies) = (true, _finallies.Clear());
        InvokeClosure(consumer, Array.Empty<Value>(), at);
        (_takesUp, _finallies) = (outer, finallies);
    }

    /// <summary>A call has returned: the consumers go on that it has told to.</summary>
    /// <returns>Its result, as it is named after that.</returns>
    private Value TakeUpDue(Value result, IOperation at)
    {
        if (!_hasDue || S.IsDead)
            return result;
        var held = Hold(result);
        foreach (var due in S.Variables.Keys.Where(variable => variable.Member is Due).ToArray())
            TakeUp(due.Instance!, at);
        return S.Get(held) ?? result;
    }

    /// <summary>What a delegate was bound to beforehand, in the order of the parameters.</summary>
    private static Value[] Bound(TermValue closure, IMethodSymbol method, Value[] arguments)
    {
        var bound = closure.Arguments.OfType<TermValue>().Where(a => a is { Kind: TermKind.Captured, Data: IParameterSymbol parameter } && SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, method)).ToArray();
        return bound.Length == 0 ? arguments : bound.Select(a => a[0]).Concat(arguments).Take(method.Parameters.Length).ToArray();
    }

    /// <summary>Whether the code after the place, in the function that awaits what was started there, says that there is no more to come, itself or by private code.</summary>
    private bool EndsLater(SyntaxNode started)
    {
        var function = FunctionOf(started);
        var isAwaited = started.Parent is AwaitExpressionSyntax || started.Parent?.Parent is AwaitExpressionSyntax;
        return started.Ancestors().OfType<MemberDeclarationSyntax>().FirstOrDefault()?.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Any(name => name.SpanStart > started.Span.End && !(isAwaited && FunctionOf(name) == function) && (s_endings.Contains(name.Identifier.ValueText) || IsProducer(name))) == true;

        bool IsProducer(IdentifierNameSyntax name) => name.Qualified.Parent is InvocationExpressionSyntax &&
            Context.Graphs.ModelOf(name.SyntaxTree).GetSymbolInfo(name, Context.CancellationToken).Symbol is IMethodSymbol called && IsPrivate(called) && Context.Graphs.NamesReachedFrom(called).Overlaps(s_endings);
    }

    /// <summary>Whether the body takes something out of what the name stands for, or awaits it.</summary>
    private static bool Reads(SyntaxNode body, string name) =>
        body.DescendantNodes().OfType<IdentifierNameSyntax>().Any(identifier => identifier.Identifier.ValueText == name && (identifier.Parent is AwaitExpressionSyntax || IsTakenFrom(identifier)));

    private static bool IsTakenFrom(SyntaxNode source)
    {
        for (var node = source; ; node = node.Parent)
        {
            switch (node.Parent)
            {
                case MemberAccessExpressionSyntax member when member.Expression == node:
                    if (member.Name.Identifier.ValueText is "ReadAllAsync" or "ReadAsync" or "WaitToReadAsync" or "GetConsumingEnumerable" or "Take" or "Task")
                        return true;
                    break;
                case InvocationExpressionSyntax:
                    break;
                default:
                    return false;
            }
        }
    }
}
