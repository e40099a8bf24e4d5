using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>
/// Recognizes a queue of the program's own by its shape: one method takes an element, and one gives an element of the same type
/// in an <c>out</c> parameter. That matters only if a counter changes with these calls.
/// </summary>
internal static class OwnQueues
{
    public static bool IsQueue(ITypeSymbol type) =>
        !FrameworkTypes.IsSystem(type) && type.IsReferenceType && MethodsOf(type) is not null;

    /// <summary>The model for a call of one of the two methods. Null for any other.</summary>
    public static Model? ModelOf(IMethodSymbol method)
    {
        if (!(IsPut(method) || IsTake(method)) || MethodsOf(method.ContainingType) is not var (put, take))
            return null;
        var member =
            SymbolFacts.Same(method, take) ? "Queue.TryDequeue"
            : SymbolFacts.Same(method, put) ? "BlockingCollection.TryAdd"
            : null;
        return member is null ? null : ModelTable.Shipped.FindCounted(member, ["this", "T"]);
    }

    private static (IMethodSymbol Put, IMethodSymbol Take)? MethodsOf(ITypeSymbol type)
    {
        var methods = type.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method => method.DeclaredAccessibility != Accessibility.Private)
            .ToList();
        return
            methods.FindAll(IsTake) is [var take]
            && methods.FindAll(method =>
                IsPut(method) && SymbolFacts.Same(method.Parameters[0].Type, take.Parameters[0].Type)
            )
                is [var put]
            ? (put, take)
            : null;
    }

    private static bool IsTake(IMethodSymbol method) =>
        method
            is {
                IsStatic: false,
                ReturnType.SpecialType: SpecialType.System_Boolean,
                Parameters: [{ RefKind: RefKind.Out }]
            };

    private static bool IsPut(IMethodSymbol method) =>
        method
            is {
                IsStatic: false,
                MethodKind: MethodKind.Ordinary,
                Parameters: [{ RefKind: RefKind.None or RefKind.In }]
            }
        && method.ReturnType.SpecialType is SpecialType.System_Boolean or SpecialType.System_Void;
}
