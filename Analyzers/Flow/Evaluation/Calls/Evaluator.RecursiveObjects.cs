using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Trees and chains that a method builds, or goes through, by calling itself: <c>node.Next = Build(cache, depth - 1);</c></summary>
internal sealed partial class Evaluator
{
    /// <summary>The object that a call returns, with the copies in its members that are still to be reported, or released.</summary>
    private static MadeObject? MadeBy(State before, State after, Value result)
    {
        if (after.Object<InstanceObject>(result is TermValue { Kind: TermKind.Task } task ? task[0] : result) is not { Type: { } type } made || before.Object(made.Id) is not null)
            return null;
        var owed = after.MembersOf(made.Id).Select(member => (Member: (ISymbol)member.Key.Member!, Copy: after.Object<CopyObject>(member.Value)))
            .Where(member => member.Copy is { IsBorrowed: false } copy && (copy.IsPending || copy.NeedsRelease) && before.Object(copy.Id) is null).GroupBy(member => member.Copy!.Id)
            .Select(same => new MadeMember(same.Select(member => member.Member).OrderBy(member => member.Name, System.StringComparer.Ordinal).ToImmutableArray(), same.First().Copy!.Site.Type, same.First().Copy!.Missing))
            .OrderBy(member => member.Names[0].Name, System.StringComparer.Ordinal).ToImmutableArray();
        return owed.IsEmpty ? null : new MadeObject(type, owed);
    }

    /// <summary>What an inner call builds is an object as the outer one returns, with copies of its own.</summary>
    private Value MakeAgain(MadeObject made, IMethodSymbol method, IOperation at)
    {
        var mark = _held;
        var instance = Hold(MakeInstance(at, made.Type, "built"));
        foreach (var member in made.Members)
        {
            var copy = Acquire(member.Type, new PortionContract(member.Portion), at, method, "built." + member.Names[0].Name);
            foreach (var name in member.Names)
                S.Set(Variable.Of(S.Get(instance), name), copy);
        }

        var built = S.Get(instance) ?? Value.Null;
        Drop(mark);
        return AsResultOf(method, built);
    }

    /// <summary>What the method gives that brings the value: that, or a task of it.</summary>
    private static Value AsResultOf(IMethodSymbol method, Value brought) => TypeShapes.TaskResult(method.ReturnType) is null ? brought : new TermValue(TermKind.Task, null, brought);

    /// <summary>All that was to be released of what the value leads to has been by then.</summary>
    private bool IsReleasedBetween(State before, State after, Value value)
    {
        return IsOpen(before) && !IsOpen(after);

        bool IsOpen(State state)
        {
            var isOpen = false;
            Within(state, () => isOpen = CopiesBehind(value).Any(copy => copy.NeedsRelease));
            return isOpen;
        }
    }

    private void LetGo(Value value)
    {
        foreach (var copy in CopiesBehind(value).Where(copy => copy.NeedsRelease))
            S.Put(copy with { IsImprecise = true, Release = ReleaseStates.Moved });
    }

    /// <summary>The copies that a value leads to, also through the members of objects.</summary>
    private IEnumerable<CopyObject> CopiesBehind(Value value) => ObjectsIn(value).Select(id => S.Object(id)).OfType<CopyObject>().ToArray();
}
