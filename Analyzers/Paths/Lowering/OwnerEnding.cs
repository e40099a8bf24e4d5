using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Knows which members end the life of an owner, and what the others must leave in its fields.</summary>
internal static class OwnerEnding
{
    /// <summary>In an owner without a disposal, a member such as <c>Stop()</c> may be the last one that is called.</summary>
    public static Boundary BoundaryAfter(this IMethodSymbol member, LoweringContext context)
    {
        if (member.IsStatic || context.TypeOf(member.ContainingType).HasEnding)
            return Boundary.Kept;

        // A member with arguments more likely deals with one element of a collection than with all of them.
        return member.Parameters.All(parameter => parameter.Type.IsCancellationToken())
            ? Boundary.KeptOrEnded
            : Boundary.KeptOrEmptied;
    }

    /// <summary>Whether the member is meant to meet the obligations of its object's fields.</summary>
    public static bool EndsOwner(this IMethodSymbol method, LoweringContext context) =>
        method.IsDisposal()
        || method.IsCloseOverride()
        || method.MethodKind == MethodKind.Destructor
        || context.Contracts.For(method) is { ReportsReceiver: not null } or { ReleasesReceiver: true }
        || IsHookOfDisposal(context, method);

    /// <summary>A virtual member that users cannot call, and that only a disposal and its own overrides do call.</summary>
    private static bool IsHookOfDisposal(LoweringContext context, IMethodSymbol method)
    {
        if (method.OverriddenMethod is { } overridden)
            return IsHookOfDisposal(context, overridden.OriginalDefinition);
        var isHook =
            method is { DeclaredAccessibility: not Accessibility.Public, ContainingType.TypeKind: TypeKind.Class }
            && (method.IsVirtual || method.IsAbstract);

        // Names rule out nearly all members, so that their callers need not be bound.
        var isNamedByDisposal =
            isHook && context.Index.Mentioning(method, onlyOwnType: true).Any(user => user.IsDisposal());
        var callers = isNamedByDisposal ? context.Index.CallersOf(method).Members : [];
        return callers.Exists(caller => caller.IsDisposal())
            && callers.TrueForAll(caller => caller.IsDisposal() || (caller.IsOverride && caller.Name == method.Name));
    }
}
