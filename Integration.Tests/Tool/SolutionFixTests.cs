using System.Text;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool;
using MemTrace.Tool.Fixing;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.Projects;
using static MemTrace.Analyzers.Tests.Support.TestSolution;

namespace MemTrace.Tool.Tests;

public sealed partial class SolutionFixTests : IDisposable
{
    private readonly ToolSolution _solution = new();

    /// <summary>How often the last run has analyzed the whole solution.</summary>
    private int _analyses;

    public void Dispose() => _solution.Dispose();

    [Theory]
    [InlineData(null)]
    [InlineData("Queues")]
    public async Task Holder_InAProjectWithoutAnnotations_IsCounted(string? notSelected)
    {
        _solution.AddThreeProjects();

        AssertOutboxIsCounted(await FixAsync(notSelected));
    }

    [Fact]
    public async Task Holder_InASibling_IsCounted()
    {
        _solution.Add("Storage", Cache + "public interface IOutbox { void Add(byte[] bytes); }");
        _solution.Add("Queues", Outbox.Replace("class Outbox", "class Outbox : IOutbox"), "Storage");
        _solution.Add("App", Sender.Replace("Outbox", "IOutbox"), "Storage");

        AssertOutboxIsCounted(await FixAsync());
    }

    [Fact]
    public async Task BudgetThatOutlivesTheObject_GetsNoCount_AndTheReportSaysWhy()
    {
        const string Budget = """
            public interface IBudget : IDisposable
            {
                void Charge([MemTrace.ReportsMemory] long bytes);
                void Refund([MemTrace.ReleasesMemory] long bytes);
            }
            """;
        _solution.AddThreeProjects(Outbox.Replace("class Outbox", "class Outbox(IBudget budget)") + Budget);

        var result = await FixAsync();

        Assert.Empty(result.Files);
        Assert.Contains("the bytes would stay in 'budget' when a 'Outbox' is dropped.", ReportOf(result));
    }

    [Fact]
    public async Task FileOfTwoFrameworks_IsFixedOnce_ForARuleOfTheCommandLine()
    {
        _solution.Add("Queues", Outbox);
        _solution.Load("Queues", [], framework: "OLD");

        AssertOutboxIsCounted(await FixAsync(collections: true));
    }

    [Fact]
    public async Task FixThatBreaksAnotherFramework_IsLeftOut_AndTheOthersStay()
    {
        _solution.Add("Broken", OutboxWith("\n#if OLD\n    public long _itemsBytes;\n#endif"));
        _solution.Load("Broken", [], framework: "OLD");
        _solution.Add("Queues", Outbox);

        var result = await FixAsync(collections: true);

        Assert.Equal(_solution.PathOf("Queues"), Assert.Single(result.Files).Path);
        Assert.Contains("would cause CS0102 in Broken(OLD)", Assert.Single(result.Left).Reason);
    }

    [Theory]
    [InlineData("#pragma warning disable MT1010\n", "")]
    [InlineData("", "dotnet_diagnostic.MT1010.severity = suggestion")]
    public async Task Holder_ThatIsNoWarning_StaysAsItIs(string pragma, string setting)
    {
        _solution.AddThreeProjects(pragma + Outbox);
        _solution.Configure("Queues", setting);

        Assert.True(await FixAsync() is { Files: [], Left: [] });
    }

    [Theory]
    [InlineData("public int Broken() => missing;", "Queues has errors")]
    [InlineData("[MemTrace.CountsMemory] public long Hot, Cold;", "Several traces or counters")]
    [InlineData("public Queue<byte[]> Items => _items;", "gives '_items' to a caller")]
    [InlineData(ObsoleteCounterAttribute, "that the compiler accepts. Its edit would cause CS0612")]
    public Task Warning_WithoutASafeFix_IsLeftWithTheReason(string member, string reason)
    {
        _solution.AddThreeProjects(OutboxWith(member));

        return AssertLeftAsync(reason);
    }

    [Theory]
    [InlineData("MemTraceFixes = Attributes", "only attributes")]
    [InlineData("NuGetPackageRoot = FOLDER", "belongs to a NuGet package")]
    public Task File_ThatMayNotBeEdited_IsLeftWithTheReason(string property, string reason)
    {
        _solution.AddThreeProjects();
        _solution.Configure("Queues", "build_property." + property.Replace("FOLDER", _solution.Folder));

        return AssertLeftAsync(reason);
    }

    [Fact]
    public Task Project_WithoutThePackage_GetsNoCounter()
    {
        File.WriteAllText(_solution.PathOf("Queues"), Outbox);
        _solution.Load("Queues", [], hasPackage: false);
        _solution.Add("App", Cache + Sender, "Queues");

        return AssertLeftAsync("Add the package MemTrace.Analyzers to Queues");
    }

    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16BE", true)]
    [InlineData("utf-16", true)]
    public async Task File_KeepsItsEncodingAndLineEndings(string name, bool hasMark)
    {
        var encoding = Encoding.GetEncoding(name);
        var header = (hasMark ? "\uFEFF" : "") + "using MemTrace; // Größe\r\n";
        File.WriteAllBytes(_solution.PathOf("Queues"), encoding.GetBytes(header + Outbox.ReplaceLineEndings("\r\n")));
        _solution.Load("Queues", []);

        var saved = encoding.GetString(Assert.Single((await FixAsync(collections: true)).Files).ToChange().Content);

        Assert.StartsWith(header, saved, StringComparison.Ordinal);
        Assert.Contains("CountsMemory", saved);
        Assert.Equal(saved.ReplaceLineEndings("\r\n"), saved);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task File_InACodePage_IsLeftWithTheReason(bool hasMarkOfUtf8)
    {
        var content = Encoding.Latin1.GetBytes("using MemTrace; // Größe\n" + Outbox);
        File.WriteAllBytes(_solution.PathOf("Queues"), [.. hasMarkOfUtf8 ? Encoding.UTF8.Preamble : [], .. content]);
        _solution.Load("Queues", []);

        var result = await FixAsync(collections: true);

        Assert.Empty(result.Files);
        Assert.Contains("is not valid UTF-8", Assert.Single(result.Left).Reason);
    }

    [Fact]
    public async Task File_EditedDuringTheRun_IsNotOverwritten()
    {
        _solution.AddThreeProjects();
        var file = Assert.Single((await FixAsync()).Files);

        File.AppendAllText(file.Path, "// New");

        Assert.Contains("has changed", Assert.Throws<BadInputException>(file.ToChange).Message);
    }

    [Fact]
    public void Saving_ThatFailsForOneFile_ChangesNoneAndLeavesNoTemporaryFile()
    {
        var path = _solution.PathOf("First");
        File.WriteAllText(path, "old");

        Assert.Throws<BadInputException>(() => OutputFile.Save(new(path, [1]), new(_solution.Folder, [2])));

        Assert.Equal("old", File.ReadAllText(path));
        Assert.Empty(Directory.GetFiles(_solution.Folder, "*.tmp"));
    }

    [Fact]
    public void Saving_KeepsLinksAndPermissions()
    {
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("Links need a privilege on Windows.");
            return;
        }

        const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var (link, target) = (_solution.PathOf("Link"), _solution.PathOf("Target"));
        File.WriteAllText(target, "old");
        File.SetUnixFileMode(target, Mode);
        File.CreateSymbolicLink(link, target);

        OutputFile.Save(new FileChange(link, [.. "new"u8]));

        Assert.Equal(
            ("new", Mode, target),
            (File.ReadAllText(target), File.GetUnixFileMode(target), new FileInfo(link).LinkTarget)
        );
    }

    [Fact]
    public async Task SkippedSubtraction_OfAnAmountFromABorrow_MovesIntoAFinallyBlock()
    {
        const string Sender = """
            using System.IO;
            using MemTrace;
            public interface IBlobs { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
            public sealed class Sender(IBlobs blobs, MemoryTrace trace, Stream peer)
            {
                public async Task SendAsync()
                {
                    var copy = blobs.Get(1).ToArray();
                    trace.Add(copy.Length);
                    try { await peer.WriteAsync(copy); trace.Subtract(copy.Length); } catch (IOException) { }
                }
            }
            """;
        _solution.Add("App", Sender);
        AddRuntime("App");

        var result = await FixAsync();

        Assert.Empty(result.Left);
        Assert.Matches(
            @"(?s)catch .*finally\s*{\s*trace.Subtract\(copy.Length\);",
            $"{Assert.Single(result.Files).After}"
        );
    }

    [Fact]
    public async Task Count_ThatWouldHideAWarningInAnotherFile_IsRefused()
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
        _solution.Add("Audit", "public static class Audit { public static readonly List<byte[]> Log = []; }");
        _solution.Add("App", s_growingCache + Link, "Audit");

        var result = await FixAsync();

        Assert.Empty(result.Files);
        Assert.Contains("it would hide the warning of 'Audit.Log'", ReportOf(result));
    }

    [Theory]
    [InlineData("bool", "if (_used > 1000) return false; _used += bytes; return true;", false)]
    [InlineData("void", "_used += bytes;", true)]
    public async Task ReportsMemory_NeedsAReview_IfTheMethodMayRefuse(string result, string body, bool isFixed)
    {
        _solution.Add(
            "App",
            $$"""
            public class Budget
            {
                [MemTrace.CountsMemory]
                private long _used;

                public virtual {{result}} Take(int bytes) { {{body}} }
            }
            """
        );

        var outcome = await FixAsync();

        Assert.Equal(isFixed, outcome.Files.Any(file => $"{file.After}".Contains("[ReportsMemory]")));
        Assert.Equal(!isFixed, ReportOf(outcome).Contains("needs a review"));
    }

    [Fact]
    public async Task CopyThatACallWrites_IsRefusedWithThatCall()
    {
        _solution.Add(
            "App",
            """
            using System.Threading.Tasks;
            public interface IPages { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
            public sealed class Sender(IPages pages)
            {
                public async Task SendAsync(System.IO.Stream peer, int id)
                {
                    var packed = new System.IO.MemoryStream();
                    using (var writer = new System.IO.BinaryWriter(packed, System.Text.Encoding.UTF8, true))
                        writer.Write(pages.Get(id));
                    await packed.CopyToAsync(peer);
                }
            }
            """
        );

        Assert.Contains("'writer.Write(pages.Get(id))' returns no value whose size", ReportOf(await FixAsync()));
    }

    [Theory]
    [InlineData(
        "Queue<Line> _kept = []; void Add() => _kept.Enqueue(new(texts.Get()));",
        "has bytes in 'text', which this class cannot read"
    )]
    [InlineData(
        "List<Task<string>> _kept = []; void Add() => _kept.Add(Task.FromResult(texts.Get()));",
        "has the type 'Task<string>'"
    )]
    [InlineData(
        "Dictionary<string, object> _kept = []; void Add() => _kept.Add(texts.Get(), this);",
        "has a key that the fix can measure"
    )]
    public async Task StringsThatCannotBeMeasured_AreLeftWithTheRealCause(string members, string cause)
    {
        _solution.Add(
            "App",
            $$"""
            public sealed class Texts { [MemTrace.LendsMemory(GrowingOnly = true)] public string Get() => ""; }
            public sealed class Line(string text) { public int Length => text.Length; }
            public sealed class Log(Texts texts) { {{members}} }
            """
        );

        Assert.Contains(cause, ReportOf(await FixAsync()));
    }

    private void AssertOutboxIsCounted(FixResult result)
    {
        Assert.Empty(result.Left);
        Assert.Equal(1, result.WarningsBefore);
        Assert.Matches(
            @"(?s)^--- a/Queues.cs\n.*\n\+ +\[CountsMemory]",
            Assert.Single(result.Files).DiffFrom(_solution.Folder)
        );
    }

    private string ReportOf(FixResult result) =>
        CheckedSources.TextOf(output => FixReport.Write(result, _solution.Folder, isDryRun: false, output));

    private async Task AssertLeftAsync(string reason)
    {
        var report = ReportOf(await FixAsync());

        Assert.Matches($@"^Queues.cs\(3,\d+\): MT1010: .*\n  Not fixed: .*{reason}", report);
        Assert.Contains("Changed 0 files.\n1 warning before, 1 left.", report);
    }

    private async Task<FixResult> FixAsync(
        string? notSelected = null,
        bool collections = false,
        bool watches = false,
        bool includesBaseline = false,
        StoredReport[]? measurements = null
    )
    {
        var projects = _solution
            .Solution.Projects.Where(target => target.AssemblyName != notSelected)
            .GroupBy(
                target => target.FilePath!,
                (path, targets) => new SolutionProject(path) { Targets = [.. targets] }
            );
        var settings = new AddedSettings(checksPools: false, [], checksBufferCollections: collections);
        var fix = new SolutionFix(settings, new(TextWriter.Null, TextWriter.Null))
        {
            AddsCaches = watches,
            IncludesBaseline = includesBaseline,
            Measurements = measurements ?? [],
        };
        var result = await fix.RunAsync(_solution.Folder, [.. projects]);
        _analyses = fix.Analyses;
        return result;
    }
}
