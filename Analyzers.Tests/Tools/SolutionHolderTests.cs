using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Baselines;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Explain;
using MemTrace.Tool.Projects;
using MemTrace.Tour.Sdk;

namespace MemTrace.Analyzers.Tests.Tools;

public sealed class SolutionHolderTests : IDisposable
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
        Assert.Contains("'_new'", Assert.Single(after.Shown(listsUndecided: true)).Message);
    }

    [Fact]
    public async Task BaselineThatNamesTheMembers_KeepsItsMeaningAndItsEntries()
    {
        var withoutBaseline = Load("App", Reader);
        string[] members = ["M:Reader.Read", "M:Reader.ReadEntry"];
        File.WriteAllLines(
            BaselineOf("App"),
            members.Select(member =>
                BaselineFile.AttributeFor(Descriptors.MT1007BorrowKept, member) + " // App.csproj (net10.0)"
            )
        );

        Assert.Empty((await CheckAsync(Load("App", Reader))).Shown(listsUndecided: true));
        Baseline.Write(await CheckAsync(withoutBaseline));
        Assert.Equal(members, BaselineFile.Read(BaselineOf("App")).Select(entry => entry.Member));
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
            CheckedSources.TextOf(output => HolderSection.Write(Siblings(), "Sink._last", [], output)).TrimEnd()
        );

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
        return new(name, path, compilation, new([])) { Framework = "net10.0" };
    }

    private async Task<SolutionResult> CheckAsync(params LoadedProject[] projects)
    {
        var holders = new SolutionHolders(projects);
        List<ProjectResult> results = [];
        foreach (var project in projects)
            results.Add(new(project.Path, [holders.AddTo(await TargetResult.CheckAsync(project), project)]));
        return new(_folder.Path, results, []);
    }
}
