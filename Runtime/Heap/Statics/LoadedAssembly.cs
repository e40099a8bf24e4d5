using System.Reflection;
using System.Reflection.Metadata;

namespace MemTrace;

/// <summary>The metadata of one assembly, with the definitions that its references lead to. It keeps the assembly alive. Not thread-safe.</summary>
/// <param name="assembly">The assembly.</param>
/// <param name="metadata">Its metadata.</param>
/// <param name="findReferenced">Finds an assembly by its simple name, if that is loaded.</param>
internal sealed class LoadedAssembly(
    Assembly assembly,
    MetadataReader metadata,
    Func<string, LoadedAssembly?> findReferenced
)
{
    // Assemblies of different versions can forward a type to each other.
    private const int MaxForwards = 8;

    private readonly Dictionary<EntityHandle, DefinedType?> _resolved = [];

    // The types that are not nested, and those that it forwards.
    private Dictionary<(string Namespace, string Name), EntityHandle>? _byName;

    public Assembly Assembly => assembly;

    public MetadataReader Metadata => metadata;

    /// <summary>Null if an assembly on the way to the definition is not loaded.</summary>
    public DefinedType? Resolve(EntityHandle type)
    {
        if (type.Kind == HandleKind.TypeDefinition)
            return new(this, (TypeDefinitionHandle)type);
        if (type.Kind != HandleKind.TypeReference)
            return null;

        if (!_resolved.TryGetValue(type, out DefinedType? defined))
            _resolved[type] = defined = Follow(metadata.GetTypeReference((TypeReferenceHandle)type));
        return defined;
    }

    private DefinedType? Follow(TypeReference type)
    {
        string name = metadata.GetString(type.Name);
        return type.ResolutionScope.Kind == HandleKind.TypeReference
            ? Resolve(type.ResolutionScope)?.FindNested(name)
            : AssemblyOf(type.ResolutionScope)?.Find(metadata.GetString(type.Namespace), name);
    }

    private LoadedAssembly? AssemblyOf(EntityHandle scope) =>
        scope.Kind == HandleKind.AssemblyReference
            ? findReferenced(metadata.GetString(metadata.GetAssemblyReference((AssemblyReferenceHandle)scope).Name))
            : this;

    private DefinedType? Find(string @namespace, string name, int forwards = 0)
    {
        EntityHandle found = (_byName ??= IndexNames()).GetValueOrDefault((@namespace, name));
        return found.Kind == HandleKind.AssemblyReference && forwards < MaxForwards
            ? AssemblyOf(found)?.Find(@namespace, name, forwards + 1)
            : Resolve(found);
    }

    private Dictionary<(string, string), EntityHandle> IndexNames()
    {
        Dictionary<(string, string), EntityHandle> index = [];
        foreach (TypeDefinitionHandle handle in metadata.TypeDefinitions)
        {
            if (metadata.GetTypeDefinition(handle) is { IsNested: false } type)
                index[(metadata.GetString(type.Namespace), metadata.GetString(type.Name))] = handle;
        }

        foreach (ExportedType type in metadata.ExportedTypes.Select(metadata.GetExportedType))
        {
            if (type.IsForwarder)
                index[(metadata.GetString(type.Namespace), metadata.GetString(type.Name))] = type.Implementation;
        }

        return index;
    }
}

/// <summary>A type in the metadata of a loaded assembly. The runtime need not have loaded the type.</summary>
internal sealed record DefinedType(LoadedAssembly Owner, TypeDefinitionHandle Handle)
{
    public MetadataReader Metadata => Owner.Metadata;

    public TypeDefinition Definition => Metadata.GetTypeDefinition(Handle);

    /// <summary>Its base class and its interfaces.</summary>
    public IEnumerable<EntityHandle> Parents =>
        Definition
            .GetInterfaceImplementations()
            .Select(one => Metadata.GetInterfaceImplementation(one).Interface)
            .Prepend(Definition.BaseType)
            .Where(parent => !parent.IsNil);

    public IEnumerable<MethodDefinition> VirtualMethods =>
        Definition
            .GetMethods()
            .Select(Metadata.GetMethodDefinition)
            .Where(method => (method.Attributes & MethodAttributes.Virtual) != 0);

    public DefinedType? FindNested(string name) =>
        Definition
            .GetNestedTypes()
            .Where(nested => Metadata.StringComparer.Equals(Metadata.GetTypeDefinition(nested).Name, name))
            .Select(nested => new DefinedType(Owner, nested))
            .FirstOrDefault();
}
