using System.Reflection;
using System.Runtime;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>An owner and its function, held so that the owner can be collected. A mutable struct: keep it in a field.</summary>
/// <remarks>
/// A function may lead to its owner: through a variable that it captures, or through the static fields of a collectible
/// assembly. Only the owner may then keep it alive, which takes a dependent handle. Every collection visits all of those, so any
/// other function is held directly, beside a weak handle.
/// </remarks>
internal struct WeakCall<TValue>
{
    // Invariant: until Free, either the first is allocated, or the second is and has a function.
    private DependentHandle _dependent;
    private GCHandle _weakOwner;
    private OwnerFunction<TValue>? _function;

    public readonly bool IsAllocated => _function is not null || _dependent.IsAllocated;

    public static WeakCall<TValue> Create<TOwner>(TOwner owner, Func<TOwner, TValue> function)
        where TOwner : class
    {
        var untyped = OwnerFunction<TValue>.Of(function);
        return MayLeadToOwner(function)
            ? new() { _dependent = new DependentHandle(owner, untyped) }
            : new() { _weakOwner = GCHandle.Alloc(owner, GCHandleType.Weak), _function = untyped };
    }

    /// <summary>The owner is null once it is collected. The handle must be allocated.</summary>
    public readonly (object? Owner, OwnerFunction<TValue>? Function) Resolve()
    {
        if (_function is not null)
            return (_weakOwner.Target, _function);

        (object? owner, object? function) = _dependent.TargetAndDependent;
        return (owner, (OwnerFunction<TValue>?)function);
    }

    public void Free()
    {
        _dependent.Dispose();
        if (_function is not null)
            _weakOwner.Free();
        _function = null;
    }

    public static bool MayLeadToOwner<TOwner>(Func<TOwner, TValue> function)
    {
        bool mayCapture =
            function.GetInvocationList().Length > 1
            || (function.Target is { } target && !IsLambdaCache(target.GetType()));
        return mayCapture || (RuntimeFeature.IsDynamicCodeSupported && IsCollectible(function));
    }

    // C# puts the lambdas that capture nothing in a class without instance fields: <>c, or <>c__1 for a generic method.
    // Native AOT keeps no list of fields, so the name decides. An unknown name costs only time.
    private static bool IsLambdaCache(Type type) =>
        type.Name is "<>c" or ['<', '>', 'c', '_', '_', >= '0' and <= '9', ..];

    private static bool IsCollectible<TOwner>(Func<TOwner, TValue> function) =>
        typeof(TOwner).IsCollectible
        || function.GetType().IsCollectible
        || (function.Target?.GetType() ?? (MemberInfo)function.Method).IsCollectible;
}
