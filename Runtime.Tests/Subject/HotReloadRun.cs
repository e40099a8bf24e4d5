using System.Reflection;
using System.Reflection.Metadata;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;

namespace MemTrace.Tests.Subject;

/// <summary>Adds a field to two classes that are in use, as <c>dotnet watch</c> does. A walk has met one of them before.</summary>
internal static class HotReloadRun
{
    private const int Objects = 2000;

    private static readonly string[] s_classes = ["Known", "Unknown"];

    public static void Print()
    {
        CSharpCompilation before = Compile("");
        using var stream = new MemoryStream();
        before.Emit(stream);
        var assembly = Assembly.Load(stream.ToArray());
        Type[] types = Array.ConvertAll(s_classes, name => assembly.GetType(name)!);
        object[][] objects = Array.ConvertAll(types, type =>
            Enumerable.Range(0, Objects).Select(_ => Activator.CreateInstance(type)!).ToArray()
        );
        PrintBuffers("before", objects[0]);

        Apply(assembly, stream.ToArray(), before, Compile("public byte[] Added;"));
        foreach (object value in objects.SelectMany(all => all))
            value.GetType().GetField("Added")!.SetValue(value, new byte[1000]);
        GC.Collect();
        PrintBuffers("met after the edit", objects[1]);

        NotifyHandlers();
        PrintBuffers("met before the edit", objects[0]);
    }

    private static void PrintBuffers(string when, object[] objects)
    {
        MemoryRecount recount = new MemoryTrace("root").Recount([objects]);
        Console.WriteLine($"{when}: {recount.Holders.Sum(row => row.BufferBytes) / Objects}");
    }

    private static void Apply(Assembly assembly, byte[] image, Compilation before, Compilation after)
    {
        using var module = ModuleMetadata.CreateFromImage(image);
        var baseline = EmitBaseline.CreateInitialBaseline(before, module, _ => default, _ => default, true);
        IEnumerable<SemanticEdit> edits = s_classes.Select(name => new SemanticEdit(
            SemanticEditKind.Insert,
            oldSymbol: null,
            after.GetTypeByMetadataName(name)!.GetMembers("Added")[0]
        ));
        using MemoryStream metadata = new(),
            il = new(),
            symbols = new();
        after.EmitDifference(baseline, edits, _ => false, metadata, il, symbols);
        MetadataUpdater.ApplyUpdate(assembly, metadata.ToArray(), il.ToArray(), default);
    }

    private static void NotifyHandlers()
    {
        const BindingFlags AnyStatic = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;
        foreach (
            MetadataUpdateHandlerAttribute handler in typeof(MemoryTrace).Assembly.GetCustomAttributes<MetadataUpdateHandlerAttribute>()
        )
            handler.HandlerType.GetMethod("ClearCache", AnyStatic, [typeof(Type[])])!.Invoke(null, [null]);
    }

    private static CSharpCompilation Compile(string member) =>
        CSharpCompilation.Create(
            "Edited",
            s_classes.Select(name =>
                CSharpSyntaxTree.ParseText($"public class {name} {{ public byte[] Body = new byte[200]; {member} }}")
            ),
            [MetadataReference.CreateFromFile(typeof(object).Assembly.Location)],
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
        );
}
