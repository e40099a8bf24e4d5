using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>What a walk needs to know about the objects of one type. Thread-safe.</summary>
internal sealed class TypeShape
{
    private readonly long _objectBytes;

    // Zero unless the type is an array.
    private readonly int _elementBytes;
    private readonly bool _isTask;
    private readonly bool _isServiceType;
    private readonly object[] _services;

    // The field of a Lazy<T> that is null once the value exists.
    private readonly FieldInfo? _lazyState;
    private WeakReference? _singleton;
    private bool _isReported;

    public TypeShape(Type type, ServiceTypes services, bool mayCompile)
    {
        (Type, IsCollectible) = (type, type.IsCollectible);
        (_isServiceType, _services) = (services.Contains(type), services.InstancesOf(type));
        _isTask = type.IsAssignableTo(typeof(Task));
        FieldInfo[] fields = mayCompile ? [.. HeapLayout.FieldsOf(type)] : [];
        _lazyState = Array.Find(fields, IsLazyState);
        IsPersistentNode =
            type.Namespace == typeof(ImmutableList).Namespace && fields.Any(field => field.FieldType == type);
        Type? element = type.GetElementType();
        _elementBytes = element is null ? 0 : HeapLayout.OfField(element);
        _objectBytes = HeapLayout.OfObject(
            type.IsValueType ? HeapLayout.OfField(type) : fields.Sum(field => HeapLayout.OfField(field.FieldType))
        );

        if (RuntimeFeature.IsDynamicCodeSupported && mayCompile)
        {
            IsLeaf = element is null
                ? !fields.Any(field => HeapLayout.HasReferences(field.FieldType))
                : !HeapLayout.HasReferences(element);
            Reader = IsLeaf ? null : ReferenceReaders.Compile(type);
        }
        else
        {
            // Native AOT keeps no reliable list of fields.
            IsLeaf = type == typeof(string) || IsKnownScalar(element ?? type);
            if (type.IsAssignableTo(typeof(object[])))
                Reader = static (array, index, walk) => walk.Visit(((object?[])array)[index]);
        }
    }

    public Type Type { get; }

    public bool IsCollectible { get; }

    /// <summary>Whether it is a node of an immutable collection. Versions of the collection can share any subtree.</summary>
    public bool IsPersistentNode { get; }

    /// <summary>Whether one of its objects has had a <see cref="SharedObject"/>. Until then, none needs a lookup.</summary>
    public bool WasShared { get; set; }

    public DriftSampler Sampler { get; } = new();

    /// <summary>Whether its objects refer to no others.</summary>
    public bool IsLeaf { get; }

    public bool IsArray => _elementBytes != 0;

    /// <summary>Null for a leaf, and if the references cannot be read.</summary>
    public ReferenceReader? Reader { get; }

    /// <summary>Whether the object belongs to the application, so that a value which refers to it does not pay for it.</summary>
    public bool IsService(object value)
    {
        foreach (object service in _services)
        {
            if (service == value)
                return true;
        }

        return _isServiceType;
    }

    /// <summary>The bytes of the object itself.</summary>
    public long BytesOf(object value) =>
        value is string text ? HeapLayout.OfString(text)
        : IsArray ? HeapLayout.OfArray(((Array)value).LongLength, _elementBytes)
        : _objectBytes;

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

    private static bool IsKnownScalar(Type type) =>
        (type.IsValueType && Type.GetTypeCode(type) != TypeCode.Object)
        || type == typeof(Guid)
        || type == typeof(TimeSpan)
        || type == typeof(DateTimeOffset);
}
