using static MemTrace.Analyzers.Tests.Support.TestSolution;

namespace MemTrace.Tool.Tests;

public sealed partial class SolutionFixTests
{
    /// <summary>No fix can count a queue that other code can change.</summary>
    private const string SharedQueue = "public Queue<byte[]> Items => _items;";

    [Fact]
    public async Task HoldersOfSeveralFiles_ShareOneAnalysis()
    {
        AddSpools("", "", "");

        var result = await FixAsync();

        Assert.Equal((3, 0), (result.Files.Count, result.Left.Count));
        Assert.Equal(2, _analyses);
    }

    [Theory]
    [InlineData(ObsoleteCounterAttribute, "would cause CS0612")]
    [InlineData(SharedQueue, "gives '_items' to a caller")]
    public async Task FileThatFailsAmongOthers_KeepsItsTextAndGetsItsOwnReason(string member, string reason)
    {
        AddSpools("", member, "");

        var result = await FixAsync();

        Assert.Equal([_solution.PathOf("Spool0"), _solution.PathOf("Spool2")], result.Files.Select(file => file.Path));
        Assert.Contains(reason, Assert.Single(result.Left).Reason);
    }

    [Fact]
    public async Task EditThatHidesAHolder_IsRefusedAmongOthers_ThoughThatHolderHasMoved()
    {
        const string Link = """
            public sealed class Link(Cache cache)
            {
                private readonly Queue<byte[]> _items = [];
                private readonly byte[] _header = new byte[100];

                public void Send(int key) => _items.Enqueue(cache.Get(key).ToArray());

                public void Note(int key)
                {
                    Audit.Log.Add(cache.Get(key).ToArray());
                    _items.Enqueue(_header);
                }
            }
            """;
        _solution.Add("Storage", s_growingCache);
        _solution.Add(
            "Audit",
            Spool("Spool", "") + "public static class Audit { public static readonly List<byte[]> Log = []; }",
            "Storage"
        );
        _solution.Add("App", Link, "Storage", "Audit");
        _solution.Add("Other", Spool("Other", ""), "Storage");

        var result = await FixAsync();

        Assert.Equal([_solution.PathOf("Audit"), _solution.PathOf("Other")], result.Files.Select(file => file.Path));
        Assert.Contains("it would hide the warning of 'Audit.Log'", ReportOf(result));
    }

    [Fact]
    public async Task RefusedEdit_IsNotCheckedAgain_AfterAnotherFileIsFixed()
    {
        const string Relay = """
            public sealed class Relay(Cache cache)
            {
                private readonly Queue<byte[]> _items = [];
                private readonly byte[] _header = new byte[100];
                private readonly List<byte[]> _log = [];

                public List<byte[]> Log => _log;

                public void Send(int key) => _items.Enqueue(cache.Get(key).ToArray());

                public void Note(int key)
                {
                    _log.Add(cache.Get(key).ToArray());
                    _items.Enqueue(_header);
                }
            }
            """;
        _solution.Add("Storage", s_growingCache);
        _solution.Add("Relay", Relay, "Storage");
        var alone = await FixAsync();
        var analysesAlone = _analyses;
        _solution.Add("Spool", Spool("Spool", ""), "Storage");

        var result = await FixAsync();

        Assert.Contains("it would hide the MT1010", ReportOf(alone));
        Assert.Equal(alone.Left.Select(left => left.Reason), result.Left.Select(left => left.Reason));
        Assert.Equal(_solution.PathOf("Spool"), Assert.Single(result.Files).Path);

        // The two files together, and the spool's edit.
        Assert.Equal(analysesAlone + 2, _analyses);
    }

    private static string Spool(string name, string member) =>
        $$"""
            public sealed class {{name}}(Cache cache)
            {
                private readonly Queue<byte[]> _items = [];

                public void Add(int key) => _items.Enqueue(cache.Get(key).ToArray());

                public void Drop() => _items.Dequeue();
                {{member}}
            }

            """;

    /// <summary>Adds a cache, and a project with one holder for each of the members.</summary>
    private void AddSpools(params string[] members)
    {
        _solution.Add("Storage", s_growingCache);
        foreach (var (index, member) in members.Index())
            _solution.Add($"Spool{index}", Spool($"Spool{index}", member), "Storage");
    }
}
