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
    public static unsafe T? Read<T>(Assembly assembly, Func<MetadataReader, T> read)
        where T : class
    {
        T? result = assembly.TryGetRawMetadata(out byte* start, out int length)
            ? read(new MetadataReader(start, length))
            : null;
        GC.KeepAlive(assembly);
        return result;
    }
}
