using MemTrace.Analyzers.Tests.Rules;

namespace MemTrace.Tool.Tests;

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

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 20))];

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

    /// <summary>Each chain has a producer and a consumer, in one file or in two projects.</summary>
    [Theory, MemberData(nameof(Seeds))]
    public async Task NoCopy_IsReportedTwice_WhereverItsConsumerIs(int seed)
    {
        var random = new Random(seed);
        var chains = Enumerable
            .Range(0, random.Next(1, 4))
            .Select(id => (Id: id, IsRemovable: random.Next(3) > 0))
            .ToList();
        foreach (var (id, isRemovable) in chains)
        {
            var consumer = ConsumerWith(random.GetItems([.. s_consumers.Keys], 1)[0], isRemovable)
                .Replace("Applier", $"Applier{id}");
            var onSomePath = random.Next(2) == 0 ? "" : "if (batch.Count > 1) trace.Report(batch);\n        ";
            var producer = Producer
                .Replace("Applier", $"Applier{id}")
                .Replace("applier.Add", onSomePath + "applier.Add");
            var isInOneFile = random.Next(2) == 0;
            _solution.Add($"Storage{id}", isInOneFile ? producer + consumer : "using MemTrace;\n" + consumer);
            _solution.Add($"App{id}", isInOneFile ? "" : producer, $"Storage{id}");
            AddRuntime($"Storage{id}", $"App{id}");
        }

        var result = await FixAsync();

        foreach (var (id, _) in chains)
        {
            var (before, after) = (TextOf(id, []), TextOf(id, result.Files));
            var hasNewReport = after.Contains("Report(batch)") && ProducerIn(after) != ProducerIn(before);
            Assert.False(hasNewReport && after.Contains("(entries)"), after);
        }

        Assert.Equal(chains.TrueForAll(chain => chain.IsRemovable), result.Left is []);

        string TextOf(int id, IEnumerable<Tool.Fixing.FileEdit> edits) =>
            string.Concat(
                from path in (string[])[_solution.PathOf($"App{id}"), _solution.PathOf($"Storage{id}")]
                select edits.FirstOrDefault(file => file.Path == path)?.After.ToString() ?? File.ReadAllText(path)
            );

        static string ProducerIn(string text) => text[..text.IndexOf("applier.Add", StringComparison.Ordinal)];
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
