using System.Reflection;

namespace MemTrace.Testing;

/// <summary>Where this test assembly was built from.</summary>
public static class Repository
{
    public static string Folder { get; } = Path.GetFullPath(Metadata("RepositoryFolder"));

    public static string Configuration { get; } = Metadata("Configuration");

    /// <summary>Where the build restored its packages.</summary>
    public static string PackageCache { get; } = Metadata("PackageCache");

    /// <summary>The compiler server of the SDK.</summary>
    public static string CompilerServer { get; } = Metadata("CompilerServer");

    private static string Metadata(string key) => typeof(Repository).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(attribute => attribute.Key == key)
        .Value!;
}
