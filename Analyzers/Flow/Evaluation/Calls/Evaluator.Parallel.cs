using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary><c>Parallel</c>: delegates that run side by side do what they would do one after the other.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What the delegates throw that the call runs side by side comes within an <c>AggregateException</c>.</summary>
    private Value? WrappingThrows(Func<Value?> call)
    {
        var earlier = _throws.Count;
        var result = call();
        for (var i = earlier; i < _throws.Count; i++)
            _throws[i] = (_throws[i].State, Wrapped(_throws[i].Thrown));
        return result;
    }

    private Value? KnownParallel(IInvocationOperation call, IMethodSymbol method, Value[] values)
    {
        switch (method.Name)
        {
            case "ForEach" or "For" when values.Length >= 4 && values[values.Length - 3] is var local && IsClosure(local) && IsClosure(values[values.Length - 1]):
                return WithLocals(call, method.Name == "For", values, local);
            case "ForEachAsync" or "ForAsync" when values.Length >= 2 && (method.Name != "ForAsync" || SizeBound(values[1]) is null):
                return ForEachApart(method.Name == "ForAsync" ? Unknown(call) : values[0], values[values.Length - 1], call);
            case "ForEach" when values.Length >= 2:
                return ForEach(MayStop(values[values.Length - 1]) ? new TermValue(TermKind.Slice, SliceKind.Prefix, values[0]) : values[0], values[values.Length - 1], call) ? Unknown(call) : null;
            case "Invoke":
                var actions = values.Length == 1 && S.Object<ContainerObject>(values[0]) is { } list ? list.AllItems.ToArray() : values;
                InvokeAll(actions, call);
                return Value.Null;
            case "For" or "ForAsync" when values.Length >= 3 && SizeBound(values[1]) is { } source:
                var id = Ids.Of(Frame, call.Syntax, "accumulation");
                Accumulate(SliceOf(source, values[0], null, call), call, Value.Null, (_, _) => InvokeClosure(values[values.Length - 1], new Value[] { new TermValue(TermKind.Index, id) }, call) ?? Value.Null, source);
                return Unknown(call);
            // So many workers: what holds of two holds of more.
            case "For" when values is [ConstantValue { Content: long first }, ConstantValue { Content: long end }, .., var work] && end - first >= 2 && work is TermValue { Data: IMethodSymbol { Parameters: [{ Name: "_" }] } }:
                return ForEach(MakeContainer(call.Syntax, [Value.Zero, Value.One]), work, call) ? Unknown(call) : null;
            case "For" when values.Length >= 3:
                // A range of numbers that nothing here was counted by.
                return ForEach(Unknown(call), values[values.Length - 1], call) ? Unknown(call) : null;
            default:
                return null;
        }
    }

    /// <summary><c>state.Stop()</c> and <c>state.Break()</c> leave the loop as a <c>break</c> does.</summary>
    private bool MayStop(Value body) => body is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } &&
        Context.Graphs.Of(function, Context.CancellationToken)?.Callees.Any(callee => callee is { Name: "Stop" or "Break", ContainingType.Name: "ParallelLoopState" }) == true;

    /// <summary>Each of them runs, though another has thrown.</summary>
    private void InvokeAll(Value[] actions, IOperation call)
    {
        Value? failed = null;
        foreach (var action in actions)
        {
            _startsApart = true;
            if ((IsOfMany(action) ? ForEveryOne(action, one => InvokeClosure(one, [], call) ?? Value.Null) : InvokeClosure(action, [], call)) is TermValue { Kind: TermKind.Fault } fault)
                failed ??= new TermValue(TermKind.Task, null, fault);
            _startsApart = false;
            S.Remove(ReadBy(call));
        }

        ThrowFault(failed, isWrapped: true);
    }

    /// <summary>Who does not wait for the task goes on beside the delegate, which may come to any element later.</summary>
    private Value? ForEachApart(Value source, Value closure, IOperation at)
    {
        var reads = new HashSet<Value>();
        if (ViewedIn(source) is { } entries && IsFollowedMeanwhile(entries))
            reads.Add(Reads(at.Syntax, [new ReferenceValue(entries.Id)]));
        var earlier = FaultOn(S);
        if (!ForEach(source, closure, at, result => reads.UnionWith(ReadsIn(result))))
            return null;
        return WithReads(new TermValue(TermKind.Task, null, FaultOn(S) is { } thrown && earlier is null ? Fault(thrown, at) : Value.Null), reads);
    }

    /// <summary>Each thread carries a value of its own from element to element, and hands it to the last delegate: as one thread does.</summary>
    private Value WithLocals(IInvocationOperation call, bool counts, Value[] values, Value local)
    {
        var (body, last) = (values[values.Length - 2], values[values.Length - 1]);
        var indexed = counts ? SizeBound(values[1]) : null;
        var source = !counts ? values[0] : indexed is null ? Unknown(call, "range") : SliceOf(indexed, values[0], null, call);
        var index = new TermValue(TermKind.Index, Ids.Of(Frame, call.Syntax, "accumulation"));
        var seed = InvokeClosure(local, Array.Empty<Value>(), call) ?? Unknown(call);
        var sum = Accumulate(source, call, seed, (carried, element) => InvokeClosure(body, new[] { indexed is null ? element : index, Unknown(call, "state"), carried }, call) ?? carried, indexed, takesUnknown: true);
        InvokeClosure(last, new[] { sum ?? seed }, call);
        return Unknown(call);
    }
}
