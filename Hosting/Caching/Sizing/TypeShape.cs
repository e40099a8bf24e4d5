using System.Collections.Immutable;
using System.Reflection;

namespace MemTrace.Hosting;

/// <summary>What a walk needs to know about the objects of one type. Thread-safe.</summary>
internal sealed class TypeShape : TypeLayout
{
    private const int FirstSearches = 4;
    private const int MillisecondsBetweenSearches = 5000;

    private readonly bool _isTask;

    // The field of a Lazy<T> that is null once the value exists.
    private readonly FieldInfo? _lazyState;
    private WeakReference? _singleton;
    private bool _isReported;
    private long _searches;
    private long _nextSearchAt;

    public TypeShape(Type type, ServiceTypes services, bool mayCompile)
        : base(type, mayCompile)
    {
        (Type, IsCollectible) = (type, type.IsCollectible);
        Role = services.RoleOf(type);
        _isTask = type.IsAssignableTo(typeof(Task));
        FieldInfo[] fields = mayCompile ? [.. HeapLayout.FieldsOf(type)] : [];
        _lazyState = Array.Find(fields, IsLazyState);
        IsPersistentNode =
            type.Namespace == typeof(ImmutableList).Namespace && fields.Any(field => field.FieldType == type);
    }

    public Type Type { get; }

    public bool IsCollectible { get; }

    /// <summary>Whether it is a node of an immutable collection. Versions of the collection can share any subtree.</summary>
    public bool IsPersistentNode { get; }

    /// <summary>Whether one of its objects has had a <see cref="SharedObject"/>. Until then, none needs a lookup.</summary>
    public bool WasShared { get; set; }

    public DriftSampler Sampler { get; } = new();

    public ServiceRole Role { get; }

    /// <summary>Whether an unknown object of the type is worth a new search for singletons. After a few, it is probably data.</summary>
    public bool TryClaimSearch()
    {
        long now = Environment.TickCount64;
        if (_searches >= FirstSearches && now < _nextSearchAt)
            return false;

        (_searches, _nextSearchAt) = (_searches + 1, now + MillisecondsBetweenSearches);
        return true;
    }

    /// <summary>Whether the object is a task or a <see cref="Lazy{T}"/> whose result is still to come.</summary>
    public bool IsUnfinished(object value) =>
        _isTask ? !((Task)value).IsCompleted : _lazyState?.GetValue(value) is not null;

    /// <summary>Succeeds for one living object of the type at a time.</summary>
    public bool TryClaimSingleton(object value)
    {
        WeakReference? last = _singleton;
        return last is not { IsAlive: true } && Interlocked.CompareExchange(ref _singleton, new(value), last) == last;
    }

    /// <summary>Succeeds once, so that the log names a type once.</summary>
    public bool TryClaimReport() => !_isReported && !Interlocked.Exchange(ref _isReported, true);

    private static bool IsLazyState(FieldInfo field) =>
        field is { Name: "_state", DeclaringType: { IsGenericType: true } owner }
        && owner.GetGenericTypeDefinition() == typeof(Lazy<>);
}
