using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.IO.Compression;
using System.Net;
using System.Numerics;

namespace MemTrace.Tests.Graphs;

/// <summary>Reads a service provider beside static fields of each kind. It needs a process that has not used them.</summary>
internal static class StaticsSurvey
{
    private const int Size = 1_000_000;

    private static readonly List<string> s_faults = [];

    /// <returns>The large rows, or null if the runtime cannot be asked. And what the reading must not have done.</returns>
    [RequiresDynamicCode("Walks the heap.")]
    public static (string[]? Rows, List<string> Faults) Run()
    {
        Plain.Items.Add(new byte[Size]);
        WithoutConstructor.Bytes = new byte[Size];
        WithoutConstructor.OfThread = new byte[Size];
        InAStruct.Slice = new byte[Size];
        WithKeys.Current.Bytes = new byte[Size];
        WithKeys.Next = default(Key);
        Named<int>.Bytes = new byte[Size];
        Lazily.Bytes = new byte[Size];
        var services = new Services(Repository<string>.Create());

        // The first reading loads the .NET libraries that MemTrace itself uses.
        Read(new List<object> { new Queue<object>(), services, ImmutableArray<int>.Empty });
        AppDomain.CurrentDomain.AssemblyLoad += NoteLoad;
        MemoryRecount recount = Read(services);
        AppDomain.CurrentDomain.AssemblyLoad -= NoteLoad;

        if (recount.IsIncomplete)
            s_faults.Add(recount.ToString());
        if (new MemoryTrace("test").Recount(services).HeldBytes >= Size)
            s_faults.Add("A recount has static fields.");
        string[] rows = [.. recount.Holders.Where(row => row.Bytes >= Size).Select(row => row.Name).Order()];
        return (recount.LacksStaticFields && rows is [] ? null : rows, s_faults);
    }

    [RequiresDynamicCode("Walks the heap.")]
    private static MemoryRecount Read(object root)
    {
        var trace = new MemoryTrace("app");
        using IDisposable all = trace.WatchAll(root);
        using IDisposable gauge = trace.Child("Unused.Table").Gauge(root is Services ? typeof(Unused) : root, _ => 1);
        using IDisposable watch = trace.Watch(root, self => self);
        trace.Measure();
        GC.KeepAlive(root);
        return trace.LastRecount!;
    }

    private static void NoteLoad(object? sender, AssemblyLoadEventArgs loaded) =>
        s_faults.Add($"{loaded.LoadedAssembly.GetName().Name} was loaded.");

    private static byte[] NoteConstructor(string name)
    {
        s_faults.Add($"The static constructor of {name} has run.");
        return [];
    }

    private sealed record Services(object Repository) : IServiceProvider
    {
        public object? GetService(Type serviceType) => null;
    }

    internal static class Plain
    {
        public static readonly List<byte[]> Items = [];
    }

    internal static class WithoutConstructor
    {
        public static byte[]? Bytes { get; set; }

        [field: ThreadStatic]
        public static byte[]? OfThread { get; set; }
    }

    internal struct InAStruct
    {
        public static ReadOnlyMemory<byte> Slice { get; set; }
    }

    /// <summary>The program has used these structs, and that has not run their static constructor.</summary>
    internal static class WithKeys
    {
        public static Key Current;

        public static Key? Next { get; set; }
    }

    internal struct Key
    {
        public byte[]? Bytes;

        static Key() => NoteConstructor(nameof(Key));
    }

    internal static class Named<T>
    {
        public static byte[]? Bytes { get; set; }
    }

    /// <summary>Only generic code names the class that has the bytes.</summary>
    internal sealed class Repository<T>
    {
        private static byte[]? s_rows;

        public static object Create()
        {
            Repository<T[]>.s_rows = new byte[Size];
            return new Repository<T[]>();
        }
    }

    /// <summary>It is in use, and one of its fields has a type from an assembly that is not.</summary>
    internal static class Lazily
    {
        public static byte[]? Bytes { get; set; }

        public static List<ZipArchive>? Archives { get; set; }
    }

    internal static class Unused
    {
        static Unused() => Table = NoteConstructor(nameof(Unused));

        public static byte[] Table { get; }
    }

    internal static class UnusedWithInitializer
    {
        public static readonly byte[] Table = NoteConstructor(nameof(UnusedWithInitializer));
    }

    internal sealed class UnusedWithBaseClass(Stream stream) : ZipArchive(stream)
    {
        public static byte[]? Bytes { get; set; }
    }

    internal sealed class UnusedWithStruct
    {
        public static byte[]? Bytes { get; set; }

        public BigInteger? Number { get; set; }
    }

    internal sealed class UnusedWithOverride : HttpContent
    {
        public static byte[]? Bytes { get; set; }

        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) => Task.CompletedTask;

        protected override bool TryComputeLength(out long length) => (length = 0) == 0;
    }
}
