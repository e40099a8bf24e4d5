using System.Reflection;
using System.Reflection.Metadata;
using System.Runtime.Loader;

namespace MemTrace;

/// <summary>Tells from metadata whether the runtime can load a type without loading an assembly. It keeps assemblies alive. Not thread-safe.</summary>
/// <remarks>
/// The runtime loads a type's parents, their type arguments and the structs in its fields. It also resolves the signature of a
/// method that overrides one from another assembly. If one of those is not loaded, the program cannot have used the type.
/// </remarks>
internal sealed class LoadedTypes
{
    private readonly Dictionary<Assembly, LoadedAssembly?> _opened = [];
    private readonly HashSet<DefinedType> _loadable = [];
    private ILookup<string?, Assembly>? _byName;

    /// <summary>Null for a dynamic assembly.</summary>
    public LoadedAssembly? Open(Assembly assembly)
    {
        if (!_opened.TryGetValue(assembly, out LoadedAssembly? opened))
            _opened[assembly] = opened = AssemblyMetadata.Open(assembly) is { } metadata
                ? new(assembly, metadata, name => FindReferenced(assembly, name))
                : null;
        return opened;
    }

    /// <summary>Whether these types of one assembly's metadata need only assemblies that are loaded.</summary>
    public bool AreLoadable(LoadedAssembly owner, SignatureTypes types)
    {
        HashSet<DefinedType> met = [];
        Stack<DefinedType?> pending = new(types.Select(owner.Resolve));
        while (pending.TryPop(out DefinedType? type))
        {
            if (type is null)
                return false;
            if (type.Owner.Assembly == typeof(object).Assembly || _loadable.Contains(type) || !met.Add(type))
                continue;
            if (HasUnresolvedOverride(type))
                return false;

            foreach (EntityHandle part in PartsOf(type))
                pending.Push(type.Owner.Resolve(part));
        }

        _loadable.UnionWith(met);
        return true;
    }

    // The name of a row needs the class around a nested one.
    private static SignatureTypes PartsOf(DefinedType type)
    {
        SignatureTypes parts = type.Definition.IsNested ? [type.Definition.GetDeclaringType()] : [];
        foreach (EntityHandle parent in type.Parents)
            parts.AddType(type.Metadata, parent);
        foreach (FieldDefinition field in type.Definition.GetFields().Select(type.Metadata.GetFieldDefinition))
        {
            bool isConstant = (field.Attributes & FieldAttributes.Literal) != 0;
            if (!isConstant && SignatureTypes.KindOf(type.Metadata, field) == SignatureTypeKind.ValueType)
                field.DecodeSignature(parts, null);
        }

        return parts;
    }

    private static bool HasUnresolvedOverride(DefinedType type)
    {
        SignatureTypes named = [];
        HashSet<string> unresolved = [];
        foreach (MethodDefinition method in type.VirtualMethods)
        {
            named.Clear();
            method.DecodeSignature(named, null);
            if (named.Exists(one => type.Owner.Resolve(one) is null))
                unresolved.Add(type.Metadata.GetString(method.Name).Split('.')[^1]);
        }

        return unresolved.Count > 0
            && AncestorsOf(type)
                .Where(ancestor => ancestor.Owner != type.Owner)
                .SelectMany(
                    ancestor => ancestor.VirtualMethods,
                    (owner, method) => owner.Metadata.GetString(method.Name)
                )
                .Any(unresolved.Contains);
    }

    private static HashSet<DefinedType> AncestorsOf(DefinedType start)
    {
        HashSet<DefinedType> ancestors = [];
        for (Stack<DefinedType> pending = new([start]); pending.TryPop(out DefinedType? type); )
        {
            foreach (EntityHandle handle in type.Parents)
            {
                if (
                    type.Owner.Resolve(SignatureTypes.WithoutArguments(type.Metadata, handle)) is { } parent
                    && ancestors.Add(parent)
                )
                    pending.Push(parent);
            }
        }

        return ancestors;
    }

    // A reference leads to the assembly's own context, or else to the default one.
    private LoadedAssembly? FindReferenced(Assembly from, string name)
    {
        _byName ??= AppDomain
            .CurrentDomain.GetAssemblies()
            .ToLookup(one => one.GetName().Name, StringComparer.OrdinalIgnoreCase);
        return (FindIn(AssemblyLoadContext.GetLoadContext(from)) ?? FindIn(AssemblyLoadContext.Default)) is { } found
            ? Open(found)
            : null;

        Assembly? FindIn(AssemblyLoadContext? context) =>
            _byName[name].FirstOrDefault(one => AssemblyLoadContext.GetLoadContext(one) == context);
    }
}
