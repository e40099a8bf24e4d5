using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Heap;

/// <summary>Every walk finds each reference of an object once, reads nothing else, and leaves the program as it is.</summary>
public sealed class ReaderTests : WatchTest
{
    private const int Size = 1 << 20;

    // Each has two buffers.
    private static readonly Dictionary<string, Func<object>> s_shapes = new()
    {
        ["overlapping fields"] = () =>
            new Union
            {
                Bytes = Buffer(),
                Number = -1,
                Pair = new(1, Buffer()),
            },
        ["array with bounds"] = ArrayWithBounds,
        ["array of rank three"] = () =>
            new object?[,,]
            {
                {
                    { Buffer(), null },
                },
                {
                    { null, Buffer() },
                },
            },
        ["nested inline arrays"] = LargeInlineArray,
        ["inline arrays in an array"] = InlineArraysInAnArray,
        ["nullable and boxed structs"] = () =>
            new object[] { new StrongBox<Pair?>(new(1, Buffer())), new Pair(2, Buffer()) },
        ["hidden field of a base class"] = () => new Derived(Buffer(), Buffer()),
        ["values of a weak table"] = WeakTable,
    };

    public static TheoryData<string> Shapes => [.. s_shapes.Keys];

    [Theory, MemberData(nameof(Shapes))]
    public void EachReference_IsFoundOnce(string shape)
    {
        object value = s_shapes[shape]();
        Watch("a", value);

        Assert.Equal((2, 2), (Measure("a")[0] / Size, Root.Recount(value).HeldBytes / Size));
    }

    [Fact]
    public void WeakReferences_LeadNowhere()
    {
        byte[] buffer = Buffer();

        Assert.InRange(Root.Recount(new WeakReference(buffer), new WeakReference<byte[]>(buffer)).HeldBytes, 1, 100);
        GC.KeepAlive(buffer);
    }

    [Fact]
    public void ThreadLocal_HasItsOwnValuesOfAllThreads_AndNoNeighbor()
    {
        using ThreadLocal<byte[]> own = new(Buffer),
            neighbor = new(Buffer);
        using var barrier = new Barrier(2);
        var thread = new Thread(() =>
        {
            _ = (own.Value, neighbor.Value);
            barrier.SignalAndWait();
            barrier.SignalAndWait();
        });
        thread.Start();
        _ = (own.Value, neighbor.Value);
        barrier.SignalAndWait(TestContext.Current.CancellationToken);
        Watch("a", own);

        (long watched, long held) = (Measure("a")[0], Root.Recount(own).HeldBytes);

        barrier.SignalAndWait(TestContext.Current.CancellationToken);
        thread.Join();
        Assert.Equal((2, 2), (watched / Size, held / Size));
    }

    [Fact, LongTest]
    public async Task FieldThatAHotReloadHasAdded_IsRead() =>
        Assert.Equal(
            ["before: 200", "met after the edit: 1200", "met before the edit: 1200"],
            await SubjectProcess.RunAsync("hot-reload", "DOTNET_MODIFIABLE_ASSEMBLIES=debug")
        );

    [Fact]
    public void Walk_AsksForNoAssemblyOfASignature_AndForNoType()
    {
        var context = new AssemblyLoadContext(null);
        object exporter = NewExporter(context);
        List<string> requests = [];
        context.Resolving += (_, name) => Note(name.FullName);
        ResolveEventHandler onType = (_, request) =>
            request.RequestingAssembly == exporter.GetType().Assembly ? Note(request.Name) : null;
        AppDomain.CurrentDomain.TypeResolve += onType;

        bool isIncomplete = Root.Recount(exporter).IsIncomplete;

        AppDomain.CurrentDomain.TypeResolve -= onType;
        Assert.Equal((false, ""), (isIncomplete, string.Concat(requests)));
        Assert.Throws<FileNotFoundException>(() => exporter.GetType().GetMethod("Export")!.GetParameters());
        Assert.NotEmpty(requests);

        Assembly? Note(string request)
        {
            requests.Add(request);
            return null;
        }
    }

    private static byte[] Buffer() => new byte[Size];

    private static Array ArrayWithBounds()
    {
        var array = Array.CreateInstance(typeof(Pair), lengths: [20, 30], lowerBounds: [5, -7]);
        array.SetValue(new Pair(1, Buffer()), 5, -7);
        array.SetValue(new Pair(1, Buffer()), 24, 22);
        return array;
    }

    private static StrongBox<Row<Row<object>>> LargeInlineArray()
    {
        var box = new StrongBox<Row<Row<object>>>();
        (box.Value[0][1], box.Value[255][255]) = (Buffer(), Buffer());
        return box;
    }

    private static Row<Pair>[] InlineArraysInAnArray()
    {
        var rows = new Row<Pair>[3];
        (rows[0][0], rows[2][255]) = (new(1, Buffer()), new(1, Buffer()));
        return rows;
    }

    private static ConditionalWeakTable<Type, byte[]> WeakTable() =>
        new() { { typeof(int), Buffer() }, { typeof(long), Buffer() } };

    private static object NewExporter(AssemblyLoadContext context)
    {
        Type missing = AssemblyBuilder
            .DefineDynamicAssembly(new("OnlyInASignature"), AssemblyBuilderAccess.Run)
            .DefineDynamicModule("OnlyInASignature")
            .DefineType("Document", TypeAttributes.Public)
            .CreateType();
        var assembly = new PersistedAssemblyBuilder(new("Exporters"), typeof(object).Assembly);
        TypeBuilder exporter = assembly.DefineDynamicModule("Exporters").DefineType("Exporter", TypeAttributes.Public);
        exporter.DefineField("Pending", typeof(List<byte[]>), FieldAttributes.Public);
        exporter.DefineMethod("Export", MethodAttributes.Public, null, [missing]).GetILGenerator().Emit(OpCodes.Ret);
        exporter.CreateType();
        using var image = new MemoryStream();
        assembly.Save(image);
        image.Position = 0;
        return RuntimeHelpers.GetUninitializedObject(context.LoadFromStream(image).GetType("Exporter")!);
    }

    private readonly record struct Pair(byte Tag, object Value);

    [InlineArray(256)]
    private struct Row<T>
    {
        private T _first;
    }

    [StructLayout(LayoutKind.Explicit)]
    private sealed class Union
    {
        [FieldOffset(0)]
        public object? Anything;

        [FieldOffset(0)]
        public byte[]? Bytes;

        [FieldOffset(8)]
        public long Number;

        [FieldOffset(16)]
        public Pair Pair;
    }

    private class Base(object value)
    {
        public object Value { get; } = value;
    }

    private sealed class Derived(object inherited, object own) : Base(inherited)
    {
        public new object Value { get; } = own;
    }
}
