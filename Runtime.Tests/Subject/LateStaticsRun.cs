using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Tests.Subject;

/// <summary>Reads a service provider while a plugin is loaded, used and unloaded. Its class needs an assembly that comes later.</summary>
internal static class LateStaticsRun
{
    private const string Started = "plugin has started";

    private const string Source = $$"""
        public class Store : Library.Base
        {
            public static byte[] Bytes;
            public static void Fill() => Bytes = new byte[50_000_000];
        }

        public static class Module
        {
            public static object Unused;

            [System.Runtime.CompilerServices.ModuleInitializer]
            public static void Start() => System.AppContext.SetSwitch("{{Started}}", true);
        }
        """;

    public static void Print()
    {
        var (trace, services) = (new MemoryTrace("app"), new Services([]));
        using IDisposable watch = trace.WatchAll(services);
        WeakReference context = RunAndUnload(trace);

        // A reading of the timer keeps the plugin for a moment.
        SpinWait.SpinUntil(() => IsCollected(context), TimeSpan.FromMinutes(1));
        Console.WriteLine($"unloaded: {!context.IsAlive}");
        GC.KeepAlive(services);
    }

    private static bool IsCollected(WeakReference context)
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        return !context.IsAlive;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference RunAndUnload(MemoryTrace trace)
    {
        byte[] library = Compile("Library", "namespace Library { public class Base { } }");
        var context = new AssemblyLoadContext("plugin", isCollectible: true);
        context.Resolving += (self, _) =>
        {
            Console.WriteLine("the library is asked for");
            return self.LoadFromStream(new MemoryStream(library));
        };
        Assembly plugin = context.LoadFromStream(
            new MemoryStream(Compile("Plugin", Source, MetadataReference.CreateFromImage(library)))
        );
        PrintReading(trace);

        plugin.GetType("Store")!.GetMethod("Fill")!.Invoke(null, null);
        PrintReading(trace);
        context.Unload();
        return new WeakReference(context, trackResurrection: true);
    }

    private static void PrintReading(MemoryTrace trace)
    {
        trace.Measure();
        bool hasRow = trace.LastRecount!.Holders.Any(row => row is { Name: "Store.Bytes", Bytes: > 50_000_000 });
        Console.WriteLine($"started: {AppContext.TryGetSwitch(Started, out _)}, row: {hasRow}");
    }

    private static byte[] Compile(string name, string source, params MetadataReference[] references)
    {
        using var image = new MemoryStream();
        CSharpCompilation
            .Create(
                name,
                [CSharpSyntaxTree.ParseText(source)],
                [MetadataReference.CreateFromFile(typeof(object).Assembly.Location), .. references],
                new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
            )
            .Emit(image);
        return image.ToArray();
    }
}
