using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>The shape of each type that was met. It keeps no assembly from unloading. Thread-safe.</summary>
internal sealed class TypeShapes(ServiceTypes services, bool mayCompile)
{
    private readonly ConditionalWeakTable<Type, TypeShape> _shapes = [];
    private readonly TypeShape _string = new(typeof(string), isService: false, mayCompile);

    public TypeShape Of(object value) =>
        value is string
            ? _string
            : _shapes.GetOrAdd(value.GetType(), static (type, shapes) => shapes.Create(type), this);

    private TypeShape Create(Type type)
    {
        try
        {
            return new TypeShape(type, services.Contains(type), mayCompile);
        }
        catch (Exception exception) when (exception is TypeLoadException or IOException)
        {
            // A field can have a type from an optional assembly that is not deployed.
            return new TypeShape(type, services.Contains(type), mayCompile: false);
        }
    }
}
