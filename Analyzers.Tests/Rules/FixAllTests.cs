using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Which findings Fix All changes, and how much work that takes.</summary>
[LongTest]
public sealed class FixAllTests
{
    private const string Unreported = """
        class Plain(Cache cache, Trace trace)
        {
            public void Run()
            {
                var batch = cache.Take();
            }
        }
        """;

    private const string TwoTraces = """
        class Ambiguous(Cache cache, Trace hot, Trace cold)
        {
            public void Run()
            {
                var batch = cache.Take();
            }
        }
        """;

    [Fact]
    public async Task ExcludedFile_IsNotChanged()
    {
        string excluded = Unreported.Replace("Plain", "Excluded", StringComparison.Ordinal);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([excluded, Unreported]);

        await workspace.FormatAsync("MT1001", finding => FileOf(finding) != "/Test0.cs");

        Assert.Equal(excluded, await workspace.TextAsync(0));
        Assert.Equal("/Test0.cs", FileOf(Assert.Single(await workspace.FindingsAsync())));
    }

    [Fact]
    public async Task BaseMemberInAnotherFile_IsNotChanged()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            "public class Store(Cache cache) : IStore { public Batch Next() => cache.Take(); }",
            "public interface IStore { Batch Next(); }",
        ]);

        Assert.False(await workspace.FormatAsync("MT3001"));
    }

    [Fact]
    public async Task UnselectedAndSuppressedFindings_AreNotFixed()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            class C(Cache cache, Trace trace)
            {
                public int Run()
                {
                    var first = cache.Take();
                    var unselected = cache.Take(1, 2);
            #pragma warning disable MT1001
                    var suppressed = cache.Take();
            #pragma warning restore MT1001
                    return cache.Take().Count + cache.Take().Length;
                }
            }
            """,
        ]);

        await workspace.FormatAsync("MT1001", finding => finding.Location.GetLineSpan().StartLinePosition.Line != 5);

        Assert.Equal(
            ["trace.Report(first);", "trace.Report(batch);", "trace.Report(batch2);"],
            (await workspace.TextAsync())
                .Split('\n', StringSplitOptions.TrimEntries)
                .Where(line => line.StartsWith("trace.", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task ChainOfMembersThatReturnACopy_IsAnnotatedInOneRun()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            "public class C(Cache cache) { public Batch First() => cache.Take(); public Batch Second() => First(); }",
            "public class D(C c) { public Batch Third() => Fetch(); internal Batch Fetch() => c.Second(); }",
        ]);

        await workspace.FormatAsync("MT3001");

        Assert.Equal(
            "public class C(Cache cache) { [TracksMemory] public Batch First() => cache.Take(); [TracksMemory] public Batch Second() => First(); }",
            await workspace.TextAsync()
        );
        Assert.Equal(
            "public class D(C c) { [TracksMemory] public Batch Third() => Fetch(); internal Batch Fetch() => c.Second(); }",
            await workspace.TextAsync(1)
        );
        Assert.Empty(await workspace.FindingsAsync());
    }

    [Fact]
    public async Task FindingThatAFixReveals_IsFixedOnlyInASelectedFile()
    {
        const string Unselected = "public class D(C c) { public Batch Third() => c.Second(); }";
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            "public class C(Cache cache) { public Batch First() => cache.Take(); public virtual Batch Second() => First(); }",
            Unselected,
        ]);

        await workspace.FormatAsync("MT3001");

        Assert.Equal(
            "public class C(Cache cache) { [TracksMemory] public Batch First() => cache.Take(); [TracksMemory] public virtual Batch Second() => First(); }",
            await workspace.TextAsync()
        );
        Assert.Equal(Unselected, await workspace.TextAsync(1));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("MemTrace.MT1001.Report")]
    [InlineData("MemTrace.MT1001.Report:cold")]
    public async Task AmbiguousSite_IsSkippedWithAnyKey(string? key)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([TwoTraces, Unreported]);

        await workspace.ApplyAllAsync("MT1001", key, FixAllScope.Project);

        Assert.Equal(TwoTraces, await workspace.TextAsync(0));
        Assert.Contains("trace.Report(batch);", await workspace.TextAsync(1), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AmbiguousFirstSite_DoesNotStopDotNetFormat()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([TwoTraces, Unreported]);

        await workspace.FormatAsync("MT1001");

        Assert.Equal(TwoTraces, await workspace.TextAsync(0));
        Assert.Equal("/Test0.cs", FileOf(Assert.Single(await workspace.FindingsAsync())));
    }

    [Fact]
    public async Task FirstActionThatFailsItsCheck_DoesNotStopDotNetFormat()
    {
        // The first action adds 'using', which fails because Run reads the copy afterwards.
        const string Aliased = """
            class Holder(Cache cache)
            {
                public int Run()
                {
                    Lease outer;
                    {
                        var lease = cache.RentReported();
                        outer = lease;
                    }
                    return outer.Count;
                }
            }
            """;
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            Aliased,
            "class C { int Run(System.Buffers.ArrayPool<byte> pool) { var array = pool.Rent(1); return array.Length; } }",
        ]);
        Diagnostic first = (await workspace.FindingsAsync())[0];
        Assert.Equal("MemTrace.MT2001.Using", (await workspace.ActionsAsync(first))[0].EquivalenceKey);

        await workspace.FormatAsync("MT2001");

        Assert.Equal(Aliased, await workspace.TextAsync(0));
        Assert.Contains("finally { pool.Return(array); }", await workspace.TextAsync(1), StringComparison.Ordinal);
    }

    [Fact]
    public async Task BufferThatIsPassedOn_IsReleasedOnlyFromTheLightBulb()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            "class C { void Run(System.Buffers.ArrayPool<byte> pool) { var array = pool.Rent(1); Sink.Use(array.AsMemory()); } }",
        ]);

        Assert.False(await workspace.FormatAsync("MT2001"));

        await workspace.ApplyAsync((await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync())))[0]);
        Assert.Empty(await workspace.FindingsAsync());
    }

    [Fact]
    public async Task MethodThatMayRefuseTheCopy_BecomesItsOwnerOnlyFromTheLightBulb()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            public class Mailbox
            {
                private readonly Channel<Lease> _queue = Channel.CreateBounded<Lease>(1);
                public virtual bool Post(Lease lease) => _queue.Writer.TryWrite(lease);
            }
            public class C(Cache cache, Mailbox mailbox) { public bool Run() => mailbox.Post(cache.RentReported()); }
            """,
        ]);

        Assert.False(await workspace.FormatAsync("MT2001"));

        IReadOnlyList<CodeAction> actions = await workspace.ActionsAsync(
            Assert.Single(await workspace.FindingsAsync())
        );
        Assert.Equal("Add [OwnsMemory] to 'lease'", Assert.Single(actions).Title);
    }

    [Theory]
    [InlineData("Attributes")]
    [InlineData("Atributes")]
    public async Task AttributesOnly_AnnotatesOtherFilesAndAddsNoCode(string value)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            "public class Store(Cache cache) : IStore { public Batch First() => cache.Take(); public Batch Last() => cache.Take(); }",
            "public interface IStore { Batch First(); Batch Last(); }",
            Unreported,
        ]);
        workspace.Set("MemTraceFixes", value);

        Assert.False(await workspace.FormatAsync("MT1001"));
        await workspace.FormatAsync("MT3001");

        Assert.Equal("MT1001", Assert.Single(await workspace.FindingsAsync()).Id);
    }

    [Fact]
    public async Task KeyOfAnotherAction_ChangesNothing()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([Unreported]);

        Assert.False(await workspace.ApplyAllAsync("MT1001", "MemTrace.Own", FixAllScope.Solution));
    }

    [Fact]
    public async Task EditThatBreaksAnotherMember_DoesNotStopTheOthers()
    {
        // Load's copy is not lost: a 'using' in Load would release it before Run reads it.
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            class C(Cache cache)
            {
                public void Before() { var lease = cache.RentReported(); }

                public int Run() => Load().Count;

                private Lease Load() { var kept = cache.RentReported(); return kept; }

                public void After() { var lease = cache.RentReported(); }
            }
            """,
        ]);

        await workspace.ApplyAllAsync("MT2001", "MemTrace.MT2001.Using", FixAllScope.Document);

        string text = await workspace.TextAsync();
        Assert.Contains("Before() { using var lease", text, StringComparison.Ordinal);
        Assert.Contains("After() { using var lease", text, StringComparison.Ordinal);
        Assert.Contains("Load() { var kept", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("class C(Cache cache, Trace trace) { # }", "public void Run$() { var copy = cache.Rent(); }", 1)]
    [InlineData("class C(Cache cache, Trace trace) { public void Run() { # } }", "var copy$ = cache.Take();", 1)]
    // The first edit for a copy that is passed on adds no 'using', so each of these needs a second check.
    [InlineData(
        "class C(Cache cache, Trace trace) { public void Run() { # } }",
        "var copy$ = cache.Rent(); Sink.Use(copy$);",
        2
    )]
    public async Task NumberOfChecks_DoesNotGrowWithTheFindings(string frame, string site, int checks)
    {
        const int Findings = 12;
        IEnumerable<string> sites = Enumerable
            .Range(0, Findings)
            .Select(n => site.Replace("$", $"{n}", StringComparison.Ordinal));
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            frame.Replace("#", string.Join('\n', sites), StringComparison.Ordinal),
        ]);
        CancellationToken token = TestContext.Current.CancellationToken;
        IReadOnlyList<Diagnostic> findings = await workspace.FindingsAsync();
        var fixer = new DocumentFixer(
            (source, finding) => FixWorkspace.FixOf("MT1001")!.ProposalsFor(source, finding, token),
            mayEditOtherFiles: false,
            token
        );

        (_, string? failure) = await fixer.FixAsync(
            (await AnalyzedDocument.OfAsync(workspace.Document(0), token))!,
            findings
        );

        Assert.Equal(Findings, findings.Count);
        Assert.Null(failure);
        Assert.Equal(checks, fixer.Checks);
    }

    private static string FileOf(Diagnostic finding) => finding.Location.SourceTree!.FilePath;
}
