namespace MemTrace.Analyzers.Tests.Leases;

/// <summary>An outbox that counts each cached page while it waits, and may lose one release.</summary>
/// <param name="Count">How a page is counted.</param>
/// <param name="Carrier">The type that keeps a page and its lease together.</param>
/// <param name="Place">Where the carriers wait.</param>
public sealed record LeasedProgram(CountStyle Count, CarrierKind Carrier, WaitingPlace Place)
{
    private bool HasLease => Count != CountStyle.Numbers;

    private bool IsDisposable =>
        HasLease
        && Carrier is CarrierKind.DisposableRecord or CarrierKind.DisposableClass or CarrierKind.DisposableStruct;

    private string LeaseType =>
        Count switch
        {
            CountStyle.Numbers => "long",
            CountStyle.ForceReserve or CountStyle.TryReserve or CountStyle.ReserveAsync => "MemoryReservation",
            CountStyle.OwnStruct => "Ticket",
            CountStyle.OwnInterface => "IDisposable",
            _ => "Lease",
        };

    private string Item => Carrier == CarrierKind.Tuple ? $"(byte[] Page, {LeaseType} Lease)" : "Item";

    private string Take =>
        Count switch
        {
            CountStyle.Numbers => "long lease = page.Length; trace.Add(lease);",
            CountStyle.ForceReserve => "var lease = trace.ForceReserve(page.Length);",
            CountStyle.TryReserve => "if (!trace.TryReserve(page.Length, out var lease)) return;",
            CountStyle.ReserveAsync => "var lease = await trace.ReserveAsync(page.Length);",
            CountStyle.OwnClass => "var lease = budget.Take(page.Length);",
            CountStyle.OwnStruct => "var lease = budget.Punch(page.Length);",
            CountStyle.OwnInterface => "var lease = budget.Hold(page.Length);",
            _ => "if (!budget.TryTake(page.Length, out var lease)) return;",
        };

    private string CarrierDeclaration
    {
        get
        {
            var disposal = IsDisposable ? "public void Dispose() => Lease.Dispose();" : "";
            var bases = IsDisposable ? ": IDisposable" : "";
            var parts = $"(byte[] Page, {LeaseType} Lease) {bases} {{ {disposal} }}";
            return Carrier switch
            {
                CarrierKind.Tuple => "",
                CarrierKind.Record or CarrierKind.DisposableRecord => $"public sealed record Item{parts}",
                CarrierKind.DisposableStruct => $"public readonly record struct Item{parts}",
                _ => $$"""
                    public sealed class Item(byte[] page, {{LeaseType}} lease) {{bases}}
                    {
                        public byte[] Page { get; } = page;
                        public {{LeaseType}} Lease { get; } = lease;
                        {{disposal}}
                    }
                    """,
            };
        }
    }

    /// <summary>Plain numbers are compared only with the changes of a collection, so they never wait in a single field.</summary>
    public static LeasedProgram Pick(Random random)
    {
        var program = new LeasedProgram(Any<CountStyle>(random), Any<CarrierKind>(random), Any<WaitingPlace>(random));
        return program is { HasLease: false, Place: WaitingPlace.Field } ? Pick(random) : program;
    }

    public string Write(LostRelease fault)
    {
        var create = Carrier == CarrierKind.Tuple ? "(page, lease)" : "new(page, lease)";
        var use = fault switch
        {
            LostRelease.WhenSkipped => $"if (!peer.CanWrite) return; {Guarded}",
            LostRelease.WhenWriteFails =>
                $"try {{ peer.Write(item.Page); {Release("item")} }} catch (IOException) {{ }}",
            _ => $"if (!peer.CanWrite) {{ {Release("item")} return; }} {Guarded}",
        };
        var (field, store, takeOut) = PlaceCode(name => fault == LostRelease.WhenStored ? "" : Release(name));
        return $$"""
            #pragma warning disable CS1998, CS9113
            public interface IPages { [LendsMemory] byte[] Get(int id); }
            {{Budget}}
            {{CarrierDeclaration}}
            public sealed class Outbox(IPages pages, MemoryTrace trace, Budget budget, Stream peer)
            {
                {{field}}

                public async Task AddAsync(int id)
                {
                    byte[] page = pages.Get(id);
                    {{Take}}
                    {{Item}} item = {{create}};
                    {{store}}
                }

                public void Send(int id)
                {
                    {{takeOut}}
                    {{use}}
                }
            }
            """;
    }

    private const string Budget = """
        public sealed class Budget(long limit)
        {
            private long _used;
            public Lease Take([ReportsMemory] long bytes) { _used += bytes; return new(this, bytes); }
            public Ticket Punch([ReportsMemory] long bytes) { _used += bytes; return new(this, bytes); }
            public IDisposable Hold([ReportsMemory] long bytes) { _used += bytes; return new Lease(this, bytes); }
            public bool TryTake([ReportsMemory(When = true)] long bytes, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out Lease? lease)
            {
                lease = _used + bytes > limit ? null : Take(bytes);
                return lease is not null;
            }
            internal void Free(long bytes) => _used -= bytes;
        }
        public sealed class Lease(Budget budget, long bytes) : IDisposable
        {
            public void Dispose() => budget.Free(Interlocked.Exchange(ref bytes, 0));
        }
        public readonly struct Ticket(Budget budget, long bytes) : IDisposable
        {
            public void Dispose() => budget.Free(bytes);
        }
        """;

    private string Guarded => $"try {{ peer.Write(item.Page); }} finally {{ {Release("item")} }}";

    private string Release(string item) =>
        !HasLease ? $"trace.Subtract({item}.Lease);"
        : IsDisposable ? $"{item}.Dispose();"
        : $"{item}.Lease.Dispose();";

    /// <summary>Each store may displace or refuse an item, which <paramref name="drop"/> then releases.</summary>
    private (string Field, string Store, string TakeOut) PlaceCode(Func<string, string> drop) =>
        Place switch
        {
            WaitingPlace.Field => (
                $"private {Item}? _next;",
                $"if (_next is {{ }} old) {{ {drop("old")} }} _next = item;",
                "if (_next is not { } item) return; _next = null;"
            ),
            WaitingPlace.Queue => (
                $"private readonly Queue<{Item}> _items = [];",
                $"_items.Enqueue(item); if (_items.Count > 8) {{ var old = _items.Dequeue(); {drop("old")} }}",
                "if (!_items.TryDequeue(out var item)) return;"
            ),
            WaitingPlace.Dictionary => (
                $"private readonly Dictionary<int, {Item}> _items = [];",
                $"if (!_items.TryAdd(id, item)) {{ {drop("item")} }}",
                "if (!_items.Remove(id, out var item)) return;"
            ),
            _ => (
                $"private readonly Channel<{Item}> _items = Channel.CreateBounded<{Item}>(8);",
                $"if (!_items.Writer.TryWrite(item)) {{ {drop("item")} }}",
                "if (!_items.Reader.TryRead(out var item)) return;"
            ),
        };

    private static T Any<T>(Random random)
        where T : struct, Enum => random.GetItems(Enum.GetValues<T>(), 1)[0];
}

public enum CountStyle
{
    Numbers,
    ForceReserve,
    TryReserve,
    ReserveAsync,
    OwnClass,
    OwnStruct,
    OwnInterface,
    OwnOutParameter,
}

public enum CarrierKind
{
    Tuple,
    Record,
    Class,
    DisposableRecord,
    DisposableClass,
    DisposableStruct,
}

public enum WaitingPlace
{
    Field,
    Queue,
    Dictionary,
    Channel,
}

public enum LostRelease
{
    None,
    WhenStored,
    WhenSkipped,
    WhenWriteFails,
}
