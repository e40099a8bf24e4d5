using MemTrace.Analyzers.Tests.Support;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>What the light bulb shows, and what an action does when its edit fails the check.</summary>
[LongTest]
public sealed class FixActionTests
{
    [Theory]
    [InlineData("MT1001", "Count 'batch' in 'trace'")]
    [InlineData(
        "MT1002",
        "Count 'batch' once, right after it is created",
        "Count 'batch' in 'trace' on the path that misses it"
    )]
    [InlineData("MT1003", "Count all of 'batch'")]
    [InlineData("MT1004", "Remove the duplicate count of 'batch'")]
    [InlineData("MT1005", "Count 'batch' itself instead of a number", "Count 'batch' right after it is created")]
    [InlineData("MT1006", "Count 'batch' before the 'await' or 'yield'")]
    [InlineData("MT1010", "Count the bytes in '_queue' with a new field", "Watch this field", "Accept this holder")]
    [InlineData(
        "MT2001",
        "Release 'batch' with 'using'",
        "Release 'batch' in a 'finally' block",
        "Release 'batch' on the path that misses it"
    )]
    [InlineData("MT2003", "Remove the duplicate release of 'batch'")]
    [InlineData("MT3001", "Add [TracksMemory] to 'Take'")]
    [InlineData("MT3002", "Use the attributes of the base member")]
    [InlineData("MT3003", "Remove [TracksMemory]")]
    [InlineData("MT3005", "Add [ReportsMemory] to 'batch'")]
    public async Task Titles_NameWhatChanges(string rule, params string[] titles)
    {
        (_, IReadOnlyList<CodeAction> actions) = await OpenAsync(FaultySources.ByRule[rule]);

        Assert.Equal(titles, actions.Select(action => action.Title));
    }

    [Theory]
    [InlineData("Trace hot, Trace cold", "hot", "cold")]
    [InlineData("Trace hot, Meter cold", "hot", "cold")]
    [InlineData("Traces all", "all.Hot", "all.Cold")]
    [InlineData("Traces all, Trace own", "own")]
    public async Task EachOfTheNearestTraces_GetsAnAction(string parameters, params string[] traces)
    {
        (FixWorkspace workspace, IReadOnlyList<CodeAction> actions) = await OpenAsync(
            $$"""
            class Meter { public void Add([ReportsMemory] long bytes) { } }
            class Traces { public Trace Hot { get; } = new(); public Trace Cold { get; } = new(); }
            class C { void Run(Cache cache, {{parameters}}) { using var lease = cache.Rent(); } }
            """
        );

        Assert.Equal(traces.Select(trace => $"Count 'lease' in '{trace}'"), actions.Select(action => action.Title));
        Assert.Distinct(actions.Select(action => action.EquivalenceKey));
        foreach ((CodeAction action, string trace) in actions.Zip(traces))
        {
            await workspace.ApplyAsync(action);
            Assert.Contains($"cache.Rent(); {trace}.", await workspace.TextAsync(), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("private readonly Trace _trace = new(); public Trace Trace => _trace;")]
    [InlineData("private readonly Trace _trace = new(); public Trace Trace { get { return this._trace; } }")]
    [InlineData(
        "private readonly Trace _trace; public C(Trace trace) => Trace = _trace = trace; public Trace Trace { get; }"
    )]
    public async Task TwoNamesOfOneTrace_GetOneAction(string members)
    {
        (_, IReadOnlyList<CodeAction> actions) = await OpenAsync(
            $$"""class C { {{members}} public void Run(Cache cache) { using var lease = cache.Rent(); } }"""
        );

        Assert.Equal("MemTrace.MT1001.Report", Assert.Single(actions).EquivalenceKey);
    }

    [Fact]
    public async Task CopyThatAQueueTakes_IsOfferedNoReleaseOnEveryPath()
    {
        (_, IReadOnlyList<CodeAction> actions) = await OpenAsync(
            """
            class C(Cache cache)
            {
                private readonly Channel<Lease> _held = Channel.CreateBounded<Lease>(1);
                public bool Offer() { var lease = cache.RentReported(); return _held.Writer.TryWrite(lease); }
                public void Drain() { while (_held.Reader.TryRead(out var held)) held.Dispose(); }
            }
            """
        );

        Assert.Equal(["Release 'lease' on the path that misses it"], actions.Select(action => action.Title));
    }

    [Theory]
    [InlineData("Last = lease;", "stores it")]
    [InlineData("All.Add(lease);", "stores it")]
    [InlineData("Sink.Use(lease);", null)]
    public async Task ReleaseOfACopyThatIsKept_IsRefusedWhateverTheRulesSay(string use, string? reason)
    {
        // No rule objects to a released copy in a public field, because no code in sight uses it.
        string source = $$"""
            public class C(Cache cache)
            {
                public Lease? Last;
                public List<Lease> All = [];
                public void Run() { var lease = cache.RentReported(); {{use}} }
            }
            """;
        FixWorkspace workspace = await FixWorkspace.CreateAsync([source]);
        CancellationToken token = TestContext.Current.CancellationToken;
        int declaration = source.IndexOf("var lease", StringComparison.Ordinal);
        var fixer = new DocumentFixer(
            (file, _) => [new("Add 'using'", "Test", [new SourceEdit(file).Insert(declaration, "using ")])],
            mayEditOtherFiles: false,
            token
        );

        (_, string? failure) = await fixer.FixAsync(
            (await AnalyzedDocument.OfAsync(workspace.Document(0), token))!,
            await workspace.FindingsAsync()
        );

        if (reason is null)
            Assert.Null(failure);
        else
            Assert.Contains(reason, failure, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "class C { void Run(Cache cache) { Trace trace; var batch = cache.Take(); trace = new(); Sink.Use(trace); } }",
        "the fix cannot write code here that the compiler accepts. Its edit would cause CS0165: "
    )]
    [InlineData(
        "class C { void Run(Cache cache, Trace trace) { var batch = cache.Take(); trace.Add((short)batch.Count); } }",
        null
    )]
    public async Task ReportThatFailsItsCheck_IsNotOffered(string source, string? reason)
    {
        (FixWorkspace workspace, IReadOnlyList<CodeAction> actions) = await OpenAsync(source);

        Assert.DoesNotContain(actions, action =>
            action.EquivalenceKey is "MemTrace.MT1001.Report" or "MemTrace.MT1005.Checked"
        );
        if (reason is not null)
            Assert.StartsWith(
                reason,
                Assert.Single(await FixRefusals.OfAsync(workspace, "MT1001")),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task OtherEditThatFailsItsCheck_ChangesNothingAndSaysWhy()
    {
        const string Source =
            "class C { void Run(Cache cache, bool early) { var lease = cache.RentReported(); if (early) lease.Dispose(); Sink.Flag(); lease.Dispose(); } }";
        (FixWorkspace workspace, IReadOnlyList<CodeAction> actions) = await OpenAsync(Source);

        await workspace.ApplyAsync(actions[^1]);

        Assert.Equal(Source, await workspace.TextAsync());
        Assert.StartsWith(
            "This fix changes nothing, because it would cause MT2001: ",
            Assert.Single(await workspace.WarningsAsync()),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task FixThatSettlesOnlySomePaths_IsNotOffered()
    {
        // A statement fits before 'return', but not before a throw expression.
        const string Source = """
            class C(Cache cache, Trace trace)
            {
                public void Run(bool stop, string? name)
                {
                    var batch = cache.Take();
                    if (stop)
                        return;
                    Sink.Use(name ?? throw new ArgumentNullException(nameof(name)));
                    trace.Report(batch);
                }
            }
            """;
        (_, IReadOnlyList<CodeAction> actions) = await OpenAsync(Source);

        Assert.Equal("MemTrace.MT1002.Once", Assert.Single(actions).EquivalenceKey);
    }

    private static async Task<(FixWorkspace, IReadOnlyList<CodeAction>)> OpenAsync(string source)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([source]);
        Diagnostic finding = (await workspace.FindingsAsync())[0];
        return (workspace, await workspace.ActionsAsync(finding));
    }
}
