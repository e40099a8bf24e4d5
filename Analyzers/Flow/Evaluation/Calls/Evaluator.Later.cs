using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Delegates and sequences that run after a copy was released, wherever they are by then.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// Whoever has the value may run from now on what is in it. What that reads of copies that are released by now is wrong; nothing else is said of it here.
    /// </summary>
    /// <param name="value">What is handed over.</param>
    /// <param name="at">Where.</param>
    /// <param name="receiver">The method that receives it; null where it leaves the member.</param>
    private void NoteRunLater(Value? value, IOperation at, IMethodSymbol? receiver = null)
    {
        if (S.IsDead || value is null || !IsRunLater(value) || (receiver is not null && ExpectsFault(receiver)))
            return;
        var gone = new HashSet<AcquisitionSite>(S.Copies.Where(IsGone).Select(copy => copy.Site));
        if (gone.Count == 0)
            return;
        var current = _currentOperation;
        _currentOperation = at;
        var run = Try(() => Explore(S, () => RunLater(value, at)));
        _currentOperation = current;
        foreach (var (site, record) in run.Records.Where(seen => gone.Contains(seen.Site)))
            Verdict.NoteAll(Verdict.Of(site).UsedAfterRelease, record.UsedAfterRelease);
    }

    /// <summary>It stays released: a field may have another copy by the time that somebody looks.</summary>
    private bool IsGone(CopyObject copy) =>
        IsReleased(copy) && !S.Variables.Any(variable => variable.Key.IsMember && Recency.Mentions(variable.Value, copy.Id));

    /// <summary><c>Assert.Throws&lt;ObjectDisposedException>(() => lease.Count)</c>: that it is wrong is what is tested.</summary>
    private static bool ExpectsFault(IMethodSymbol method) =>
        new[] { "Throw", "Exception", "Should" }.Any(word => method.Name.IndexOf(word, StringComparison.Ordinal) >= 0);

    /// <summary>The delegate captures a copy that is to be released: when it runs matters.</summary>
    private bool LooksAtLeased(Value closure) =>
        closure is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } && Context.Graphs.Of(function, Context.CancellationToken) is { } body &&
        body.Variables.Any(captured => S.Object<CopyObject>(S.Get(Variable.Of(captured))) is { IsBorrowed: false, Site.HasReleaseHalf: true });

    /// <summary><c>keys.Where(key => !_pages.ContainsKey(key))</c>: what the filter finds out holds in the round that it lets begin.</summary>
    private bool AsksOwnedForKey(TermValue filter) => MayAct(filter) && Context.Graphs.Of((IMethodSymbol)filter.Data!, Context.CancellationToken)?.Callees.Any(callee => callee.Name == "ContainsKey") == true;

    /// <summary><c>ids.OrderBy(id => id % lease.Count)</c>: of an unknown sequence the delegates are asked as it is enumerated, which may be after the release.</summary>
    private TermValue? AskedAsEnumerated(IMethodSymbol query, Value source, Value[] values) =>
        source is UnknownValue or TermValue { Kind: TermKind.Member } && query.Name != "Select" && query.OriginalDefinition.ReturnType is { TypeKind: TypeKind.Interface, Name: not "ILookup" } &&
        values.Skip(1).FirstOrDefault(value => IsClosure(value) && (LooksAtLeased(value) || (query.Name == "Where" && AsksOwnedForKey((TermValue)value)))) is { } asked && !MakesCopy((TermValue)asked)
            ? new TermValue(TermKind.Slice, SliceKind.Filter, source, asked)
            : null;

    private bool MakesCopy(TermValue closure) =>
        closure.Data is IMethodSymbol function && BodiesFrom(function).Any(part => part.Body.Callees.Any(callee => Contracts.For(callee).Tracks is not null));

    private bool IsRunLater(Value value) => value switch
    {
        TermValue { Kind: TermKind.Closure or TermKind.Iterator or TermKind.Projection } or TermValue { Data: SliceKind.Filter } => true,
        TermValue { Kind: TermKind.Slice or TermKind.Task or TermKind.Tuple or TermKind.Several } parts => parts.Arguments.Any(IsRunLater),
        ReferenceValue => S.Object<ContainerObject>(value) is { Acquires: null, IsExact: true } held && held.AllItems.Any(IsClosure),
        _ => false,
    };

    private Value RunLater(Value value, IOperation at)
    {
        switch (value)
        {
            case TermValue { Kind: TermKind.Closure }:
                InvokeClosure(value, Array.Empty<Value>(), at);
                break;
            case TermValue { Kind: TermKind.Task or TermKind.Tuple or TermKind.Several } parts:
                foreach (var part in parts.Arguments.Where(IsRunLater))
                    RunLater(part, at);
                break;
            case ReferenceValue when S.Object<ContainerObject>(value) is { } held:
                foreach (var item in held.AllItems.Where(IsClosure).ToArray())
                    RunLater(item, at);
                break;
            default:
                Enumerate(value, at);
                break;
        }

        return Value.Null;
    }
}
