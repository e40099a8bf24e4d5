using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A partial amount travels with its copy, and other code subtracts it. Each test runs the fixed class.</summary>
[LongTest]
public sealed class StoredAmountFixTests
{
    private const string Report = "trace.Report(committed);";
    private const string OutOfSight = "code that the fix cannot follow may subtract the stored amount";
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
        [.. LongTests.Thin(ApplyQueueSource.All).Select(shape => (shape.Origin, shape.Carrier, shape.Subtraction))];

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
    public async Task SubtractionInAnotherFile_IsRemoved(string carrier)
    {
        var source = new ApplyQueueSource("local", carrier, "inline").Text;
        var split = source.LastIndexOf("    public ", StringComparison.Ordinal);

        var text = await RepairAsync(
            source[..split] + "}",
            "public sealed partial class ApplyQueue\n{\n" + source[split..]
        );

        Assert.Contains(Report, text);
    }

    [Fact]
    public async Task PublicTask_ThatTheProjectSubtracts_BecomesAReportOfTheCopy() =>
        Assert.Contains(
            Report,
            await RepairAsync(
                With("public Work Peek() => _waiting.Peek();").Replace("private sealed record", "public sealed record")
            )
        );

    [Theory]
    [InlineData("trace.Subtract(task.Bytes);")]
    [InlineData("var (_, bytes) = task; trace.Subtract(bytes);")]
    [InlineData("if (task is ApplyTask(_, var bytes)) trace.Subtract(bytes);")]
    public async Task TaskOfTwoProducersAndAConsumer_IsRepairedInAllTheirFiles(string subtraction)
    {
        const string Task = """
            public sealed record ApplyTask([property: OwnsMemory(MemoryPortion.None)] CachedEntries Entries, long Bytes) : IDisposable
            {
                public void Dispose() => Entries.Dispose();
            }
            """;
        const string Queue = """
            public sealed class ApplyQueue(EntryCache cache, MemoryTrace trace)
            {
                [OwnsMemory(MemoryPortion.None)]
                private readonly Queue<ApplyTask> _waiting = [];

                public void Schedule(long first, long end) =>
                    _waiting.Enqueue(first == 1 ? new Leader(cache, trace).Commit(first, end) : new Follower(cache, trace).Commit(first, end));

                public void ApplyAll()
                {
                    while (_waiting.TryDequeue(out var task))
                        new Worker(trace).Finish(task);
                }
            }
            """;
        var worker = $$"""
            public sealed class Worker(MemoryTrace trace)
            {
                public void Finish([OwnsMemory(MemoryPortion.None)] ApplyTask task)
                {
                    {{subtraction}}
                    task.Dispose();
                }
            }
            """;

        Assert.Contains(Report, await RepairAsync(Producer("Leader"), Producer("Follower"), worker, Task, Queue));

        static string Producer(string name) =>
            $$"""
                public sealed class {{name}}(EntryCache cache, MemoryTrace trace)
                {
                    [TracksMemory(MemoryPortion.None)]
                    public ApplyTask Commit(long first, long end)
                    {
                        var committed = cache.CopyRange(first, end);
                        long bytes = committed.DanglingBytes;
                        trace.Add(bytes);
                        return new ApplyTask(committed, bytes);
                    }
                }
                """;
    }

    [Theory]
    [InlineData(
        OutOfSight,
        "trace.Subtract(work.Bytes);",
        "Action<long> release = trace.Subtract;\nrelease(work.Bytes);"
    )]
    [InlineData(
        "the fix cannot remove 'trace.Subtract(bytes)'",
        "trace.Subtract(work.Bytes);",
        "Release(work.Bytes);",
        "public void Release(long bytes) => trace.Subtract(bytes);"
    )]
    [InlineData(
        "the code that adds or subtracts the stored amount also gets other numbers",
        "trace.Subtract(work.Bytes);",
        "Release(work.Bytes);\ntrace.Add(8);\nRelease(8);",
        "private void Release(long bytes) => trace.Subtract(bytes);"
    )]
    [InlineData(
        "no report of the copy can take the place of 'trace.TryAdd(bytes)'",
        "trace.Add(bytes);",
        "if (!trace.TryAdd(bytes))\n{\ncommitted.Dispose();\nreturn;\n}"
    )]
    public async Task AmountThatMustStayANumber_IsRefused(string cause, string old, string code, string member = "") =>
        Assert.StartsWith(cause, await RefusalAsync(With(member).Replace(old, code)));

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
        Assert.Contains("DanglingBytes", text);
    }

    [Theory, MemberData(nameof(ReadsByReference))]
    public async Task AmountThatIsReadByReference_IsNotSubtractedWithoutItsAddition(string read, string subtraction)
    {
        var source = new ApplyQueueSource("local", "class", subtraction).Text;

        var cause = await RefusalAsync(
            source
                .Replace("work.Bytes", read)
                .Replace("public long Bytes { get; }", "public long Bytes;")
                .Replace("    public int Applied", $"    {Readers}\n\n    public int Applied")
        );

        Assert.StartsWith(OutOfSight, cause);
    }

    [Theory]
    [InlineData("_sizes = [];", "_sizes = [];\npublic IEnumerable<long> Sizes => _sizes;")]
    [InlineData("_sizes = [];", "_sizes = Shared;\npublic static Queue<long> Shared { get; } = [];")]
    public async Task SecondQueue_ThatOtherCodeCanReach_IsRefused(string old, string code) =>
        Assert.StartsWith(
            OutOfSight,
            await RefusalAsync(new ApplyQueueSource("repeated", "second queue", "inline").Text.Replace(old, code))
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

        Assert.Contains("trace.Report(again);", await RepairAsync(With(Second)));
    }

    private static string With(string member) =>
        s_record.Replace("    public int Applied", $"    {member}\n\n    public int Applied");

    private static Task<FixWorkspace> CreateAsync(params string[] files) => FixWorkspace.CreateAsync(files);

    private static async Task<string?> RunAsync(params string[] files) =>
        await ApplyQueueRun.FaultAsync(await (await CreateAsync(files)).LoadAsync());

    private static async Task<IReadOnlyList<CodeAction>> ActionsAsync(FixWorkspace workspace) =>
        await workspace.ActionsAsync((await workspace.FindingsAsync()).First(finding => finding.Id == "MT1003"));

    /// <summary>Returns the cause, once it is clear that the light bulb offers nothing either.</summary>
    private static async Task<string> RefusalAsync(string source)
    {
        var workspace = await CreateAsync(source);
        Assert.Empty(await ActionsAsync(workspace));
        return Assert.Single(await FixRefusals.OfAsync(workspace, "MT1003"));
    }

    /// <summary>Returns the first file, once a run has shown that its count was wrong and is now right.</summary>
    private static async Task<string> RepairAsync(params string[] files)
    {
        var workspace = await CreateAsync(files);
        Assert.NotNull(await ApplyQueueRun.FaultAsync(await workspace.LoadAsync()));

        // Fix All changes no file without a finding.
        if (files.Length > 1)
            await workspace.ApplyAsync(Assert.Single(await ActionsAsync(workspace)));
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
