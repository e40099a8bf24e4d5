using MemTrace.Analyzers.Tests.Rules;

namespace MemTrace.Analyzers.Tests.Tools;

/// <content>A producer lacks its report, and a consumer that expects counted copies has it. No fix may leave both.</content>
public sealed partial class SolutionFixTests
{
    private const string Producer = """
        using MemTrace;
        public sealed class Feed(EntryCache cache, MemoryTrace trace, Applier applier)
        {
            public MemoryTrace Trace => trace;

            public void Pump()
            {
                var batch = cache.CopyRange(1, 2);
                applier.Add(batch);
            }
        }

        """;

    private static readonly Dictionary<string, string> s_consumers = new()
    {
        ["parameter"] = """
            public void Add([OwnsMemory(MemoryPortion.None)] CachedEntries given)
            {
                using var entries = given;
                COUNT
            }
            """,
        ["queue"] = """
            [OwnsMemory(MemoryPortion.None)] private readonly System.Collections.Generic.Queue<CachedEntries> _pending = new();

            public void Add([OwnsMemory(MemoryPortion.None)] CachedEntries given) => _pending.Enqueue(given);

            public void ApplyNext()
            {
                using var entries = _pending.Dequeue();
                COUNT
            }
            """,
    };

    public static MatrixTheoryData<string, bool> Consumers => new([.. s_consumers.Keys], [false, true]);

    [Theory, MemberData(nameof(Consumers))]
    public async Task MissingReport_IsAdded_OnlyIfTheLaterOneInAnotherProjectGoes(string consumer, bool isRemovable)
    {
        _solution.Add("Storage", "using MemTrace;\n" + ConsumerWith(consumer, isRemovable));
        _solution.Add("App", Producer, "Storage");
        AddRuntime("Storage", "App");

        var result = await FixAsync();

        Assert.Equal(isRemovable ? 2 : 0, result.Files.Count);
        Assert.Equal(isRemovable, result.Files.Any(file => $"{file.After}".Contains("trace.Report(batch);")));
        Assert.Equal(!isRemovable, ReportOf(result).Contains("if it reaches the MT1004 in Storage.cs."));
    }

    [Theory, MemberData(nameof(Consumers))]
    public async Task MissingReport_IsAdded_OnlyIfTheLaterOneInItsFileGoes(string consumer, bool isRemovable)
    {
        var workspace = await FixWorkspace.CreateAsync([Producer + ConsumerWith(consumer, isRemovable)]);

        await workspace.FormatAllAsync();
        await workspace.FormatAllAsync();

        var text = await workspace.TextAsync();
        Assert.Equal((isRemovable, !isRemovable), (text.Contains("Report(batch)"), text.Contains("(entries)")));
    }

    // No fix removes a call whose result is used.
    private static string ConsumerWith(string members, bool isRemovable) =>
        $$"""
            public sealed class Applier(MemoryTrace trace)
            {
                public MemoryTrace Trace => trace;

                public int Applied { get; private set; }

            {{s_consumers[members].Replace(
                "COUNT",
                isRemovable ? "trace.Report(entries);" : "Applied += Count(entries);"
            )}}

                private int Count([ReportsMemory] CachedEntries copy)
                {
                    trace.Report(copy);
                    return copy.Count;
                }
            }
            """;
}
