using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The ways on which an exception leaves private code that is followed from its call.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The exceptions go on to the caller, or stay in the callee's task.</summary>
    /// <returns>The states in which the caller goes on, with a task that has failed.</returns>
    private List<State> LeaveThrown(Frame frame, BodyResult result, State before, ImmutableArray<Value> arguments)
    {
        var method = frame.Method!;
        var failed = new List<State>();
        foreach (var (state, thrown) in result.Thrown)
        {
            var fault = AsFault(frame, state, thrown);
            LeaveToConstructor(state, method, arguments);
            ForgetOwn(frame, state, method);
            LeaveFilled(frame, state);
            TakeBack(frame, state);
            if (fault is null)
            {
                _throws.Add((state, thrown));
            }
            else if (!state.IsDead)
            {
                state.Set(Variable.Result(frame), fault);
                state.Unwinding = before.Unwinding;
                Collect(state, thrown.Source.GetLocation(), null);
                failed.Add(state);
            }
        }

        return failed;
    }

    /// <summary>What a lambda throws that the framework runs within a call, a comparer or a factory, leaves that call: as it is, or wrapped. Other code may catch it.</summary>
    private void ThrowThrough(Value function, IOperation at)
    {
        if (S.IsDead || at is not IInvocationOperation { TargetMethod: var caller } || !IsSystem(caller.ContainingType) || IsTask(caller.ReturnType) || IsQuery(caller.ReturnType) ||
            function is not TermValue { Data: IMethodSymbol { MethodKind: MethodKind.LambdaMethod, IsAsync: false } lambda } || Context.Graphs.Of(lambda, Context.CancellationToken) is not { } body ||
            !body.Graph.Blocks.Any(block => block is { IsReachable: true, FallThroughSuccessor.Semantics: ControlFlowBranchSemantics.Throw } && !IsNoMatch(block) && !body.ObservesExceptions(block.Ordinal)))
        {
            return;
        }

        var wrapper = caller.Name == "Sort" ? "System.InvalidOperationException" : caller.ContainingType.Name is "Parallel" or "ParallelEnumerable" ? "System.AggregateException" : null;
        foreach (var type in wrapper is null ? ThrownBy(lambda) : [Context.Compilation.GetTypeByMetadataName(wrapper)])
            Throw(S.Clone(), type, at);

        // It runs nothing until it is enumerated.
        static bool IsQuery(ITypeSymbol result) => (result.TypeKind == TypeKind.Interface || result.Name.EndsWith("Query", StringComparison.Ordinal)) && TypeShapes.SequenceElement(result) is not null;
    }

    /// <summary>A constructor of the chain that takes a copy over and throws is told so itself.</summary>
    private void LeaveToConstructor(State state, IMethodSymbol method, ImmutableArray<Value> arguments)
    {
        if (method.MethodKind != MethodKind.Constructor)
            return;
        var contract = Contracts.For(method);
        for (var i = 0; i < method.Parameters.Length && i < arguments.Length; i++)
        {
            if (contract.Parameter(i).Owns is { } owned)
            {
                Within(state, () =>
                {
                    if (CopiesIn(arguments[i]).Any(copy => copy.IsPending))
                        Move(arguments[i], owned.Portion, method.Locations[0]);
                });
            }
        }
    }
}
