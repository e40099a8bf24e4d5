using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace MemTrace.Tests.Subject;

/// <summary>Unloads a <see cref="Plugin"/> that has a registration.</summary>
/// <remarks>
/// It has a process of its own. On .NET 10.0.12, a test process that has unloaded these plugins can crash in a later test, by a
/// jump into unmapped code. Whether .NET or a registration causes that is not known.
/// </remarks>
internal static class PluginRun
{
    public static void Print(string method)
    {
        var root = new MemoryTrace("host");
        WeakReference context = RunAndUnload(root, method);

        for (int collections = 0; context.IsAlive && collections < 20; collections++)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }

        root.Measure();
        Console.WriteLine($"loaded: {context.IsAlive}");
        Console.WriteLine($"bytes left: {root.TotalBytes}");
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference RunAndUnload(MemoryTrace root, string method)
    {
        var context = new AssemblyLoadContext("plugin", isCollectible: true);
        Assembly assembly = context.LoadFromAssemblyPath(typeof(Plugin).Assembly.Location);
        assembly.GetType(typeof(Plugin).FullName!)!.GetMethod(method)!.Invoke(null, [root.Child("plugin")]);
        root.Measure();
        Console.WriteLine($"counted: {root.TotalBytes > 0}");
        context.Unload();
        return new WeakReference(context, trackResurrection: true);
    }
}
