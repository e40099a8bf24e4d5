using MemTrace.Analyzers.Findings;
using MemTrace.Tool.Baselines;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Tests.Support.TestSolution;

namespace MemTrace.Tool.Tests;

/// <content>Watches, baselines and the owners of files.</content>
public sealed partial class SolutionFixTests
{
    /// <summary>Other code can change its queue, so it has no exact fix.</summary>
    private static readonly string s_openOutbox = Outbox.Replace("private readonly", "public readonly");

    private static readonly string s_growingCache = Cache.Replace("LendsMemory", "LendsMemory(GrowingOnly = true)");

    [Theory]
    [InlineData("", "Cache")]
    [InlineData(
        "[MemTrace.CountsMemory] long _bytes; public void Put(int key, byte[] page) { _entries.Add(key, page); _bytes += page.Length; }",
        "CountedCache"
    )]
    public async Task Watch_CoversTheHolderAndItsCache_OnceForAllFrameworks(string members, string kind)
    {
        _solution.Add("Queues", s_openOutbox);
        _solution.Load("Queues", [], framework: "OLD");
        _solution.Add("App", Cache.Replace("[MemTrace.Lends", members + "[MemTrace.Lends") + Sender, "Queues");
        AddRuntime("Queues", "App");

        var result = await FixAsync(watches: true);

        Assert.DoesNotContain(result.Check.Findings, finding =>
            finding.IsWarningOrError || finding.Holder == "F:Outbox._items"
        );
        Assert.Equal(
            [
                $"""MemoryTrace.Default.Child("Cache._entries").Watch(this, static self => self._entries, WatchKind.{kind});""",
                """MemoryTrace.Default.Child("Outbox._items").Watch(this, static self => self._items);""",
            ],
            result
                .Files.SelectMany(file => file.After.Lines)
                .Select(line => $"{line}".Trim())
                .Where(line => line.Contains("Watch("))
        );
        Assert.Equal(kind == "CountedCache", RegistrationsIn(result).Contains($"Cache._entries: {CounterGauge}"));
    }

    [Fact]
    public async Task CacheInAProjectThatIsOnlyReferenced_IsCountedAsChecked()
    {
        _solution.Add("Storage", Cache.Replace("[MemTrace.LendsMemory]", ""));
        _solution.Annotate("Storage", "LendsMemory ; Cache.Get");
        _solution.Add("App", s_openOutbox + Sender, "Storage");

        var report = ReportOf(await FixAsync(notSelected: "Storage"));

        Assert.Contains("MT1010", report);
        Assert.EndsWith("Checked 1 cache and 1 holder.\n", report);
        Assert.DoesNotContain("annotated", report);
    }

    [Fact]
    public async Task StoreIntoASlotOfAnArray_IsNoAdditionToAnElement()
    {
        var result = await FixWithRuntimeAsync(
            "class C { byte[][] _slots = []; public void Grow() => _slots = new byte[99][]; public void Add(Cache cache, int at) => _slots[at] = cache.Get(0).ToArray(); }"
        );

        Assert.Contains("cannot write an update for '_slots[at] = ", Assert.Single(result.Left).Reason);
    }

    [Fact]
    public async Task CountInAnExtensionBlock_IsNamedForItsClass()
    {
        var result = await FixWithRuntimeAsync(
            """
            static class Sending
            {
                extension(Cache cache)
                {
                    public async System.Threading.Tasks.Task SendAsync(System.IO.Stream peer, MemTrace.MemoryTrace trace)
                    {
                        var copy = cache.Get(0).ToArray();
                        await peer.WriteAsync(copy);
                    }
                }
            }
            """
        );

        Assert.Equal(["Counted in 'trace': Sending"], result.Totals);
    }

    [Fact]
    public async Task BufferThatGathersAWholeLog_GetsNoCountOfItsLastWrite()
    {
        var result = await FixWithRuntimeAsync(
            """
            class Backup(MemTrace.EntryCache log, MemTrace.MemoryTrace trace)
            {
                public async System.Threading.Tasks.Task ShipAsync(System.IO.Stream archive)
                {
                    using var staged = new System.IO.MemoryStream();
                    for (long next = 1; next <= log.LastIndex; next++)
                    {
                        using var page = log.CopyRange(next, next + 1);
                        trace.Report(page);
                        foreach (var entry in page)
                            staged.Write(entry.Data.Span);
                        await System.Threading.Tasks.Task.Delay(10);
                    }
                    await archive.WriteAsync(staged.ToArray());
                }
            }
            """
        );

        Assert.Contains(result.Left, left => left.Warning.Rule.Id == "MT1010");
    }

    [Fact]
    public async Task Watch_LeavesAFieldToItsExactFix()
    {
        _solution.AddThreeProjects();
        AddRuntime("Queues");

        var result = await FixAsync(watches: true);

        AssertOutboxIsCounted(result);
        Assert.Contains(
            ".Gauge(this, static self => System.Threading.Interlocked.Read(ref self._itemsBytes));",
            $"{result.Files[0].After}"
        );
        Assert.DoesNotContain("Watch", $"{result.Files[0].After}");
        Assert.Empty(result.UnreadCounters);
    }

    [Fact]
    public async Task Watch_SkipsEachStageOfAPartlyCountedElement()
    {
        const string Link = """
            public sealed record Frame(byte[] Body, byte[] Backup);

            public sealed class Link(Cache cache)
            {
                public readonly Queue<Frame> Waiting = new(), Sent = new(), Retries = new();
                public readonly List<byte[]> Log = new();

                [MemTrace.CountsMemory]
                private long _bytes;

                public void Add(int key, int length)
                {
                    var body = new byte[length];
                    _bytes += body.Length;
                    Waiting.Enqueue(new Frame(body, cache.Get(key).ToArray()));
                }

                public void Note(int key) => Log.Add(cache.Get(key).ToArray());

                public void Send() => Sent.Enqueue(Waiting.Dequeue());

                public void Fail() => Retries.Enqueue(Sent.Dequeue());

                public void Retry() => Sent.Enqueue(Retries.Dequeue());

                public void Finish()
                {
                    var frame = Sent.Dequeue();
                    _bytes -= frame.Body.Length;
                }
            }
            """;
        _solution.Add("App", s_growingCache + Link);
        AddRuntime("App");

        var result = await FixAsync(watches: true);

        var watch = Assert.Single(Assert.Single(result.Files).After.Lines, line => $"{line}".Contains("Child(\"Link."));
        Assert.Contains("Link.Log", $"{watch}");
        Assert.Equal(
            ["F:Link.Retries", "F:Link.Sent", "F:Link.Waiting"],
            result
                .Left.Where(left => left.Reason.Contains("counted already"))
                .Select(left => left.Warning.Holder)
                .Order()
        );
    }

    [Fact]
    public async Task NewCounter_WithoutTheRuntime_IsReportedAsUnread()
    {
        _solution.AddThreeProjects();

        Assert.Contains("Nothing reads 'Outbox._itemsBytes' yet.", ReportOf(await FixAsync()));
    }

    [Fact]
    public async Task FieldWithoutExactFix_IsWatchedWithNoOption_AndItsUncountedCacheIsLeftAlone()
    {
        _solution.AddThreeProjects(s_openOutbox);
        AddRuntime("Queues", "App");

        var result = await FixAsync();

        Assert.Empty(result.Left);
        Assert.Contains("Watch(this, static self => self._items);", $"{Assert.Single(result.Files).After}");
    }

    [Fact]
    public async Task MissingRuntime_IsNamed_AtEachWarningThatItWouldFix()
    {
        _solution.AddThreeProjects(
            s_openOutbox.Replace(
                "=> _items.Enqueue(bytes);",
                "{ _items.Enqueue(bytes); Jobs.Add(() => bytes.Length); } public List<Func<int>> Jobs = [];"
            )
        );

        Assert.Contains(
            "Make it private.\n  The field cannot be watched, because its project lacks the runtime. Run this command again after: memtrace init --install\n",
            ReportOf(await FixAsync())
        );

        AddRuntime("Queues");
        var result = await FixAsync(watches: true);
        Assert.Contains("a watch does not look into unfinished tasks, delegates", Assert.Single(result.Left).Reason);
        Assert.Matches("'Cache._entries' cannot be watched, .*memtrace init --install", Assert.Single(result.Notes));
    }

    [Theory]
    [InlineData("App", "PublishAot = true", "App is for Native AOT")]
    [InlineData("Queues", "NuGetPackageRoot = FOLDER", "'Queues.cs' belongs to a NuGet package")]
    public async Task Watch_ThatIsRefused_ChangesNothing(string project, string property, string reason)
    {
        _solution.AddThreeProjects(s_openOutbox);
        _solution.Configure(project, "build_property." + property.Replace("FOLDER", _solution.Folder));
        AddRuntime("Queues");

        var result = await FixAsync(watches: true);

        Assert.Empty(result.Files);
        Assert.Contains("cannot be watched, because " + reason, Assert.Single(result.Left).Reason);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(
        "public class Other(ITrace trace) { public void Drop(Work work) => trace.Subtract(work.Bytes); }",
        false
    )]
    public async Task StoredAmount_IsRemovedFromAnotherFile_UnlessAnotherProjectHasItToo(string dependent, bool isFixed)
    {
        const string Worker = """
            public sealed class Worker(ITrace trace)
            {
                public void Finish([MemTrace.OwnsMemory(MemTrace.MemoryPortion.None)] Work work)
                {
                    trace.Subtract(work.Bytes);
                    work.Dispose();
                }
            }
            """;
        _solution.Add(
            "Core",
            """
            using MemTrace;
            public interface ILease : IDisposable
            {
                [MemoryBytes(MemoryPortion.Dangling)] long Dangling { get; }
                [MemoryBytes] long Total { get; }
                [ReleasesMemory] new void Dispose();
            }
            public interface ILog { [TracksMemory] ILease Copy(); }
            public interface ITrace
            {
                void Add([ReportsMemory] long bytes);
                void Subtract([ReleasesMemory] long bytes);
                void Report([ReportsMemory] ILease lease);
            }
            public sealed record Work([property: OwnsMemory(MemoryPortion.None)] ILease Lease, long Bytes) : IDisposable
            {
                public void Dispose() => Lease.Dispose();
            }
            public sealed class Scheduler(ILog log, ITrace trace)
            {
                [TracksMemory(MemoryPortion.None)]
                public Work Schedule()
                {
                    var lease = log.Copy();
                    long bytes = lease.Dangling;
                    trace.Add(bytes);
                    return new Work(lease, bytes);
                }
            }
            """
        );
        var path = _solution.PathOf("Worker");
        File.WriteAllText(path, Worker);
        _solution.Solution = _solution
            .DocumentOf("Core")
            .Project.AddDocument("Worker.cs", Worker, filePath: path)
            .Project.Solution;
        _solution.Add("App", dependent, "Core");

        var result = await FixAsync();

        Assert.Equal(isFixed ? [_solution.PathOf("Core"), path] : [], result.Files.Select(file => file.Path));
        Assert.All(result.Files, file => Assert.DoesNotMatch(@"trace\.(Add|Subtract)", $"{file.After}"));
        Assert.Equal(isFixed, result.Left.Count == 0);
    }

    [Fact]
    public async Task IncludeBaseline_LowersTheNumberOfAnEntryThatItHasFixedInPart()
    {
        _solution.Add(
            "App",
            """
            public sealed class Block { [MemTrace.MemoryBytes] public long Bytes => 1; }
            public interface ITable { [MemTrace.TracksMemory] Block Take(); }
            public interface ITotal { void Add([MemTrace.ReportsMemory] long bytes); }
            public sealed class Reader(ITable table)
            {
                public void Read()
                {
                    Action<ITotal> counted = total => { var first = table.Take(); };
                    Action withoutTrace = () => { var second = table.Take(); };
                }
            }
            """
        );
        var path = Path.Combine(_solution.Folder, BaselineFile.Name);
        File.WriteAllText(path, EntryFor(2));
        _solution.Solution = _solution
            .DocumentOf("App")
            .Project.AddDocument(BaselineFile.Name, File.ReadAllText(path), filePath: path)
            .Project.Solution;

        var result = await FixAsync(includesBaseline: true);

        Assert.Equal(EntryFor(1), $"{result.Files.Single(file => file.Path == path).After}");

        static string EntryFor(int findings) =>
            BaselineFile.AttributeFor(Descriptors.MT1001NeverReported, "M:Reader.Read", $"MT1001 max {findings}")
            + " // App.csproj (NET)\n";
    }

    [Fact]
    public async Task IncludeBaseline_DropsOnlyTheEntriesThatItHasFixed()
    {
        _solution.Add("Queues", Outbox + s_openOutbox.Replace("Outbox", "Open"));
        var (path, kept) = (
            Path.Combine(_solution.Folder, BaselineFile.Name),
            EntryFor("Open._items") + EntryFor("Gone._other")
        );
        File.WriteAllText(path, "// Known\r\n" + EntryFor("Outbox._items") + kept);
        _solution.Solution = _solution
            .DocumentOf("Queues")
            .Project.AddDocument(BaselineFile.Name, File.ReadAllText(path), filePath: path)
            .Project.Solution;
        Assert.True(await FixAsync(collections: true) is { Files: [], Left: [] });

        var result = await FixAsync(collections: true, includesBaseline: true);

        Assert.Equal([_solution.PathOf("Queues"), path], result.Files.Select(file => file.Path));
        Assert.Equal("// Known\r\n" + kept, $"{result.Files[1].After}");
        Assert.Equal("F:Open._items", Assert.Single(result.Left).Warning.Holder);

        static string EntryFor(string field) =>
            BaselineFile.AttributeFor(Descriptors.MT1011UncountedCollection, "F:" + field)
            + " // Queues.csproj (NET)\r\n";
    }

    private void AddRuntime(params string[] projects)
    {
        var runtime = MetadataReference.CreateFromFile(typeof(MemoryTrace).Assembly.Location);
        foreach (var target in _solution.Solution.Projects.Where(target => projects.Contains(target.AssemblyName)))
            _solution.Solution = _solution.Solution.AddMetadataReference(target.Id, runtime);
    }
}
