using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace MemTrace.Tests.Subject;

/// <summary>Unloads a <see cref="Plugin"/> that has a registration.</summary>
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
