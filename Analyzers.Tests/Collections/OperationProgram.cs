namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>Writes classes that keep copies from a cache in a collection, and call one of its members.</summary>
internal static class OperationProgram
{
    public const string Usings = """
        using System.Collections.Concurrent;
        using System.Collections.Immutable;
        using System.Collections.ObjectModel;
        using System.Runtime.CompilerServices;
        using System.Runtime.InteropServices;
        using System.Threading.Channels;

        """;

    /// <summary>An element that is its own buffer, and is equal only to itself.</summary>
    public const string Buffers = "using E = byte[];\n";

    /// <summary>An element whose equality ignores its buffer.</summary>
    public const string Entries = "using E = Entry;\n";

    public const string Library = """
        public static class Pages
        {
            [LendsMemory(GrowingOnly = true)]
            public static byte[] Get(int id) => new byte[1000 + id];
        }

        public sealed record Entry(int Id, byte[] Data)
        {
            public bool Equals(Entry? other) => other?.Id == Id;
            public override int GetHashCode() => Id;
        }

        public static class Items
        {
            private static readonly byte[][] s_known = [.. Enumerable.Range(0, 8).Select(id => new byte[20 + id])];

            /// <summary>The same object for each call, so that a removal can find it.</summary>
            public static byte[] Known(int id) => s_known[id];

            public static int IdOf(object? item) => item switch { Entry entry => entry.Id, byte[] data => data.Length % 10, _ => (int)item! };

            public static string Show(object? value) => value switch { Entry entry => $"{entry.Id}:{entry.Data.Length}", byte[] data => $"{data.Length}", _ => $"{value}" };
        }

        public sealed class ById<T> : IComparer<T>, IEqualityComparer<T>, IAlternateEqualityComparer<T, T>
        {
            public int Compare(T? one, T? other) => Items.IdOf(one) - Items.IdOf(other);
            public bool Equals(T? one, T? other) => Compare(one, other) == 0;
            public int GetHashCode(T item) => Items.IdOf(item);
            public T Create(T alternate) => alternate;
        }
        """;

    /// <summary>A class with a warning at <c>_held</c>. Each read of <c>Next</c> gives another number.</summary>
    public static string Uncounted(TestedCollection collection, MemberCall call, bool hasEntries)
    {
        // Buffers get the arguments with effects, and entries the equality that ignores the payload.
        call = hasEntries ? call : call with { Number = "Next", Element = "Items.Known(Next)" };
        return $$"""
            {{Usings}}{{(hasEntries ? Entries : Buffers)}}
            public sealed class C
            {
                private readonly {{collection.Type}} _held = {{collection.Creation}};
                private int _turn;

                private int Next => _turn++ * 5 % 7;

                public void Put(int id)
                {
                    var item = {{(hasEntries ? "new Entry(id, Pages.Get(id).ToArray())" : "Pages.Get(id).ToArray()")}};
                    {{collection.Insertion}}
                }

                public void PutKnown(int id)
                {
                    var item = {{(hasEntries ? "new Entry(id, new byte[7])" : "Items.Known(id)")}};
                    {{collection.Insertion}}
                }

                public async Task Change(int id, List<string> log)
                {
                    {{(collection.IsEmpty is null ? "" : $"if ({collection.IsEmpty}) return;")}}
                    {{(hasEntries ? "var item = new Entry(id, new byte[3]);" : "")}}
                    {{call.Statements()}}
                }
            }
            """;
    }

    /// <summary>A class whose counter has no update at the call.</summary>
    public static string WithoutUpdate(TestedCollection collection, MemberCall call, string name) =>
        $$"""
            public sealed class {{name}}
            {
                private readonly {{collection.Type}} _held = {{collection.Creation}};

                [CountsMemory]
                private long _bytes;

                public void Put(int id, E item) { {{collection.Insertion}} _bytes += item.Length; }

                public async Task Change(int id, Func<E> next, List<string> log) { {{(
                call with
                {
                    Element = "next()",
                }
            ).Statements()}} }
            }
            """;

    /// <summary>A class in which only the call gets cached bytes.</summary>
    public static string Storing(TestedCollection collection, MemberCall call, string name) =>
        $$"""
            public sealed class {{name}}
            {
                private readonly {{collection.Type}} _held = {{collection.Creation}};

                public async Task Change(int id, List<string> log)
                {
                    var item = Pages.Get(id).ToArray();
                    {{call.Statements().Replace("log.Add(Items.Show(", "_ = ((", StringComparison.Ordinal)}}
                }
            }
            """;
}
