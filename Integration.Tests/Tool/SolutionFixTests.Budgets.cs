namespace MemTrace.Tool.Tests;

/// <content>A fix counts where the class counts, and counts nothing twice.</content>
public sealed partial class SolutionFixTests
{
    private const string Quotas = """
        public sealed class Quota
        {
            private long _used;
            public System.IDisposable Take([MemTrace.ReportsMemory] long bytes) { _used += bytes; return new Share(this, bytes); }
            public void Note(long bytes) => _used += bytes;
            private sealed class Share(Quota quota, long bytes) : System.IDisposable { public void Dispose() => quota._used -= bytes; }
        }
        public sealed class Tenant { public Quota Quota { get; } = new(); }
        """;

    [Theory]
    [InlineData(
        "byte[]",
        "_items.Enqueue(page); using var share = tenant.Quota.Take(64);",
        "its class counts in 'tenant.Quota'"
    )]
    [InlineData(
        "(byte[] Page, System.IDisposable Share)",
        "_items.Enqueue((page, tenant.Quota.Take(64)));",
        "the elements of '_items' have leases"
    )]
    [InlineData(
        "byte[]",
        "_items.Enqueue(page); tenant.Quota.Note(page.Length);",
        "ReportsMemory ; Quota.Note ; #bytes"
    )]
    public async Task HolderBesideABudgetThatTheFixCannotUse_GetsNoSecondCount(
        string element,
        string store,
        string cause
    )
    {
        var outbox = $$"""
            public sealed class Outbox(Cache cache, MemTrace.MemoryTrace trace)
            {
                private readonly Queue<{{element}}> _items = new();
                public void Add(Tenant tenant, int key) { var page = cache.Get(key).ToArray(); {{store}} }
                public void Drop() => _items.Dequeue(){{(element == "byte[]" ? "" : ".Share.Dispose()")}};
            }
            """;
        _solution.Add("App", s_growingCache + Quotas + outbox);
        AddRuntime("App");

        var result = await FixAsync();

        Assert.Empty(result.Files);
        Assert.Contains(cause, ReportOf(result));
    }

    [Fact]
    public async Task FieldThatGetsItsOwnBytesBackFromAnUndoLog_IsNotCountedAlready()
    {
        const string Transaction = """
            public sealed class UndoLog(Dictionary<int, byte[]> rows)
            {
                private readonly Dictionary<int, byte[]> _rows = rows;
                private readonly Dictionary<int, byte[]> _earlier = new();
                public void Save(int key) { if (_rows.TryGetValue(key, out var row)) _earlier[key] = row; }
                public void Undo() { foreach (var (key, row) in _earlier) _rows[key] = row; _earlier.Clear(); }
            }
            public sealed class Transaction
            {
                private readonly Dictionary<int, byte[]> _changed = new();
                private readonly UndoLog _undo;
                public Transaction() => _undo = new(_changed);
                public void Touch(Cache cache, int key) { _undo.Save(key); _changed[key] = cache.Get(key); }
                public void Commit() => _changed.Clear();
            }
            """;
        _solution.Add("App", s_growingCache + Transaction);
        AddRuntime("App");

        var result = await FixAsync();

        Assert.Contains("Child(\"Transaction._changed\")", Assert.Single(result.Files).After.ToString());
    }
}
