using System.Reflection;
using System.Reflection.Metadata;

namespace MemTrace;

/// <summary>Reads the metadata of a loaded assembly.</summary>
/// <remarks>
/// Reflection would load each assembly that a signature names, and raise the program's <c>TypeResolve</c> handlers. The pointer
/// is safe because the runtime keeps the metadata in place while the assembly is alive, and the reader checks its bounds.
/// </remarks>
internal static class AssemblyMetadata
{
    /// <param name="assembly">The assembly.</param>
    /// <param name="read">It must not keep the reader.</param>
    /// <returns>Null for a dynamic assembly.</returns>
    public static T? Read<T>(Assembly assembly, Func<MetadataReader, T> read)
        where T : class
    {
        T? result = Open(assembly) is { } metadata ? read(metadata) : null;
        GC.KeepAlive(assembly);
        return result;
    }

    /// <summary>The caller must keep the assembly alive while it uses the result. Null for a dynamic assembly.</summary>
    public static unsafe MetadataReader? Open(Assembly assembly) =>
        assembly.TryGetRawMetadata(out byte* start, out int length) ? new MetadataReader(start, length) : null;

    /// <summary>The name of an attribute's class. It is empty if that is generic.</summary>
    public static (StringHandle Namespace, StringHandle Name) TypeOf(MetadataReader metadata, CustomAttribute attribute)
    {
        EntityHandle constructor = attribute.Constructor;
        EntityHandle type =
            constructor.Kind == HandleKind.MemberReference
                ? metadata.GetMemberReference((MemberReferenceHandle)constructor).Parent
                : metadata.GetMethodDefinition((MethodDefinitionHandle)constructor).GetDeclaringType();
        return type.Kind switch
        {
            HandleKind.TypeReference when metadata.GetTypeReference((TypeReferenceHandle)type) is var imported => (
                imported.Namespace,
                imported.Name
            ),
            HandleKind.TypeDefinition when metadata.GetTypeDefinition((TypeDefinitionHandle)type) is var own => (
                own.Namespace,
                own.Name
            ),
            _ => default,
        };
    }
}
