using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>What an object disposes with itself, <c>Dispose(); return lease.Count;</c>, is not to be read after that.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What was read out of an owner, <c>var entries = ready.Entries;</c>, is released with it.</summary>
    private void ReleaseInside(Value owner, IMethodSymbol release)
    {
        foreach (var member in OwnedFieldsOf(release.ContainingType).Select(Storing))
        {
            if (S.Object<CopyObject>(S.Get(Variable.Of(owner, member))) is { } copy)
                S.Put(AsReleasedBy(release, member, copy) ?? copy);
        }
    }

    /// <summary>An owner's own disposal is its release, <c>catch { Dispose(); throw; }</c>, and does not fail either.</summary>
    private bool DisposesOwner(IMethodSymbol method, Value? receiver) => Value.This.Equals(receiver) && IsDisposal(method) && !Frame.Root.IsOwnerRun && OwnedFieldsOf(TypeDisposedBy(method, receiver)).Any();

    /// <summary>A disposal that the object has inherited comes to what it overrides, and so to its own fields.</summary>
    private INamedTypeSymbol TypeDisposedBy(IMethodSymbol disposal, Value? receiver) =>
        Value.This.Equals(receiver) && disposal.Parameters.IsEmpty && Frame.Root.Owner.ContainingType is { } own && IsOwn(disposal, own) ? own : disposal.ContainingType;

    /// <summary>The one copy in an owned member after a disposal that releases it by name; null where that is not known of it.</summary>
    private CopyObject? AsReleasedBy(IMethodSymbol disposal, ISymbol owned, CopyObject copy) =>
        copy is { IsMany: false, Release: ReleaseStates.Owned or ReleaseStates.Moved } && Context.Graphs.DisposedBy(disposal).Contains(owned.Name) ? copy.LeftToOwner() with { Release = ReleaseStates.Released } : null;
}
