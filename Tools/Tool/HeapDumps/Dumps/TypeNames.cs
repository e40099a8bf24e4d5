using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Runtime.InteropServices;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Reads the names of types from the metadata in a dump. ClrMD's own names have type arguments, and lack the arity.</summary>
internal sealed class TypeNames(DumpMemory memory) : IDisposable
{
    private readonly Dictionary<ulong, MetadataReaderProvider?> _ofModules = [];

    /// <summary>Those of which a name was needed. The names of their types and fields are wrong or empty.</summary>
    public List<ClrModule> ModulesWithoutMetadata { get; } = [];

    public static string AssemblyOf(ClrModule module) => Path.GetFileNameWithoutExtension(module.Name) ?? "";

    /// <summary>Splits <c>Jobs+&lt;&gt;c+&lt;&lt;Fire&gt;b__0&gt;d</c> into the user's class and the innermost generated one.</summary>
    /// <remarks>A file-local class has a generated name too, but it is not nested.</remarks>
    public static (string Written, string? Generated) Split(string type) =>
        type.IndexOf("+<", StringComparison.Ordinal) is >= 0 and var end
            ? (type[..end], type[(type.LastIndexOf('+') + 1)..])
            : (type, null);

    /// <summary>Such as <c>Shop.Outer`1+Inner</c>.</summary>
    public string Of(ClrType type)
    {
        var row = type.MetadataToken & 0xFFFFFF;
        return
            !type.IsArray && MetadataOf(type.Module) is { } metadata && row > 0 && row <= metadata.TypeDefinitions.Count
            ? NameOf(metadata, MetadataTokens.TypeDefinitionHandle(row))
            : type.Name ?? "";
    }

    public void Dispose()
    {
        foreach (var provider in _ofModules.Values)
            provider?.Dispose();
    }

    private static string NameOf(MetadataReader metadata, TypeDefinitionHandle handle)
    {
        var type = metadata.GetTypeDefinition(handle);
        var name = metadata.GetString(type.Name);
        return type.IsNested ? $"{NameOf(metadata, type.GetDeclaringType())}+{name}"
            : type.Namespace.IsNil ? name
            : $"{metadata.GetString(type.Namespace)}.{name}";
    }

    private MetadataReader? MetadataOf(ClrModule module)
    {
        if (!_ofModules.TryGetValue(module.Address, out var provider))
        {
            _ofModules[module.Address] = provider = Load(module);
            if (provider is null && !module.IsDynamic)
                ModulesWithoutMetadata.Add(module);
        }

        return provider?.GetMetadataReader();
    }

    /// <summary>Null for a module that the program has emitted, or whose metadata the dump lacks.</summary>
    private MetadataReaderProvider? Load(ClrModule module)
    {
        if (module.IsDynamic || module.MetadataLength is 0 or > int.MaxValue)
            return null;
        var image = new byte[module.MetadataLength];
        return memory.Read(module.MetadataAddress, image)
            ? MetadataReaderProvider.FromMetadataImage(ImmutableCollectionsMarshal.AsImmutableArray(image))
            : null;
    }
}
