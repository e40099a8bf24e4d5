namespace MemTrace.Tool.Tests.Engines;

/// <summary>The types that an engine's constructor takes.</summary>
internal static class SupportTypes
{
    public const string Peer = """
        public interface IPeer
        {
            void Write(ReadOnlyMemory<byte> data);
            bool TryWrite(ReadOnlyMemory<byte> data);
            Task SendAsync(ReadOnlyMemory<byte> data);
            Task WaitAsync();
        }
        """;

    /// <summary>A file with the code and the types that it uses.</summary>
    public static string Around(string code, EngineStyle style) =>
        "using System.Collections.Concurrent; using System.Threading; using System.Threading.Channels; using MemTrace;"
        + code
        + Peer
        + (style.IsCached ? Cache(style) : "")
        + (code.Contains("meter.", StringComparison.Ordinal) ? Meter(style) : "")
        + (
            code.Contains("budget.", StringComparison.Ordinal)
                ? Budget(style, code.Contains("budget.Reserve", StringComparison.Ordinal))
                : ""
        );

    private static string Cache(EngineStyle style) =>
        $$"""
            public sealed class BlockCache
            {
                private readonly Dictionary<long, byte[]> _blocks = [];
                public void Put(long id, byte[] block) => _blocks[id] = block;
                [LendsMemory{{(style.IsGrowingOnly ? "(GrowingOnly = true)" : "")}}]
                public {{style.PayloadType}} Get(long id) => _blocks[id];
            }
            """;

    private static string Meter(EngineStyle style) =>
        $$"""
            public sealed class Meter
            {
                [CountsMemory] private long _value;
                public long Value => _value;
                internal void Raise({{style.PayloadType}} data) => _value += {{style.SizeOf("data")}};
                internal void Lower({{style.PayloadType}} data) => _value -= {{style.SizeOf("data")}};
            }
            """;

    private static string Budget(EngineStyle style, bool hasLeases)
    {
        bool hasAreas = style.AccountKind == AccountKind.BudgetWithArea;
        var (parameter, argument, used) = hasAreas ? ("Area area,", "area,", "_used[(int)area]") : ("", "", "_used");
        string reserve = $$"""
            public Lease Reserve({{parameter}} [ReportsMemory] long bytes)
            {
                Charge({{argument}} bytes);
                return new Lease(this, {{argument}} bytes);
            }
            """;
        string lease = $$"""
            public sealed class Lease(Budget budget, {{parameter}} long bytes) : IDisposable
            {
                private long _bytes = bytes;
                public void Dispose() => budget.Refund({{argument}} Interlocked.Exchange(ref _bytes, 0));
            }
            """;
        return $$"""
            {{(hasAreas ? "public enum Area { Held, Pending, Active, Retry, History, Reply }" : "")}}
            public sealed class Budget
            {
                private {{(hasAreas ? "readonly long[] _used = new long[6]" : "long _used")}};
                public long Used => {{(hasAreas ? "_used.Sum()" : "_used")}};
                public void Charge({{parameter}} [ReportsMemory] long bytes) => {{used}} += bytes;
                public void Refund({{parameter}} [ReleasesMemory] long bytes) => {{used}} -= bytes;
                public bool TryCharge({{parameter}} [ReportsMemory(When = true)] long bytes)
                {
                    if (Used + bytes > {{EngineProgram.Limit}}) return false;
                    {{used}} += bytes;
                    return true;
                }
                {{(hasLeases ? reserve : "")}}
            }
            {{(hasLeases ? lease : "")}}
            """;
    }
}
