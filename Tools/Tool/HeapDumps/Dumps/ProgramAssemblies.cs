using System.Runtime.InteropServices;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Tells the assemblies of a program from the .NET libraries, where no solution does.</summary>
internal static class ProgramAssemblies
{
    private const string FrameworksFolder = "shared";

    /// <summary>A self-contained program has the libraries in its own folder, so the names in the installed frameworks count too.</summary>
    public static HashSet<string> In(ClrRuntime runtime)
    {
        var installed = InstalledNames().ToHashSet();
        return
        [
            .. from module in runtime.EnumerateModules()
            where !module.IsDynamic && !IsInFramework(module.Name)
            let name = TypeNames.AssemblyOf(module)
            where name is not "" && !installed.Contains(name) && !KnownAssemblies.IsRuntime(name)
            select name,
        ];
    }

    /// <summary>As in <c>shared/Microsoft.NETCore.App/10.0.0/System.Linq.dll</c>.</summary>
    private static bool IsInFramework(string? file) =>
        file?.Split('/', '\\') is [.., FrameworksFolder, var framework, _, _]
        && framework.EndsWith(".App", StringComparison.Ordinal);

    private static IEnumerable<string> InstalledNames()
    {
        var own = new DirectoryInfo(RuntimeEnvironment.GetRuntimeDirectory());
        var folder = own.Parent?.Parent is { Name: FrameworksFolder } all ? all : own;
        return folder
            .EnumerateFiles("*.dll", SearchOption.AllDirectories)
            .Select(file => Path.GetFileNameWithoutExtension(file.Name));
    }
}
