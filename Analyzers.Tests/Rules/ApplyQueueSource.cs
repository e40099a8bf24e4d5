namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>TiKV's bug, put together from how the amount is computed, how it travels, and how it is subtracted.</summary>
internal sealed record ApplyQueueSource(string Origin, string Carrier, string Subtraction)
{
    /// <summary>The code before the addition, and the amount.</summary>
    public static Dictionary<string, (string Before, string Amount)> Origins { get; } =
        new()
        {
            ["local"] = ("long bytes = committed.DanglingBytes;", "bytes"),
            ["repeated"] = ("", "committed.DanglingBytes"),
            ["helper"] = (
                "long bytes = Dangling(committed);\nstatic long Dangling(CachedEntries copy) => copy.DanglingBytes;",
                "bytes"
            ),
            ["loop"] = (
                "long bytes = 0;\nforeach (var entry in committed)\n{\n    if (entry.Index < cache.FirstIndex)\n        bytes += entry.Data.Length;\n}",
                "bytes"
            ),
        };

    /// <summary>The declarations, the store of <c>AMOUNT</c>, and the head of the loop that takes <c>ENTRIES</c> and their amount out.</summary>
    public static Dictionary<
        string,
        (string Members, string Store, string Loop, string Entries, string Amount)
    > Carriers { get; } =
        new()
        {
            ["record"] = (
                "Queue<Work> _waiting = [];\nprivate sealed record Work(CachedEntries Entries, long Bytes);",
                "_waiting.Enqueue(new Work(committed, AMOUNT));",
                "while (_waiting.TryDequeue(out var work))",
                "work.Entries",
                "work.Bytes"
            ),
            ["tuple"] = (
                "Queue<(CachedEntries Entries, long Bytes)> _waiting = [];",
                "_waiting.Enqueue((committed, AMOUNT));",
                "while (_waiting.TryDequeue(out var work))",
                "work.Entries",
                "work.Bytes"
            ),
            ["class"] = (
                "Queue<Work> _waiting = [];\nprivate sealed class Work\n{\n    public readonly CachedEntries Entries;\n    public Work(CachedEntries entries, long bytes)\n    {\n        Entries = entries;\n        Bytes = bytes;\n    }\n    public long Bytes { get; }\n}",
                "_waiting.Enqueue(new Work(committed, AMOUNT));",
                "while (_waiting.TryDequeue(out var work))",
                "work.Entries",
                "work.Bytes"
            ),
            ["second queue"] = (
                "Queue<CachedEntries> _waiting = [];\nprivate readonly Queue<long> _sizes = [];",
                "_waiting.Enqueue(committed);\n_sizes.Enqueue(AMOUNT);",
                "while (_waiting.TryDequeue(out var entries))",
                "entries",
                "_sizes.Dequeue()"
            ),
            ["channel"] = (
                "System.Threading.Channels.Channel<(CachedEntries, long)> _waiting = System.Threading.Channels.Channel.CreateUnbounded<(CachedEntries, long)>();",
                "await _waiting.Writer.WriteAsync((committed, AMOUNT));",
                "_waiting.Writer.Complete();\nawait foreach (var (entries, size) in _waiting.Reader.ReadAllAsync())",
                "entries",
                "size"
            ),
        };

    /// <summary>The body of that loop, and a helper.</summary>
    public static Dictionary<string, (string Body, string Members)> Subtractions { get; } =
        new()
        {
            ["inline"] = ("Applied += ENTRIES.Count;\ntrace.Subtract(AMOUNT);\nENTRIES.Dispose();", ""),
            ["finally"] = (
                "try\n{\n    Applied += ENTRIES.Count;\n}\nfinally\n{\n    ENTRIES.Dispose();\n    trace.Subtract(AMOUNT);\n}",
                ""
            ),
            ["only finally"] = (
                "using (ENTRIES)\n{\n    try\n    {\n        Applied += ENTRIES.Count;\n    }\n    finally\n    {\n        trace.Subtract(AMOUNT);\n    }\n}",
                ""
            ),
            ["helper"] = (
                "ENTRIES.Dispose();\nRelease(AMOUNT);",
                "private void Release(long bytes) => trace.Subtract(bytes);"
            ),
            ["shared helper"] = (
                "Finish(ENTRIES, AMOUNT);",
                "private void Finish(CachedEntries copy, long bytes)\n{\n    if (bytes > 0)\n        trace.Subtract(bytes);\n    copy.Dispose();\n}"
            ),
        };

    public static IEnumerable<ApplyQueueSource> All =>
        from origin in Origins.Keys
        from carrier in Carriers.Keys
        from subtraction in Subtractions.Keys
        select new ApplyQueueSource(origin, carrier, subtraction);

    public string Text
    {
        get
        {
            var (origin, carrier, subtraction) = (Origins[Origin], Carriers[Carrier], Subtractions[Subtraction]);
            var body = subtraction.Body.Replace("ENTRIES", carrier.Entries).Replace("AMOUNT", carrier.Amount);
            return $$"""
                public sealed partial class ApplyQueue(EntryCache cache, MemoryTrace trace)
                {
                    [OwnsMemory(MemoryPortion.None)]
                    private readonly {{Indented(carrier.Members, 1)}}

                    public int Applied { get; private set; }

                    public {{Result(carrier.Store)}} Schedule(long first, long end)
                    {
                        var committed = cache.CopyRange(first, end);
                        {{Indented(origin.Before, 2)}}
                        trace.Add({{origin.Amount}});
                        {{Indented(carrier.Store.Replace("AMOUNT", origin.Amount), 2)}}
                    }

                    public {{Result(carrier.Loop)}} ApplyAll()
                    {
                        {{Indented(carrier.Loop, 2)}}
                        {
                            {{Indented(body, 3)}}
                        }
                    }

                    {{Indented(subtraction.Members, 1)}}
                }

                """;

            static string Result(string code) => code.Contains("await") ? "async Task" : "void";
            static string Indented(string lines, int depth) => lines.Replace("\n", "\n" + new string(' ', 4 * depth));
        }
    }
}
