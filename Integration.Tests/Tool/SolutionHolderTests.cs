using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Carrying;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Baselines;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Explain;
using MemTrace.Tool.Projects;
using MemTrace.Tour.Sdk;

namespace MemTrace.Tool.Tests;

public sealed partial class SolutionHolderTests : IDisposable
{
    private const string Reader =
        HolderRun.Cache
        + """
            public class Reader(ICache cache)
            {
                private readonly Queue<byte[]> _old = [];
                private readonly Queue<byte[]> _new = [];
                public void Read()
                {
                    _old.Enqueue(cache.Bytes(1).ToArray());
                    // More
                }
                public void ReadEntry() => _old.Enqueue(cache.Bytes(3));
            }
            """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task HolderInASibling_IsShownWithItsOwnProject()
    {
        var result = await CheckAsync(Siblings());

        Assert.Equal("MT1010", Assert.Single(result.Findings).Rule.Id);
        Assert.Equal("Adapter", Assert.Single(result.Projects, project => project.Findings.Count > 0).Name);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task SkippedSubtraction_IsShownOnce_AndABaselineAcceptsIt(bool hasProjectAbove)
    {
        const string Sender = """
            public interface IPages { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
            public class Sender(IPages pages, MemoryTrace trace, Stream peer)
            {
                public async Task SendAsync()
                {
                    var copy = pages.Get(1).ToArray();
                    trace.Add(copy.Length);
                    try { await peer.WriteAsync(copy); trace.Subtract(copy.Length); } catch (IOException) { }
                }
            }
            """;

        var result = await CheckAsync(Projects());
        Assert.Equal("MT2001", Assert.Single(result.Findings).Rule.Id);

        Baseline.Write(result);
        Assert.Empty((await CheckAsync(Projects())).Shown(listsUndecided: true));

        LoadedProject[] Projects() =>
            Load("Core", Sender) is var core && hasProjectAbove ? [core, Load("App", "", core)] : [core];
    }

    [Fact]
    public async Task UndecidedField_IsShownOnce_IfAProjectAboveHasAShorterChain()
    {
        var core = Load(
            "Core",
            HolderRun.Cache
                + """
                public class Tokens
                {
                    private readonly List<byte[]> _all = [];
                    public void Add(byte[] data, int tag) => _all.Add(data[..(tag & 15)]);
                    public void Read(ICache cache, int tag) => Forward(cache.Get(1), tag);
                    private void Forward(Page page, int tag) => Add(page.Data, tag);
                }
                """
        );
        var app = Load(
            "App",
            "public class Login { public void Run(ICache cache, Tokens tokens, int tag) => tokens.Add(cache.Get(2).Data, tag); }",
            core
        );

        var result = await CheckAsync(core, app);

        Assert.True(Assert.Single(result.Findings, finding => finding.Message.Contains("'Tokens._all'")).IsUndecided);
    }

    [Fact]
    public async Task EntryForAFlowFromASibling_StaysWhileThatSiblingIsNotChecked()
    {
        var (projects, corrected) = (Siblings(), Siblings(sent: "[]"));
        Baseline.Write(await CheckAsync(projects));
        Assert.Empty((await CheckAsync(Siblings())).Shown(listsUndecided: true));

        Baseline.Write(await CheckAsync(projects[^1]));
        Assert.Single(BaselineFile.Read(BaselineOf("Adapter")));

        Baseline.Write(await CheckAsync(corrected));
        Assert.Empty(BaselineFile.Read(BaselineOf("Adapter")));
    }

    [Fact]
    public async Task Baseline_NamesTheField_SoANewQueueInTheSameMemberIsShown()
    {
        Baseline.Write(await CheckAsync(Load("App", Reader)));

        var after = await CheckAsync(Load("App", Reader.Replace("// More", "_new.Enqueue(cache.Bytes(2).ToArray());")));

        var entry = Assert.Single(BaselineFile.Read(BaselineOf("App")));
        Assert.Equal(("MT1010", "F:Reader._old"), (entry.Rule, entry.Member));
        Assert.Contains("'Reader._new'", Assert.Single(after.Shown(listsUndecided: true)).Message);
    }

    [Fact]
    public async Task BaselineThatNamesTheMembers_KeepsItsMeaning_UntilItIsWrittenAgain()
    {
        var withoutBaseline = Load("App", Reader);
        string[] members = ["M:Reader.Read", "M:Reader.ReadEntry"];
        File.WriteAllLines(
            BaselineOf("App"),
            members.Select(member =>
                BaselineFile.AttributeFor(Descriptors.MT1007BorrowKept, member) + " // App.csproj (net11.0)"
            )
        );

        Assert.Empty((await CheckAsync(Load("App", Reader))).Shown(listsUndecided: true));
        Baseline.Write(await CheckAsync(withoutBaseline));
        Assert.Equal(["F:Reader._old"], BaselineFile.Read(BaselineOf("App")).Select(entry => entry.Member).Order());
    }

    [Theory]
    [InlineData("MT1007", "M:C.Send", "", 2)]
    [InlineData("MT1010/store Items", "M:C.Send", "Outbox.Items", 3)]
    [InlineData("MT1010/store Other", "M:C.Send", "", 4)]
    [InlineData("MT1010/await", "M:C.Encode", "C.Upload", 3)]
    [InlineData("MT1010/task", "M:C.Encode", "", 4)]
    public async Task EntryForTheCodeOfAStore_AcceptsOnlyItsHolders(
        string checkId,
        string member,
        string gone,
        int left
    )
    {
        const string Code = """
            public class Outbox { public Queue<byte[]> Items = []; public void Add(byte[] data) => Items.Enqueue(data); }
            public class C(ICache cache, Outbox outbox, Stream peer)
            {
                byte[]? _last;
                List<byte[]> _seen = [];
                Action<byte[]>? _listener;
                public void Listen() => _listener = data => _seen.Add(data);
                public void Send() { var data = cache.Bytes(1); outbox.Add(data); _last = data; _listener!(data); }
                public async Task Upload() => await peer.WriteAsync(Encode());
                byte[] Encode() => cache.Bytes(2).ToArray();
            }
            """;
        Load("App", "");
        File.WriteAllText(
            BaselineOf("App"),
            BaselineFile.AttributeFor(Descriptors.MT1010UncountedHolder, member, checkId)
        );

        var shown = (await CheckAsync(Load("App", HolderRun.Cache + Code))).Shown(listsUndecided: false).ToList();

        Assert.Equal(left, shown.Count);
        Assert.DoesNotContain(shown, finding => finding.Message.Contains($"'{gone}'"));
        Assert.Contains(shown, finding => finding.Message.Contains("'C._seen'"));
    }

    [Theory]
    [InlineData("cache.Get(1).Data[..8]", "Proof: SmallPiece.")]
    [InlineData("cache.Get(1).Data[..(GetHashCode() & 15)]", "Presumption: ComputedLength.")]
    public void Explain_NamesTheExcuse(string sent, string excuse) =>
        Assert.Contains(
            excuse,
            CheckedSources.TextOf(output => HolderSection.Of(Siblings(sent)).WriteNamed("Sink._last", output))
        );

    [Theory]
    [InlineData("cache.Get(1).Data", "Sink._last", false)]
    [InlineData("cache.Get(1).Data", "Sink._missing", false)]
    [InlineData("new byte[8]", "Sink._last", true)]
    public void Explain_SearchesMinorHolders_OnlyForAFieldThatTheCheckLacks(string sent, string name, bool searches)
    {
        var section = HolderSection.Of(Siblings(sent));

        section.WriteNamed(name, TextWriter.Null);

        Assert.Equal(searches, section.All.HasRun);
    }

    [Fact]
    public void Explain_GivesTheStateTheReasonAndTheChain() =>
        Assert.Equal(
            """
            Holders:
              'Sink._last': uncounted
                The store at Adapter.cs:1 is uncounted: nothing counts them.
                  Feature.cs:1: the bytes come from 'ICache.Get'
                  Feature.cs:1: they are passed to 'ISink.Take'
                  Adapter.cs:1: they are stored in '_last'
            """,
            CheckedSources.TextOf(output => HolderSection.Of(Siblings()).WriteNamed("Sink._last", output)).TrimEnd()
        );

    [Theory]
    [InlineData("MT1010/await", "public async Task M(Stream peer) { MORE await peer.WriteAsync(cache.Bytes(1)); }")]
    [InlineData(
        "MT1010/await",
        "public Func<Task> M(Stream peer) => async () => { MORE await peer.WriteAsync(cache.Get(1).Data.ToArray()); };"
    )]
    [InlineData("MT1010/task", "public void M(Stream peer) { MORE _ = peer.WriteAsync(cache.Bytes(1)); }")]
    [InlineData(
        "MT1010/task",
        "partial void M(Stream peer); partial void M(Stream peer) { MORE _ = peer.WriteAsync(cache.Get(1).Data); }"
    )]
    [InlineData("MT1007/return", "public byte[] P { get { MORE return cache.Bytes(1).ToArray(); } }")]
    [InlineData("MT1010/#old", "public void M() { MORE old.Add(cache.Bytes(1)); }")]
    public async Task EntryForAPart_AcceptsNoNewStoreIntoAField(string checkId, string member)
    {
        var source =
            $"{HolderRun.Cache}public partial class C(ICache cache, List<byte[]> old) {{ List<byte[]> _new = []; {member} }}";
        Baseline.Write(await CheckAsync(Load("App", source.Replace("MORE", ""))));

        var same = await CheckAsync(Load("App", source.Replace("MORE", "")));
        var edited = await CheckAsync(Load("App", source.Replace("MORE", "_new.Add(cache.Bytes(2).ToArray());")));

        Assert.Equal(checkId, Assert.Single(BaselineFile.Read(BaselineOf("App"))).Rule);
        Assert.Empty(same.Shown(listsUndecided: true));
        Assert.Contains("_new'", Assert.Single(edited.Shown(listsUndecided: false)).Message);
    }

    [Fact]
    public async Task EntriesForWholeMembersAndTypes_KeepTheirMeaning_UntilTheyAreWrittenAgain()
    {
        var source =
            HolderRun.Cache
            + """
                public class Sender(ICache cache, Stream peer, Outbox outbox)
                {
                    public async Task Borrow() => await peer.WriteAsync(cache.Bytes(1));
                    public async Task Copy() => await peer.WriteAsync(cache.Get(1).Data.ToArray());
                    public async Task Queue() => await outbox.AddAsync(cache.Bytes(1));
                }
                public class Outbox(List<byte[]> items)
                {
                    public async Task AddAsync(byte[] data) { await Task.Yield(); items.Add(data); }
                }
                """;
        var withoutBaseline = Load("App", source);
        string[] entries =
        [
            BaselineFile.AttributeFor(Descriptors.MT1007BorrowKept, "M:Sender.Borrow~System.Threading.Tasks.Task"),
            BaselineFile.AttributeFor(Descriptors.MT1010UncountedHolder, "M:Sender.Copy~System.Threading.Tasks.Task"),
            BaselineFile.AttributeFor(Descriptors.MT1010UncountedHolder, "T:Outbox"),
        ];
        File.WriteAllLines(BaselineOf("App"), entries);

        Assert.Empty((await CheckAsync(Load("App", source))).Shown(listsUndecided: true));
        Baseline.Write(await CheckAsync(withoutBaseline));
        Assert.Empty(entries.Intersect(BaselineFile.Read(BaselineOf("App")).Select(entry => entry.Attribute)));
        Assert.Empty((await CheckAsync(Load("App", source))).Shown(listsUndecided: true));
    }

    [Fact]
    public async Task Baseline_HasAnEntryForEachCollection()
    {
        const string Inbox =
            "public class Inbox(List<byte[]> old) { Queue<byte[]> _old = []; public int Count => old.Count; /* More */ }";
        Baseline.Write(await CheckAsync(WithCollections(Load("App", Inbox))));

        var after = await CheckAsync(
            WithCollections(Load("App", Inbox.Replace("/* More */", "Queue<byte[]> _new = [];")))
        );

        Assert.Equal(
            [("MT1011/#old", "T:Inbox"), ("MT1011", "F:Inbox._old")],
            BaselineFile.Read(BaselineOf("App")).Select(entry => (entry.Rule, entry.Member))
        );
        Assert.Contains("'Inbox._new'", Assert.Single(after.Shown(listsUndecided: true)).Message);
    }

    [Fact]
    public async Task CollectionThatAProjectAboveFills_GetsOneWarning_WhoseEntryAlsoServesItsOwnBuild()
    {
        const string Core = HolderRun.Cache + "public class Outbox { public Queue<byte[]> Items = []; }";
        var core = WithCollections(Load("Core", Core));
        var result = await CheckAsync(
            core,
            Load(
                "App",
                "class C { void M(ICache cache, Outbox outbox) => outbox.Items.Enqueue(cache.Get(1).Data); }",
                core
            )
        );

        Baseline.Write(result);

        Assert.Equal("MT1010", Assert.Single(result.Findings).Rule.Id);
        Assert.Empty((await CheckAsync(WithCollections(Load("Core", Core)))).Findings);
    }

    [Fact]
    public void CheckAndMap_NameLendersWithoutPayloadOrAtALimit()
    {
        var project = Load(
            "App",
            HolderRun.Cache
                + """
                public class Row { public long Address; }
                public interface IRows { [LendsMemory] Row Find(); }
                public class Reader(ICache cache)
                {
                    public void Read() => Nest(cache.Get(1).Data);
                    private void Nest<T>(T value) => Nest((value, 1));
                }
                """
        );

        var notes = new SolutionHolders([project]).Notes;

        Assert.Collection(
            notes,
            note => Assert.StartsWith("'IRows.Find' lends 'Row', which has no buffer", note),
            note => Assert.Contains("missing for 'ICache.Get'.", note)
        );
        Assert.Empty(notes.Except(CacheSources.MapOf(project).Notes));
    }

    [Fact]
    public async Task MovedEntry_IsListed_AndWrittenAgainWithItsJustification()
    {
        var moved = Load("App", "namespace Shop;" + Reader);
        Baseline.Write(await CheckAsync(Load("App", Reader)));
        File.WriteAllText(BaselineOf("App"), File.ReadAllText(BaselineOf("App")).Replace("\"Baseline\"", "\"Small\""));

        Assert.Empty(await NotesAsync(Reader));
        Assert.EndsWith(
            "MT1010 for 'F:Reader._old' now accepts 'F:Shop.Reader._old'.",
            Assert.Single(await NotesAsync("namespace Shop;" + Reader))
        );
        Assert.Empty(Baseline.Write(await CheckAsync(moved)).Accepted);
        Assert.Contains(
            "\"~F:Shop.Reader._old\", Justification = \"Small\"",
            Assert.Single(BaselineFile.Read(BaselineOf("App"))).Attribute
        );
    }

    [Theory]
    [InlineData("_old", "_renamed")]
    [InlineData("_old.Enqueue", "_new.Enqueue")]
    public async Task EntryThatAcceptsNothing_IsListed(string before, string after)
    {
        Baseline.Write(await CheckAsync(Load("App", Reader)));

        Assert.EndsWith(
            "'F:Reader._old' accepts nothing in this check.",
            Assert.Single(await NotesAsync(Reader.Replace(before, after)))
        );
    }

    [Fact]
    public async Task WarningThatOnlyAFollowingBuildHas_IsShownAndAccepted()
    {
        var projects = Layers();
        Assert.DoesNotContain(SolutionHolders.Analyze(projects).In(_ => true, HolderRun.Token), found =>
            found.Rule.Id == "MT1010"
        );

        var accepted = Baseline.Write(await CheckAsync(projects)).Accepted;

        Assert.Equal("F:Outbox.Items", Assert.Single(accepted).Holder);
        var after = await CheckAsync(Layers());
        Assert.Empty(after.Shown(listsUndecided: false));
        Assert.Empty(CheckedBaseline.AllOf(after).SelectMany(baseline => baseline.Notes()));

        LoadedProject[] Layers()
        {
            var core = Load("Core", CountedAbove.Core);
            var engine = Load("Engine", CountedAbove.Engine, core);
            return [core, engine, Load("App", CountedAbove.App, core, engine)];
        }
    }

    [Theory]
    [InlineData("", "_old", 0)]
    [InlineData("Nest(cache.Get(1).Data);", "_old", 1)]
    [InlineData("Nest(cache.Get(1).Data);", "_renamed", 0)]
    public async Task EntryWithoutAWarning_StaysWhileItsFieldMayBeBehindALimit(string body, string field, int kept)
    {
        var members =
            $"Queue<byte[]> {field} = []; public void Read() {{ {body} }} void Nest<T>(T value) => Nest((value, 1));";
        var edited = Load("App", $"{HolderRun.Cache}public class Reader(ICache cache) {{ {members} }}");
        Baseline.Write(await CheckAsync(Load("App", Reader)));

        Baseline.Write(await CheckAsync(edited));

        Assert.Equal(kept, BaselineFile.Read(BaselineOf("App")).Count(entry => entry.Rule == "MT1010"));
    }

    [Fact]
    public async Task EntryForALimit_NamesTheLender_AndAcceptsItsLaterCutsOnly()
    {
        const string OtherCut =
            "public unsafe class Skipper(LENDER pages) { byte* _at; public void Skip() { fixed (byte* start = pages.Get(2)) _at = start; } }";
        const string OtherLender = "public interface ITiles { [LendsMemory] byte[] Get(int id); }";
        Baseline.Write(await CheckAsync(Load("App", StoppedAnalysisTests.AtLimit)));

        var moved = await CheckAsync(Load("App", OtherCut.Replace("LENDER", "IPages") + StoppedAnalysisTests.AtLimit));
        var added = await CheckAsync(
            Load("App", StoppedAnalysisTests.AtLimit + OtherLender + OtherCut.Replace("LENDER", "ITiles"))
        );
        var ended = await CheckAsync(Load("App", StoppedAnalysisTests.AtLimit.Replace("_position = start;", "{ }")));

        var entry = Assert.Single(BaselineFile.Read(BaselineOf("App")));
        Assert.Equal(("MT5002/lender", "M:IPages.Get(System.Int32)~System.Byte[]"), (entry.Rule, entry.Member));
        Assert.Empty(moved.Shown(listsUndecided: true));
        Assert.Empty(CheckedBaseline.AllOf(moved).Single().Notes());
        Assert.Contains(added.Findings, finding => finding is { Rule.Id: "MT5002", LimitOf: "ITiles.Get" });
        Assert.EndsWith("accepts nothing in this check.", Assert.Single(CheckedBaseline.AllOf(ended).Single().Notes()));
    }

    [Fact]
    public void QueueWhoseConsumerReports_IsNotCalledCounted()
    {
        var source = StoredProgram.Named("Reporting/LateCounts/ConsumerReportsTheQueuedCopy.Faulty").Source;
        using var output = new StringWriter();

        HolderSection.Of([Load("App", source)]).WriteNamed("_pending", output);

        Assert.Contains("'Applier._pending': uncounted", output.ToString());
        Assert.Contains("they wait before their count begins", output.ToString());
    }

    [Fact]
    public async Task LoneProject_IsAnalyzedOnce()
    {
        var project = Load("App", Reader);

        await CheckAsync(project);

        Assert.Same(project.Analysis.Holders(HolderRun.Token), SolutionHolders.Analyze([project]));
    }

    private async Task<IEnumerable<string>> NotesAsync(string source) =>
        CheckedBaseline.AllOf(await CheckAsync(Load("App", source))).Single().Notes();

    private static LoadedProject WithCollections(LoadedProject project) =>
        project with
        {
            Options = new AddedSettings(checksPools: false, [], checksBufferCollections: true).AddTo(project.Options),
        };

    private LoadedProject[] Siblings(string sent = "cache.Get(1).Data")
    {
        var core = Load("Core", HolderRun.Cache + "public interface ISink { void Take(byte[] data); }");
        return
        [
            core,
            Load(
                "Feature",
                $"public class Feature(ICache cache, ISink sink) {{ public void Send() => sink.Take({sent}); }}",
                core
            ),
            Load(
                "Adapter",
                "public class Sink : ISink { byte[]? _last; public void Take(byte[] data) => _last = data; }",
                core
            ),
        ];
    }

    private string BaselineOf(string project) => Path.Combine(_folder.Path, project, BaselineFile.Name);

    private LoadedProject Load(string name, string source, params LoadedProject[] references)
    {
        var path = Path.Combine(Directory.CreateDirectory(Path.Combine(_folder.Path, name)).FullName, name + ".csproj");
        File.WriteAllText(path, "");
        var compilation = HolderRun.Project(name, source, [.. references.Select(project => project.Compilation)]);
        if (File.Exists(BaselineOf(name)))
            compilation = compilation.AddSyntaxTrees(
                TestCompilation.Create(File.ReadAllText(BaselineOf(name)), BaselineOf(name)).Tree
            );
        var options = new AddedSettings(checksPools: false, []).AddTo(new([]));
        return new(name, path, compilation, options) { Framework = "net11.0" };
    }

    private async Task<SolutionResult> CheckAsync(params LoadedProject[] projects)
    {
        var holders = new SolutionHolders(projects);
        await holders.FollowBuildsAsync((_, _, _) => { });
        List<ProjectResult> results = [];
        foreach (var project in projects)
            results.Add(new(project.Path, [holders.AddTo(await TargetResult.CheckAsync(project), project)]));
        return new(_folder.Path, results, []);
    }
}
