namespace MemTrace.Tool.Tests;

/// <summary>
/// Writes a cache that counts its pages in any of: its own counter, a budget and a shared total. The program has a gauge for each
/// of the latter two. Other code counts pages there too, but has none when <c>Host.Fill</c> returns.
/// </summary>
internal static class SeededCache
{
    public const int PageBytes = 100_000;
    public const int Pages = 3;

    private static readonly Account s_own = new("_bytes += page.Length;", "_bytes -= page.Length;");
    private static readonly Account s_budget = new("_budget.Charge(page.Length);", "_budget.Refund(page.Length);");
    private static readonly Account s_total = new("_budget.Total += page.Length;", "_budget.Total -= page.Length;");

    public static string Of(int seed)
    {
        var random = new Random(seed);
        var shared = OneOf(s_budget, s_total);
        var accounts = OneOf<Account[]>([s_own, shared], [shared, s_own], [s_own], [shared]);
        var sending = $$"""
            public async Task SendAsync(int key)
            {
                var page = {0}.Get(key);
                {{shared.Add}}
                try { await Task.Yield(); GC.KeepAlive(page); }
                finally { {{shared.Subtract}} }
            }
            """;
        var eviction = $$"""
            public void Evict(int key)
            {
                if (_entries.Remove(key, out var page)) { {{string.Concat(accounts.Select(one => one.Subtract))}} }
            }
            """;
        var opening = OneOf(
            "class Cache(Budget _budget, MemTrace.MemoryTrace trace) {",
            "class Cache { readonly Budget _budget; public Cache(Budget budget, MemTrace.MemoryTrace trace) { _budget = budget; }"
        );
        return $$"""
            using System;
            using System.Threading.Tasks;

            public sealed class Budget
            {
                [MemTrace.CountsMemory] public long Total;
                public long Used;
                public void Charge([MemTrace.ReportsMemory] long bytes) => Used += bytes;
                public void Refund([MemTrace.ReleasesMemory] long bytes) => Used -= bytes;
            }

            public sealed class Sender(Cache cache, Budget _budget)
            {
                {{OneOf("", sending.Replace("{0}", "cache"))}}
            }

            public sealed {{opening}}
                private readonly Dictionary<int, byte[]> _entries = [];
                {{(accounts.Contains(s_own) ? "[MemTrace.CountsMemory] private long _bytes;" : "")}}

                [MemTrace.LendsMemory(GrowingOnly = true)]
                public byte[] Get(int key) => _entries[key];

                {{OneOf("", sending.Replace("{0}", "this"))}}

                public void Put(int key, byte[] page)
                {
                    _entries.Add(key, page);
                    {{string.Concat(accounts.Select(one => one.Add))}}
                }

                {{OneOf("", eviction, eviction)}}
            }

            public static class Host
            {
                public static object Fill(MemTrace.MemoryTrace trace)
                {
                    var budget = new Budget();
                    trace.Gauge(budget, static self => self.Used + self.Total);
                    var cache = new Cache(budget, trace);
                    for (var key = 0; key < {{Pages}}; key++)
                        cache.Put(key, new byte[{{PageBytes}}]);
                    return (budget, cache);
                }
            }
            """;

        T OneOf<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    private sealed record Account(string Add, string Subtract);
}
