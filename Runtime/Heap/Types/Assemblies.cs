using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Tells the classes of the program, with its packages, from those of the shared frameworks and MemTrace.</summary>
/// <remarks>A folder would not tell, because a self-contained program has all assemblies in one, or in one file.</remarks>
internal static class Assemblies
{
    // The first row that fits decides. Anyone can use such a name, so the key must fit too.
    private static readonly (string Prefix, Origin Origin)[] s_frameworks =
    [
        ("Microsoft.Extensions.Caching.", Origin.MemoryCache),
        ("Microsoft.Extensions.Primitives", Origin.Library),
        ("Microsoft.Extensions.", Origin.Services),
        ("Microsoft.AspNetCore", Origin.Services),
        ("Microsoft.JSInterop", Origin.Services),
        ("Microsoft.Net.Http.", Origin.Library),
        ("Microsoft.Win32.", Origin.Library),
        ("Microsoft.CSharp", Origin.Library),
        ("Microsoft.VisualBasic", Origin.Library),
        ("Presentation", Origin.Library),
        ("WindowsBase", Origin.Library),
        ("System.", Origin.Library),
    ];

    private static readonly string[] s_frameworkKeys =
    [
        "7CEC85D7BEA7798E",
        "B03F5F7F11D50A3A",
        "B77A5C561934E089",
        "CC7B13FFCD2DDD51",
        "ADB9793829DDAE60",
        "31BF3856AD364E35",
    ];

    private static readonly ConditionalWeakTable<Assembly, StrongBox<Origin>> s_origins = [];

    public enum Origin
    {
        Program,
        Library,

        /// <summary>The host, its container and logging, and ASP.NET Core.</summary>
        Services,

        /// <summary>A service of the framework that holds the program's data.</summary>
        MemoryCache,
    }

    public static bool IsOwn(Type type) => OriginOf(type) == Origin.Program;

    public static Origin OriginOf(Type type) =>
        s_origins.GetValue(type.Assembly, static assembly => new(Classify(assembly.GetName()))).Value;

    private static Origin Classify(AssemblyName assembly)
    {
        if (assembly.Name is "MemTrace" or "MemTrace.Hosting")
            return Origin.Library;

        bool hasFrameworkKey = s_frameworkKeys.Contains(Convert.ToHexString(assembly.GetPublicKeyToken() ?? []));
        int row = Array.FindIndex(s_frameworks, one =>
            $"{assembly.Name}".StartsWith(one.Prefix, StringComparison.Ordinal)
        );
        return hasFrameworkKey && row >= 0 ? s_frameworks[row].Origin : Origin.Program;
    }
}
