using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Queries that put elements in another order. They have to see all of them before they can give the first: those that are made on demand are made then.</summary>
internal sealed partial class Evaluator
{
    private static bool IsOrdering(IMethodSymbol query) => query.Name is "OrderBy" or "OrderByDescending" or "Order" or "OrderDescending" or "Reverse" or "Shuffle";

    /// <summary>Whoever enumerates the sequence makes copies.</summary>
    private bool MakesCopies(Value source) => source is TermValue { Kind: TermKind.Slice or TermKind.Projection } view
        ? view.Data is IInvocationOperation || (view.Kind == TermKind.Projection && IsAcquiringClosure(view[1]) && IsMadeOnDemand(view)) || MakesCopies(view[0])
        : IsAcquiring(source);

    /// <summary>The sequence as it is where its first element is asked for: what has to be seen in whole is made by then.</summary>
    /// <param name="isAsked">All elements are asked for: those that a query passes on are made as well.</param>
    private Value ReadFirst(Value source, IOperation at, bool isAsked = false)
    {
        if (source is not TermValue { Kind: TermKind.Slice or TermKind.Projection } view)
            return source;
        if (view.Data is SliceKind.Ordered)
            return Enumerate(view[0], at);
        if (IsActingFilter(view) && view[0] is not TermValue { Data: SliceKind.Ordered } && !IsDraining(view) && (Underlying(view) is ReferenceValue || (view[1] is TermValue asked && !AsksOwnedForKey(asked) && Acts(view[0], asked, at))))
            return Passing(view[0], view[1], at, view.Depth);
        if (isAsked && view.Data is IInvocationOperation)
            return Enumerate(view, at);
        var read = ReadFirst(view[0], at, isAsked);
        if (read.Equals(view[0]))
            return view;

        // A filter of elements that are there asks them as they stand.
        var over = new TermValue(view.Kind, view.Data, view.Arguments.SetItem(0, read));
        return view.Data is SliceKind.Filter ? Enumerate(over, at) : over;
    }

    /// <summary>The same elements in another order.</summary>
    private Value Reordered(IInvocationOperation call, Value source)
    {
        if (S.Object<ContainerObject>(source) is not { Acquires: null } container)
            return source;
        var ordered = MakeContainer(call.Syntax, container.AllItems, container.IsExact, "ordered");
        if (!container.IsExact && S.Object<ContainerObject>(ordered) is { } made)
            S.Put(made with { IsEmpty = container.IsEmpty, IsNotNull = true });
        Reorder(ordered, isReversed: call.TargetMethod.Name == "Reverse");
        return ordered;
    }
}
