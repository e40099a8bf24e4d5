using System.Collections.Immutable;
using System.Globalization;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Baselines;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Tests;

/// <content>An entry accepts as many findings as it was written for.</content>
public sealed partial class SolutionHolderTests
{
    private const string Unreported = "{ var batch = batches.Take(); }";
    private const string Awaited = "{ var page = cache.Get(1).Data.ToArray(); await peer.WriteAsync(page); }";
    private const string Send = "M:C.M~System.Threading.Tasks.Task";

    /// <summary>It has a finding for each kind of entry that a stored format has.</summary>
    private const string OldService = """
        public class Service(ICache cache, Cache batches, Stream peer, List<byte[]> audit)
        {
            private readonly Queue<byte[]> _queue = [];
            public void Keep() => _queue.Enqueue(cache.Bytes(1));
            public void Audit() => audit.Add(cache.Bytes(2));
            public void Query() { { var batch = batches.Take(); } /* Query */ }
            public async Task SendAsync() { await peer.WriteAsync(cache.Bytes(3)); /* Send */ }
        }
        """;

    private const string SendOfService = "M:Service.SendAsync~System.Threading.Tasks.Task";

    public static TheoryData<string, string> Faults =>
        new()
        {
            { "MT1001", Unreported },
            { "MT1005", "{ var batch = batches.Take(); trace.Add(batch.Count); trace.Subtract(batch.Count); }" },
            { "MT2001", "{ var lease = batches.Rent(); trace.Report(lease); }" },
            { "MT1010/await", Awaited },
            { "MT1010/task", "_ = peer.WriteAsync(cache.Bytes(1));" },
            { "MT1007/return", "if (Sink.Flag()) return cache.Bytes(1).ToArray();" },
        };

    [Theory, MemberData(nameof(Faults))]
    public async Task Entry_AcceptsItsFindingsWhereverTheyMove_AndNoFurtherOne(string checkId, string fault)
    {
        Baseline.Write(await CheckAsync(Load("App", Returning(fault, fault))));

        var entry = Assert.Single(BaselineFile.Read(BaselineOf("App")));
        Assert.Equal((checkId, 2), (entry.Rule, entry.Max));
        Assert.Empty(await WarningsAsync(Returning("Sink.Use(1);", $"if (Sink.Flag()) {{ {fault} }}", "", fault)));
        Assert.Empty(await WarningsAsync(Returning(fault)));
        Assert.Empty(await NotesAsync(Returning(fault)));
        var shown = await WarningsAsync(Returning(fault, fault, fault));
        Assert.Equal(3, shown.Count);
        Assert.All(shown, message =>
            Assert.EndsWith(". There are 3 such findings here, and the baseline accepts 2.", message)
        );
        Assert.EndsWith("accepts nothing in this check.", Assert.Single(await NotesAsync(Returning())));

        static string Returning(params string[] statements) =>
            Sender([.. statements, "return null;"]).Replace("async Task M", "async Task<byte[]?> M");
    }

    [Fact]
    public async Task EntryForAType_AcceptsNoFindingInItsMembers()
    {
        const string Types = """
            public interface ISource { [TracksMemory] Batch Take(); [TracksMemory] Batch Next(); }
            public class Base { public Batch Take() => null!; }
            public class Source : Base, ISource { NEXT public Batch Next() => null!; }
            """;
        var old = Types.Replace("public Batch Take() => null!", "[LendsMemory] public Batch Take() => null!");
        Baseline.Write(await CheckAsync(Load("App", old.Replace("NEXT", "[TracksMemory]"))));

        Assert.Contains(BaselineFile.Read(BaselineOf("App")), entry => entry.Key == ("MT3002", "T:Source"));
        Assert.Empty(await WarningsAsync(old.Replace("NEXT", "[TracksMemory]")));
        Assert.Contains("Next", Assert.Single(await WarningsAsync(old.Replace("NEXT", "[LendsMemory]"))));
    }

    [Theory]
    [InlineData("MT1001", Unreported)]
    [InlineData("MT1010", Awaited)]
    public async Task FindingThatTheSourceSuppresses_DoesNotCount(string rule, string fault)
    {
        var suppressed = $"#pragma warning disable {rule}\n{fault}\n#pragma warning restore {rule}";
        Baseline.Write(await CheckAsync(Load("App", Sender(fault, suppressed))));

        Assert.Equal(1, Assert.Single(BaselineFile.Read(BaselineOf("App"))).Max);
        Assert.Empty(await WarningsAsync(Sender(fault, suppressed, suppressed)));
        Assert.Equal(2, (await WarningsAsync(Sender(fault, fault))).Count);
    }

    [Fact]
    public async Task WritingAgain_SetsTheNumber_AndKeepsTheJustification()
    {
        var (one, three) = (Load("App", Sender(Unreported)), Load("App", Sender(Unreported, Unreported, Unreported)));
        Baseline.Write(await CheckAsync(one));
        File.WriteAllText(BaselineOf("App"), File.ReadAllText(BaselineOf("App")).Replace("\"Baseline\"", "\"Small\""));

        Assert.Equal(3, Baseline.Write(await CheckAsync(three)).Accepted.Count);
        Assert.Matches("\"MT1001 max 3\".*\"Small\"", File.ReadAllText(BaselineOf("App")));
        Assert.Empty(Baseline.Write(await CheckAsync(one)).Accepted);
        Assert.Matches("\"MT1001 max 1\".*\"Small\"", File.ReadAllText(BaselineOf("App")));
    }

    [Fact]
    public async Task EntryWithANumber_SurvivesANewNamespace_AndMakesItsHoldersAccepted()
    {
        Baseline.Write(await CheckAsync(Load("App", Sender(Awaited, Awaited))));

        Assert.Empty(await WarningsAsync("namespace Shop;" + Sender(Awaited, Awaited)));
        Assert.Equal(3, (await WarningsAsync("namespace Shop;" + Sender(Awaited, Awaited, Awaited))).Count);
        Assert.Equal([true, true], AreAccepted(Sender(Awaited, Awaited)));
        Assert.Equal([false, false, false], AreAccepted(Sender(Awaited, Awaited, Awaited)));

        IEnumerable<bool> AreAccepted(string source) =>
            SolutionHolders.Analyze([Load("App", source)]) is var found
                ? found.Holders.Select(holder => found.IsAccepted(holder, HolderRun.Token))
                : [];
    }

    [Fact]
    public async Task HoldersThatDifferentBuildsFind_ShareTheNumber()
    {
        const string OfCaller = "await peer.WriteAsync(given.ToArray());";
        Baseline.Write(await CheckAsync(Layers(Awaited, OfCaller)));

        Assert.Equal(2, Assert.Single(BaselineFile.Read(BaselineOf("Core"))).Max);
        Assert.Empty((await CheckAsync(Layers(OfCaller, Awaited))).Shown(listsUndecided: true));
        var layers = Layers(Awaited, Awaited, OfCaller);
        Assert.Equal(3, (await CheckAsync(layers)).Shown(listsUndecided: true).Count);
        var build = await FollowingBuild.RunAsync(layers[1], layers);
        Assert.NotEmpty(build!.HoldersBeyond([]));

        LoadedProject[] Layers(params string[] statements)
        {
            var core = Load("Core", Sender(statements).Replace("M()", "M(byte[] given)"));
            return
            [
                core,
                Load("App", "public class App { public Task Run(C c, ICache cache) => c.M(cache.Get(2).Data); }", core),
            ];
        }
    }

    [Fact]
    public async Task EntriesOfBothSidesOfAMerge_AcceptTheLargerNumber()
    {
        Load("App", "");
        WriteEntries($"MT1001 max 1|{Send}", $"MT1001 max 2:Title|{Send}");

        Assert.Empty(await WarningsAsync(Sender(Unreported, Unreported)));
        Assert.NotEmpty(await WarningsAsync(Sender(Unreported, Unreported, Unreported)));
    }

    /// <summary>The formats in the order in which releases have written them.</summary>
    [Theory]
    [InlineData("MT1007|M:Service.Keep", "MT1007|M:Service.Audit", $"MT1007|{SendOfService}")]
    [InlineData("MT1010|F:Service._queue", "MT1010|T:Service", $"MT1010|{SendOfService}")]
    [InlineData("MT1010/store _queue|M:Service.Keep", "MT1010/#audit|T:Service", $"MT1010/await|{SendOfService}")]
    [InlineData(
        "MT1010|F:Service._queue",
        "MT1010/#audit|T:Service",
        $"MT1010/await|{SendOfService}",
        "MT5002/lender|M:ICache.Bytes(System.Int32)~System.Byte[]"
    )]
    [InlineData(
        "MT1010|F:Service._queue",
        "MT1010/#audit|T:Service",
        $"MT1010/await|{SendOfService}",
        "MT5002/paths|M:Service.Query",
        "MT1010/buffer|M:Service.Query"
    )]
    public async Task StoredBaseline_AcceptsFurtherFindings_UntilItIsWrittenAgain(params string[] entries)
    {
        var source = HolderRun.Cache + OldService;
        var grown = source
            .Replace("/* Query */", Unreported)
            .Replace("/* Send */", "await peer.WriteAsync(cache.Bytes(4));");
        var withoutBaseline = Load("App", source);
        WriteEntries([.. entries, "MT1001|M:Service.Query"]);
        Assert.Empty(await WarningsAsync(source));
        Assert.Empty(await WarningsAsync(grown));

        Baseline.Write(await CheckAsync(withoutBaseline));

        Assert.Empty(await WarningsAsync(source));
        Assert.Equal(4, (await WarningsAsync(grown)).Count);
        Assert.Contains(
            "\"Reviewed\"",
            BaselineFile.Read(BaselineOf("App")).Single(entry => entry.Rule == "MT1001").Attribute
        );
    }

    private static string Sender(params string[] statements) =>
        $$"""
            {{HolderRun.Cache}}
            public class C(ICache cache, Cache batches, Trace trace, Stream peer)
            {
                public async Task M()
                {
            {{string.Join('\n', statements)}}
                }
            }
            """;

    /// <summary>Each entry is a check id and a target, with a bar between them.</summary>
    private void WriteEntries(params string[] entries) =>
        File.WriteAllLines(
            BaselineOf("App"),
            from entry in entries
            let parts = entry.Split('|')
            select BaselineFile
                .AttributeFor(Descriptors.MT1001NeverReported, parts[1], parts[0])
                .Replace("\"Baseline\"", "\"Reviewed\"") + " // App.csproj (net11.0)"
        );

    /// <summary>The compiler analyzes no single file that is parsed without its documentation.</summary>
    private static Task<ImmutableArray<Diagnostic>> InEditorAsync(LoadedProject project)
    {
        var options = TestCompilation.ParseOptions.WithDocumentationMode(DocumentationMode.Parse);
        var files = project
            .Compilation.SyntaxTrees.Select(file => file.WithRootAndOptions(file.GetRoot(), options))
            .ToList();
        var compilation = project.Compilation.RemoveAllSyntaxTrees().AddSyntaxTrees(files);
        var open = compilation.GetSemanticModel(files.Single(file => Path.GetFileName(file.FilePath) == "App.cs"));
        return compilation
            .WithAnalyzers(AllAnalyzers.Instances, project.Options)
            .GetAnalyzerSemanticDiagnosticsAsync(open, filterSpan: null, HolderRun.Token);
    }

    /// <summary>The messages of the warnings, on which <c>memtrace check</c>, a build and an editor must agree.</summary>
    private async Task<List<string>> WarningsAsync(string source)
    {
        var project = Load("App", source);
        var ofBuild = await project
            .Compilation.WithAnalyzers(AllAnalyzers.Instances, project.Options)
            .GetAnalyzerDiagnosticsAsync(HolderRun.Token);
        var ofEditor = await InEditorAsync(project);
        var shown = (await CheckAsync(project)).Shown(listsUndecided: false).Where(finding => finding.IsWarningOrError);
        List<string> messages = [.. shown.Select(finding => finding.Message).Order(StringComparer.Ordinal)];
        Assert.Equal(messages, MessagesOf(ofBuild));
        Assert.Equal(messages, MessagesOf(ofEditor));
        return messages;

        static IEnumerable<string> MessagesOf(IEnumerable<Diagnostic> findings) =>
            findings
                .Where(finding => finding.Severity >= DiagnosticSeverity.Warning)
                .Select(finding => finding.GetMessage(CultureInfo.InvariantCulture))
                .Order(StringComparer.Ordinal);
    }
}
