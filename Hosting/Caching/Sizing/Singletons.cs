using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Hosting;

/// <summary>The objects that the host's container keeps alive. Thread-safe.</summary>
/// <remarks>
/// To ask the container would create services. So a search follows the fields of the container's own objects, whatever
/// their names, and stops at all others. It is repeated, because singletons are created at their first use.
/// </remarks>
internal sealed class Singletons(IServiceProvider root, MemoryCacheRegistration registration, TypeShapeCache shapes)
{
    private volatile HashSet<object> _found = new(ReferenceEqualityComparer.Instance);

    // Empty unless the container is one that the search cannot read.
    private volatile HashSet<Type> _presumedTypes = [];

    public bool Contains(object value) => _found.Contains(value);

    /// <summary>Whether the type must stand in for the identity.</summary>
    public bool IsPresumed(Type type) => _presumedTypes.Contains(type);

    public void Refresh()
    {
        HashSet<object> found = new Search(shapes).Run(root);

        // The registration is a singleton itself, so a search that works has found it.
        if (!found.Contains(registration))
            _presumedTypes = [.. registration.Services.Select(OwnClassOf).OfType<Type>()];
        found.UnionWith(registration.Services.Select(InstanceOf).OfType<object>());
        _found = found;
    }

    private static object? InstanceOf(ServiceDescriptor service) =>
        service.IsKeyedService ? service.KeyedImplementationInstance : service.ImplementationInstance;

    // One dictionary that is registered as a singleton says nothing about the others.
    private static Type? OwnClassOf(ServiceDescriptor service)
    {
        Type type = service.ImplementationType ?? service.ServiceType;
        bool isCreatedOnce =
            service is { Lifetime: ServiceLifetime.Singleton, IsKeyedService: false, ImplementationInstance: null };
        bool isGeneralPurpose = type.IsArray || type.Namespace?.Split('.')[0] == nameof(System);
        return isCreatedOnce && !isGeneralPurpose ? type : null;
    }

    private sealed class Search(TypeShapeCache shapes) : IReferenceVisitor
    {
        private readonly HashSet<object> _found = new(ReferenceEqualityComparer.Instance);
        private readonly Stack<object> _work = [];

        public HashSet<object> Run(object root)
        {
            Visit(root, field: 0);
            while (_work.TryPop(out object? part))
            {
                for (int index = 0; index < ((part as Array)?.Length ?? 1); index++)
                    shapes.Of(part).Reader?.Invoke(part, index, this);
            }

            return _found;
        }

        public void Visit(object? value, int field)
        {
            if (value is not null && _found.Add(value) && IsOfContainer(value.GetType()))
                _work.Push(value);
        }

        // This includes collections of the container's types.
        private static bool IsOfContainer(Type type) =>
            type.GetElementType() is { } element
                ? IsOfContainer(element)
                : type.Assembly == typeof(ServiceProvider).Assembly || type.GenericTypeArguments.Any(IsOfContainer);
    }
}
