using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Tasks that are known to have ended, though nobody waited for them: what they read of copies, they have read by then.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What the tasks read whose continuation runs: it begins only when they have ended.</summary>
    private IReadOnlyCollection<TermValue> _hasEnded = Array.Empty<TermValue>();

    /// <summary><c>if (task.IsCompleted)</c>, <c>while (thread.IsAlive)</c>; null of a task that reads no copies.</summary>
    private Value? ReadHasEnded(IPropertyReferenceOperation asked, TermValue task)
    {
        if (CopiesIn(task).Count > 0)
            return asked.Property.Name == "IsCompleted" && S.Object<CopyObject>(task[0]) is not null && !HasEnded(task) ? AskHasEnded(asked, task) : null;
        if (ReadsIn(task) is not { Count: > 0 } reads)
            return null;
        var answer = Choose(ReadMember(task, asked.Property, asked.Property.Type, asked));
        if (answer != (asked.Property.Name == "IsAlive") && !S.IsDead)
            ForgetReads(reads);
        return Value.Boolean(answer);
    }

    /// <summary>Once a task is found to be complete, that it has not succeeded means that its copy never comes.</summary>
    private ConstantValue AskHasEnded(IPropertyReferenceOperation asked, TermValue task)
    {
        var hasEnded = Choose(ReadMember(task, asked.Property, asked.Property.Type, asked));
        if (hasEnded)
            NoteEnded(task);
        return Value.Boolean(hasEnded);
    }

    /// <summary>Runs what comes after the end of tasks: by a release there they have read what they read.</summary>
    /// <param name="tasks">The tasks.</param>
    /// <param name="run">Runs it.</param>
    /// <param name="others">What the tasks read that was not released by the end.</param>
    private Value? RunAfter(Value tasks, Func<Value?> run, out IEnumerable<Value> others)
    {
        var (outer, reads) = (_hasEnded, ReadsIn(tasks));
        _hasEnded = outer.Concat(reads.Where(read => !IsAnyReleased(read))).ToArray();
        var result = run();
        _hasEnded = outer;
        var settled = reads.Where(IsAnyReleased).ToArray();
        ForgetReads(settled);
        others = reads.Except(settled);
        return result?.Rewrite(value => WithoutReads(value, settled));
    }

    private bool IsAnyReleased(TermValue read) => read.Arguments.Any(copy => S.Object<CopyObject>(copy) is { } known && IsReleased(known));

    private static TermValue? WithoutReads(Value value, IReadOnlyCollection<TermValue> reads) =>
        value is TermValue { Kind: TermKind.Task } task && task.Arguments.Any(reads.Contains) ? new TermValue(TermKind.Task, task.Data, task.Arguments.RemoveAll(reads.Contains)) : null;
}
