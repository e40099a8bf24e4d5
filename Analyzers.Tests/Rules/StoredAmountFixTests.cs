using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A partial amount travels with its copy, and other code subtracts it. Each test runs the fixed class.</summary>
public sealed class StoredAmountFixTests
{
    private const string Report = "trace.Report(committed);";
    private const string WholeSize = "committed.TotalBytes";
    private const string Readers = """
        private static long Take(ref long bytes) { var taken = bytes; bytes = 0; return taken; }
            private static long Peek(in long bytes) => bytes;
        """;

    private static readonly string[] s_readsByReference =
    [
        "Interlocked.Exchange(ref work.Bytes, 0)",
        "Interlocked.CompareExchange(ref work.Bytes, 0, 0)",
        "Interlocked.Read(ref work.Bytes)",
        "Volatile.Read(ref work.Bytes)",
        "Take(ref work.Bytes)",
        "Peek(in work.Bytes)",
    ];

    private static readonly string s_record = new ApplyQueueSource("local", "record", "inline").Text;

    public static TheoryData<string, string, string> Shapes =>
        [.. LongTests.Sample(ApplyQueueSource.All).Select(shape => (shape.Origin, shape.Carrier, shape.Subtraction))];

    public static TheoryData<FixCase> Programs => FixCases.Of("MT1003Runs");

    public static TheoryData<string> Carriers => [.. ApplyQueueSource.Carriers.Keys];

    public static MatrixTheoryData<string, string> ReadsByReference =>
        new(s_readsByReference, ["inline", "finally", "only finally", "helper"]);

    [Theory, MemberData(nameof(Shapes))]
    public async Task AmountInSight_BecomesAReportOfTheCopy(string origin, string carrier, string subtraction)
    {
        var text = await RepairAsync(new ApplyQueueSource(origin, carrier, subtraction).Text);

        Assert.Contains(Report, text);
        Assert.DoesNotContain("Subtract", text);
    }

    /// <summary>The second file of each case only drives the first.</summary>
    [Theory, MemberData(nameof(Programs))]
    public async Task WholeProgram_CountsAllThatWaits_AndEndsAtZero(FixCase named)
    {
        var sources = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name).Sources;
        var workspace = await CreateAsync(sources[0]);

        await workspace.FormatAllAsync();

        var text = await workspace.TextAsync();
        TestContext.Current.TestOutputHelper!.WriteLine(text);
        Assert.NotNull(await RunAsync(sources[0], sources[1]));
        Assert.Null(await RunAsync(text, sources[1]));
    }

    [Theory, MemberData(nameof(Carriers))]
    public async Task SubtractionInAnotherFile_GetsTheWholeSize(string carrier)
    {
        var source = new ApplyQueueSource("local", carrier, "inline").Text;
        var split = source.LastIndexOf("    public ", StringComparison.Ordinal);

        var text = await RepairAsync(
            source[..split] + "}",
            "public sealed partial class ApplyQueue\n{\n" + source[split..]
        );

        Assert.Contains(WholeSize, text);
    }

    [Theory]
    [InlineData("trace.Subtract(work.Bytes);", "Action<long> release = trace.Subtract;\nrelease(work.Bytes);")]
    [InlineData(
        "trace.Subtract(work.Bytes);",
        "Release(work.Bytes);",
        "public void Release(long bytes) => trace.Subtract(bytes);"
    )]
    [InlineData(
        "trace.Subtract(work.Bytes);",
        "Release(work.Bytes);\ntrace.Add(8);\nRelease(8);",
        "private void Release(long bytes) => trace.Subtract(bytes);"
    )]
    [InlineData("private sealed record", "public sealed record", "public Work Peek() => _waiting.Peek();")]
    [InlineData("trace.Add(bytes);", "if (!trace.TryAdd(bytes))\n{\ncommitted.Dispose();\nreturn;\n}")]
    public async Task AmountThatMustStayANumber_GetsTheWholeSize(string old, string code, string member = "") =>
        Assert.Contains(WholeSize, await RepairAsync(With(member).Replace(old, code)));

    [Theory]
    [InlineData("trace.Subtract(work.Bytes);", "trace.Subtract(Math.Max(0, work.Bytes));")]
    [InlineData(
        "trace.Add(bytes);",
        "trace.Add(bytes);\n_sizes.Record(bytes);",
        "private readonly System.Diagnostics.Metrics.Histogram<long> _sizes = new System.Diagnostics.Metrics.Meter(\"test\").CreateHistogram<long>(\"dangling\");"
    )]
    [InlineData("trace.Add(bytes);", "if (bytes > 0)\n    trace.Add(bytes);")]
    [InlineData(
        "trace.Add(bytes);",
        "trace.Add(bytes);\nDangling += bytes;",
        "public long Dangling { get; private set; }"
    )]
    [InlineData(
        "trace.Subtract(work.Bytes);",
        "trace.Subtract(work.Bytes);\nLast = $\"{work.Bytes}\";",
        "public string Last = \"\";"
    )]
    [InlineData(
        "trace.Subtract(work.Bytes);",
        "var (_, size) = work;\nlong total = 0;\ntotal += size;\ntrace.Subtract(total);"
    )]
    [InlineData(
        "private sealed record Work(CachedEntries Entries, long Bytes);",
        "private sealed class Work(CachedEntries entries, long bytes)\n{\npublic CachedEntries Entries => entries;\npublic long Bytes { get; } = bytes;\n}"
    )]
    public async Task OtherUsesOfTheAmount_KeepTheirValue(string old, string code, string member = "")
    {
        var text = await RepairAsync(With(member).Replace(old, code));

        Assert.Contains(Report, text);
        Assert.DoesNotContain(WholeSize, text);
    }

    [Theory, MemberData(nameof(ReadsByReference))]
    public async Task AmountThatIsReadByReference_GetsTheWholeSize(string read, string subtraction)
    {
        var source = new ApplyQueueSource("local", "class", subtraction).Text;

        var text = await RepairAsync(
            source
                .Replace("work.Bytes", read)
                .Replace("public long Bytes { get; }", "public long Bytes;")
                .Replace("    public int Applied", $"    {Readers}\n\n    public int Applied")
        );

        Assert.Contains(WholeSize, text);
    }

    [Theory]
    [InlineData("_sizes = [];", "_sizes = [];\npublic IEnumerable<long> Sizes => _sizes;")]
    [InlineData("_sizes = [];", "_sizes = Shared;\npublic static Queue<long> Shared { get; } = [];")]
    public async Task SecondQueue_ThatOtherCodeCanReach_GetsTheWholeSize(string old, string code) =>
        Assert.Contains(
            WholeSize,
            await RepairAsync(new ApplyQueueSource("repeated", "second queue", "inline").Text.Replace(old, code))
        );

    [Fact]
    public async Task AmountThatAProducerInAnotherFileAdds_IsNotAddedAgain()
    {
        var source = FixCaseFile.Read("MT1003Runs")[0].Sources[0].Replace("DanglingBytes", "TotalBytes");
        var split = source.IndexOf("public sealed class ApplyRouter", StringComparison.Ordinal);
        var workspace = await CreateAsync(source[split..], source[..split]);

        Assert.False(await workspace.FormatAsync("MT2008"));
    }

    [Fact]
    public async Task TwoProducers_AreBothRepaired()
    {
        const string Second = """
            public void Retry(long first, long end)
                {
                    var again = cache.CopyRange(first, end);
                    var work = new Work(again, again.DanglingBytes);
                    trace.Add(work.Bytes);
                    _waiting.Enqueue(work);
                }
            """;

        Assert.DoesNotContain("DanglingBytes", await RepairAsync(With(Second)));
    }

    [Theory]
    [InlineData("Dangling += bytes;")]
    [InlineData("Dangling = bytes;")]
    [InlineData("Dangling = Math.Max(Dangling, bytes / 1024);")]
    [InlineData("Observer?.Invoke(bytes);")]
    public async Task WholeSize_ThatOtherCodeWouldSee_NeedsAReview(string use)
    {
        var source = With(
                "public long Dangling;\npublic Action<long>? Observer;\npublic Work Peek() => _waiting.Peek();"
            )
            .Replace("trace.Add(bytes);", "trace.Add(bytes);\n" + use)
            .Replace("private sealed record", "public sealed record");
        var workspace = await CreateAsync(source);

        Assert.False(await workspace.FormatAsync("MT1003"));
        var actions = await workspace.ActionsAsync(
            (await workspace.FindingsAsync()).Single(finding => finding.Id == "MT1003")
        );
        Assert.Equal("Store the whole size of 'committed'", Assert.Single(actions).Title);
    }

    private static string With(string member) =>
        s_record.Replace("    public int Applied", $"    {member}\n\n    public int Applied");

    private static Task<FixWorkspace> CreateAsync(params string[] files) => FixWorkspace.CreateAsync(files);

    private static async Task<string?> RunAsync(params string[] files) =>
        await ApplyQueueRun.FaultAsync(await (await CreateAsync(files)).LoadAsync());

    /// <summary>Returns the first file, once a run has shown that its count was wrong and is now right.</summary>
    private static async Task<string> RepairAsync(params string[] files)
    {
        var workspace = await CreateAsync(files);
        Assert.NotNull(await ApplyQueueRun.FaultAsync(await workspace.LoadAsync()));

        await workspace.FormatAllAsync();

        var text = await workspace.TextAsync();
        TestContext.Current.TestOutputHelper!.WriteLine(text);
        Assert.Empty(await workspace.ProblemsAsync());
        Assert.DoesNotContain(await workspace.FindingsAsync(), finding =>
            finding.Severity >= DiagnosticSeverity.Warning
        );
        Assert.Null(await ApplyQueueRun.FaultAsync(await workspace.LoadAsync()));
        return text;
    }
}
