using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What private code by itself leaves where its callers find it: in a list or object that it was passed or captures, <c>sizes.Add(cache.Take().TotalBytes)</c>,
/// <c>work.Add(() => trace.Report(batch))</c>, or in one that it returns. Whether it is reported shows there.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>What a private root was passed, or finds in the code around it.</summary>
    private readonly HashSet<Value> _callers = new();

    private void NoteOfCaller(Value value, ISymbol? variable)
    {
        if (value is UnknownValue && variable is ILocalSymbol or IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: not MethodKind.Constructor } } &&
            Frame.Root.Method is { } root && IsPrivate(root) && !SymbolEqualityComparer.Default.Equals(variable.ContainingSymbol, Frame.Method))
        {
            _callers.Add(value);
        }
    }

    /// <summary>The value goes into something; where that is the callers', so are the copies that it holds, or whose bytes it counts. No more is said of them where a join has lost which collection it is.</summary>
    private void LeaveToCallers(Value? into, Value value)
    {
        var isJoined = into is not null && S.FactOf(into).IsOneOfSeveral;
        if (S.IsDead || !(isJoined || (_callers.Count > 0 && into?.Contains(_callers.Contains) == true)))
            return;

        var copies = CountedWithin(value).Select(S.Object).OfType<CopyObject>().Union(CopiesWithin(value)).Where(c => !c.IsBorrowed && c.Site.Kind != SiteKind.OwnedField).ToArray();

        // Where a handler puts a copy, nobody who is followed looks.
        if (copies.Length == 0 || (!isJoined && value is not AmountValue && (Frame.Root.IsRunByOthers || new PassedConstants(Context).IsNeverCalled(Frame.Root.Method!))))
            return;
        foreach (var copy in copies)
        {
            var whole = S.Object(copy.Whole) as CopyObject ?? copy;
            Verdict.Of(whole.Site).AnyMove = true;
            S.Put(whole.With(MemoryPortion.All, states => (states & PortionStates.Pending) != 0 ? (states & ~PortionStates.Pending) | PortionStates.Moved : states) with
            {
                Release = value is AmountValue ? whole.Release : (whole.Release & ~ReleaseStates.Open) | ReleaseStates.Moved,
                IsImprecise = true,
            });
        }
    }

    /// <summary>The copies in the value, in the objects in it, and those that its delegates keep.</summary>
    private IEnumerable<CopyObject> CopiesWithin(Value? value) => value is null ? [] : CopiesIn(value).Union(CopiesInMembers(value)).Union(CopiesOfDelegates(value));

    /// <summary>The copies whose bytes are in the numbers of the value, or of the lists and objects in it.</summary>
    private IEnumerable<int> CountedWithin(Value value) =>
        ObjectsIn(value).SelectMany(id => S.Object(id) is ContainerObject container ? container.AllItems : S.MembersOf(id).Select(member => member.Value)).SelectMany(CountedIn).Concat(CountedIn(value)).Distinct();
}
