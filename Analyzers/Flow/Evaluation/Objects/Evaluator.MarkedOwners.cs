using System;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Owners that only a marked constructor, or another marked member, makes copies: nothing reports or releases one but its disposal. That needs no mark, as it has to discharge the owned fields anyway.
/// </summary>
internal sealed partial class Evaluator
{
    /// <returns>What the disposal gives; null of any other call.</returns>
    private Value? DisposeMarkedOwner(IMethodSymbol method, Value? receiver, IOperation call)
    {
        if (S.Object<CopyObject>(receiver) is not { IsBorrowed: false } owner || MemberNames.LastPart(method.Name) is not ("Dispose" or "DisposeAsync") || !(IsDischargedByDisposal(owner.Site.Type) || (owner.Site.HasReleaseHalf && IsOnlyDisposable(owner.Site.Type))))
            return null;
        foreach (var portion in AmountValue.Split(MemoryPortion.All).Where(portion => (owner[portion] & (PortionStates.Pending | PortionStates.Owned)) != 0))
            Report(receiver, portion, call);
        if (owner.Site.HasReleaseHalf)
            Release(receiver, call);
        return method.ReturnsVoid ? Value.Null : new TermValue(TermKind.Task, null, Value.Null);
    }

    private bool IsDischargedByDisposal(ITypeSymbol type) =>
        type is INamedTypeSymbol { DeclaringSyntaxReferences.IsEmpty: false } owner && !Contracts.IsReportable(owner) && !Contracts.HasReleaseHalf(owner) && OwnedFieldsOf(owner).Any() &&
        owner.AllInterfaces.Any(disposable => disposable.Name is nameof(IDisposable) or "IAsyncDisposable");

    /// <summary><c>[OwnsMemory(None)] IDisposable pin</c>: only the release is left, and nothing but a disposal can be that.</summary>
    private static bool IsOnlyDisposable(ITypeSymbol type) => type is ITypeParameterSymbol { ConstraintTypes: [var bound] }
        ? IsOnlyDisposable(bound)
        : type.Name is nameof(IDisposable) or "IAsyncDisposable" && IsSystem(type);

    private bool ReleasesWhatItOwns(ITypeSymbol type) =>
        IsDischargedByDisposal(type) && OwnedFieldsOf((INamedTypeSymbol)type).Any(field => Contracts.HasReleaseHalf(Context.Shapes.OfOwned(field.Type).Innermost.Type));
}
