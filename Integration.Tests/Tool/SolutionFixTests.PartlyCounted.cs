namespace MemTrace.Tool.Tests;

/// <content>Fields of which some stores are counted, and some are not.</content>
public sealed partial class SolutionFixTests
{
    private const string Budget = """
        public interface IBudget
        {
            void Charge([MemTrace.ReportsMemory] long bytes);
            void Refund([MemTrace.ReleasesMemory] long bytes);
        }
        """;

    private static readonly (string Type, string Insert, string Take)[] s_queues =
    [
        ("Queue<byte[]>", "Enqueue", "_items.Dequeue()"),
        ("Stack<byte[]>", "Push", "_items.Pop()"),
        (
            "System.Collections.Concurrent.ConcurrentQueue<byte[]>",
            "Enqueue",
            "_items.TryDequeue(out var first) ? first : []"
        ),
    ];

    private static readonly (string Parameter, string Add, string Subtract)[] s_accounts =
    [
        ("IBudget account", "account.Charge", "account.Refund"),
        ("MemTrace.MemoryTrace account", "account.Add", "account.Subtract"),
    ];

    public static TheoryData<int> PartlyCountedSeeds => [.. Enumerable.Range(0, 60)];

    /// <summary>A watch and a new counter both cover the whole field, so they would count some bytes twice. A budget would see neither.</summary>
    [Theory, MemberData(nameof(PartlyCountedSeeds))]
    public async Task Field_GetsItsOwnRegistration_ExactlyIfNoStoreIsCounted_AndItsClassHasNoBudget(int seed)
    {
        var random = new Random(seed);
        var (type, insert, take) = s_queues[random.Next(s_queues.Length)];
        var (parameter, add, subtract) = s_accounts[random.Next(s_accounts.Length)];
        bool[] isCounted = [false, .. Enumerable.Range(0, random.Next(1, 3)).Select(_ => random.Next(3) > 0)];
        random.Shuffle(isCounted);
        var hasCount = isCounted.Contains(true);
        var hasProducer = random.Next(2) == 0;
        string[] releases =
        [
            $"public void Drop() {{ var item = link.Take(); {subtract}(item.Length); }}",
            $"public void Done(byte[] item) => {subtract}(item.Length);",
            $"public void Done(long bytes) => {subtract}(bytes);",
        ];
        var stores = isCounted.Select(
            (counts, index) =>
                $"public void Add{index}(int key) {{ var copy = cache.Get(key).ToArray(); {(counts ? $"{add}(copy.Length);" : "")} link.Put(copy); }}"
        );
        var uses = string.Join("\n", stores.Append(hasCount ? releases[random.Next(releases.Length)] : ""));
        var queue = $"""
            {(random.Next(2) == 0 ? "public" : "private")} readonly {type} _items = new();
            public byte[] Take() => {take};
            """;
        var link = hasProducer
            ? $$"""
                public sealed class Link { {{queue}} public void Put(byte[] item) { _items.{{insert}}(item); } }
                public sealed class Producer(Cache cache, Link link, {{parameter}}) { {{uses}} }
                """
            : $"public sealed class Link(Cache cache, {parameter}) {{ {queue} {uses.Replace("link.Put", $"_items.{insert}").Replace("link.", "")} }}";
        _solution.Add("App", s_growingCache + Budget + link);
        AddRuntime("App");

        var result = await FixAsync(watches: true);

        var after = string.Concat(result.Files.Select(file => file.After));
        var isRegistered = after.Contains("Child(\"Link._items\")");
        var hasBudget = !hasProducer && parameter.StartsWith("IBudget", StringComparison.Ordinal);
        Assert.True(isRegistered == (!hasCount && !hasBudget), $"{link}\n{after}\n{ReportOf(result)}");
    }
}
