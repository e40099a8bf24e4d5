using System;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What a task or thread sets, <c>Task.Run(() => done = true)</c>, code that has not waited for it yet may find set, or as it was before.
/// </summary>
internal sealed partial class Evaluator
{
    private const string StillRunning = "still running";

    private bool _hasStarted;

    /// <summary>Runs what is started beside the code here, and keeps what the variables that it sets had before.</summary>
    private Value? RunBeside(Func<Value?> run)
    {
        var before = S.Variables.Where(variable => variable.Key is { Owner: ILocalSymbol { IsRef: false }, Member: null } && variable.Value is ConstantValue).ToArray();
        var result = run();
        if (S.IsDead)
            return result;
        foreach (var (variable, old) in before.Select(known => (known.Key, known.Value)))
        {
            if (S.Get(variable) is not { } now || now.Equals(old) || !Assumptions.IsPlain(now))
                continue;
            _hasStarted = true;
            S.Set(new Variable(StillRunning, variable.Owner), old);
        }

        return result;
    }

    /// <summary>What a variable has while the task that sets it may be running; null where there is none. Once it was found set, it is.</summary>
    private Value? ReadMeanwhile(Variable variable)
    {
        if (!_hasStarted || variable is not { Owner: ILocalSymbol local, Member: null } || new Variable(StillRunning, local) is var running && S.Get(running) is not { } before)
            return null;
        if (_choices.Either())
            return before;
        S.Remove(running);
        return null;
    }

    /// <summary>The code has waited for something: it is taken to be what was started.</summary>
    private void EndRunning()
    {
        if (!_hasStarted)
            return;
        foreach (var running in S.Variables.Keys.Where(variable => StillRunning.Equals(variable.Owner)).ToArray())
            S.Remove(running);
    }

    /// <summary><c>thread.Join()</c>, <c>Task.WaitAll(tasks)</c>, <c>SpinWait.SpinUntil(() => done)</c>, and whatever is passed a task, but for a collection.</summary>
    private void EndRunningBy(IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        if (_hasStarted && (method.Name.StartsWith("Wait", StringComparison.Ordinal) || method.Name is "Join" or "SpinUntil" or "Signal" or "SignalAndWait" or "Take" or "GetConsumingEnumerable" && IsSystem(method.ContainingType) ||
            (!(IsSystem(method.ContainingType) && method.Name is "Add" or "Enqueue" or "Push") && arguments.Select(argument => argument.Value).Append(receiver).Any(value => value is TermValue { Kind: TermKind.Task }))))
        {
            EndRunning();
        }
    }
}
