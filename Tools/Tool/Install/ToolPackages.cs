using System.Reflection;

namespace MemTrace.Tool.Install;

/// <summary>The packages that belong to this tool.</summary>
internal static class ToolPackages
{
    public const string Runtime = "MemTrace";
    public const string Analyzers = "MemTrace.Analyzers";
    public const string Hosting = "MemTrace.Hosting";

    /// <summary>The tool's own, without the commit that a release build appends.</summary>
    public static string Version { get; } =
        typeof(ToolPackages)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+')[0];

    public static string FileNameOf(string package) => $"{package}.{Version}.nupkg";
}
