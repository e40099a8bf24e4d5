using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>The shape of each type that was met. It keeps no assembly from unloading. Thread-safe.</summary>
internal sealed class TypeShapeCache(ServiceTypes services, bool mayCompile)
{
    private const int RecentBits = 8;

    // A walk asks for each object, and the weak table is slow.
    private readonly TypeShape?[] _recent = new TypeShape[1 << RecentBits];
    private readonly ConditionalWeakTable<Type, TypeShape> _shapes = [];
    private readonly TypeShape _string = new(typeof(string), services, mayCompile);

    public TypeShape Of(object value) => value is string ? _string : OfType(value.GetType());

    private TypeShape OfType(Type type)
    {
        ref TypeShape? recent = ref _recent[Hashing.Scatter(type.TypeHandle.Value.GetHashCode()) >> (32 - RecentBits)];
        if (recent is { } known && ReferenceEquals(known.Type, type))
            return known;

        TypeShape shape = _shapes.GetOrAdd(type, static (type, shapes) => shapes.Create(type), this);
        if (!shape.IsCollectible)
            recent = shape;
        return shape;
    }

    private TypeShape Create(Type type)
    {
        try
        {
            return new TypeShape(type, services, mayCompile);
        }
        catch (Exception exception) when (exception is TypeLoadException or IOException)
        {
            // A field can have a type from an optional assembly that is not deployed.
            return new TypeShape(type, services, mayCompile: false);
        }
    }
}
