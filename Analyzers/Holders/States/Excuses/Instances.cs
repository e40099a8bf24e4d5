using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells the objects of a class apart. A holder is a field, so all of them seem to have the payload.</summary>
internal sealed class Instances(IReadOnlyList<Chain> chains, FlowGraph graph, Solver solver, PassedFields passed)
{
    private readonly Dictionary<AccessSlot, HashSet<FlowCall>> _callsThatFill = [];
    private readonly Dictionary<AccessSlot, HashSet<ISymbol>> _filledTypes = [];

    /// <summary>What an entry refers to can be a part of its cache, such as a pool. It can also be a service that outlives the entry.</summary>
    public bool IsLinkedFromEntry(Chain chain) => solver.LinksCachedObjects(chain.Arrival.Step);

    /// <summary>
    /// <c>_parts.Add(new Part(this))</c>, <c>page.Owner = list</c>: the way from the field to the bytes leaves a class and returns to it.
    /// It may be a cycle, which keeps nothing that a cache or an earlier holder does not keep.
    /// </summary>
    public bool MayReferBack(Chain chain)
    {
        if (chain is not { Arrival.Field: { Field.IsStatic: false } field, Payload: { IsCopy: false, Path: { } path } })
            return false;

        var classes = path
            .Slots.Prepend(field)
            .Select(slot => slot.Field?.ContainingType)
            .Append(chain.Payload.Entry?.Type)
            .OfType<ITypeSymbol>()
            .ToList();
        if (chain.Start is HolderScope)
            return Enumerable.Range(0, classes.Count).Any(start => ReturnsToFirst([.. classes.Skip(start)]));

        // Without an earlier holder, only the cached object itself keeps nothing more by such a reference.
        return chain.Payload.Entry is not null && ReturnsToFirst(classes);
    }

    /// <summary>A link to the same class, as in a list, leads to another object. So another class must lie in between.</summary>
    private bool ReturnsToFirst(List<ITypeSymbol> classes)
    {
        var first = graph.Shapes.Of(classes[0]);
        return classes.SkipWhile(first.MayBe).Any(first.MayBe);
    }

    /// <summary><c>target.Items.Add(source.Items[0])</c> takes no memory outside the cache if the target is cached too.</summary>
    public SyntaxNode? MoveBetweenEntries(Chain chain)
    {
        if (chain is not { Arrival.Field: { } holder, Payload.IsCopy: false })
            return null;
        var accesses = chain
            .Links.Where(link => link.Step.Edge is { Kind: EdgeKind.Load } load && load.Slot == holder)
            .ToList();
        var staysInEntries =
            accesses is [{ Role: LinkRole.Move }, .., { Role: LinkRole.Origin }]
            && accesses.TrueForAll(access => solver.CachedObjects.Contains(access.Step.Edge!.From));

        return staysInEntries ? accesses[0].Syntax : null;
    }

    /// <summary>
    /// <c>_replies.Put(copy); _requests.Put(received); Keep(_requests.Take());</c>: the chain reads an object that is filled in the
    /// same way, but never with payload.
    /// </summary>
    public SyntaxNode? ReadOfOtherObject(Chain chain)
    {
        if (
            chain.Start is not HolderScope { Holder: var holder }
            || CallsOn(holder, chain).FirstOrDefault() is not { } read
        )
            return null;

        var fills = _callsThatFill.GetOrCompute(holder, _ =>
            [.. chains.Where(store => store.Arrival.Field == holder).SelectMany(store => CallsOn(holder, store))]
        );
        var ownFills = graph
            .UsesOf(ReceiverOf(read)!, EdgeKind.Load)
            .SelectMany(load => load.To.ArgumentOf, (_, use) => use.Call)
            .Where(call => fills.Any(fill => SymbolFacts.Same(fill.Method, call.Method)))
            .ToList();
        return ownFills is [] || ownFills.Exists(fills.Contains) ? null : read.Syntax;
    }

    /// <summary>
    /// <c>Map&lt;Page&gt;</c> and <c>Map&lt;Name&gt;</c> share their fields, but no object. The chain leaves one of them, and the bytes
    /// were only seen to enter the other.
    /// </summary>
    public SyntaxNode? ReadOfOtherTypeArgument(Chain chain)
    {
        if (
            chain.Start
            is not HolderScope
            {
                Holder: { Field: { IsStatic: false, ContainingType: { IsGenericType: true } owner } } holder
            }
        )
            return null;
        if (chain.Exits.FirstOrDefault(IsOnClosedType) is not { } read)
            return null;

        var filledTypes = _filledTypes.GetOrCompute(holder, _ =>
            new(
                from store in chains
                where store.Arrival.Field == holder && passed.HasPayloadAtStart(store)
                from part in passed.HistoryOf(store)
                from link in part.Links
                where link is { Role: LinkRole.Call, Call: { } call } && IsOnClosedType(call)
                select link.Call!.Method.ContainingType,
                SymbolEqualityComparer.Default
            )
        );
        return filledTypes.Count == 0 || filledTypes.Contains(read.Method.ContainingType) ? null : read.Syntax;

        bool IsOnClosedType(FlowCall call) =>
            SymbolFacts.Same(call.Method.ContainingType, owner)
            && !call.Method.ContainingType.TypeArguments.Any(argument => argument is ITypeParameterSymbol);
    }

    /// <summary>The calls of a chain whose receiver is a field with an object of the holder's class.</summary>
    private static IEnumerable<FlowCall> CallsOn(AccessSlot holder, Chain chain) =>
        chain
            .Links.Select(link => link.Call)
            .OfType<FlowCall>()
            .Where(call =>
                ReceiverOf(call) is not null && call.Arguments[0]!.Shape.MayBe(holder.Field!.ContainingType)
            );

    private static AccessSlot? ReceiverOf(FlowCall call) =>
        call.Arguments[0]?.In is [{ Kind: EdgeKind.Load, Slot: { Field: not null } field }, ..] ? field : null;
}
