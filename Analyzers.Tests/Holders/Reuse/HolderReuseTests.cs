using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Holders.Projects;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders.Reuse;

[LongTest]
public sealed class HolderReuseTests
{
    private const string Caret = "/*caret*/";
    private const string Idle = $"class Idle {{ void Run(Cache cache, string text) {{ {Caret} }} }}\n";
    private const string Source = Idle + TestSolution.Cache + TestSolution.Outbox + TestSolution.Sender;

    private readonly EditSession _session = new();
    private readonly Compilation _project = Project("App", Source);

    [Theory]
    [InlineData("Console.WriteLine(text);", true)]
    [InlineData("text.Get(1);", true)]
    [InlineData("var unfinished = ", true)]
    [InlineData("cache.Get(1);", false)]
    [InlineData("[LendsMemory] byte[] Page() => [];", false)]
    [InlineData("} void Other() {", false)]
    [InlineData("/*", false)]
    public void Edit_RunsTheAnalysisOnlyIfItMayMatter(string code, bool isReused)
    {
        _session.Reuses(_project);

        Assert.Equal(isReused, _session.Reuses(Type(_project, code)));
    }

    [Fact]
    public void EditsOfTheFirstAndLastFile_AreReused()
    {
        _session.Reuses(_project);
        var edited = _project;

        foreach (var file in _project.SyntaxTrees)
            Assert.True(_session.Reuses(edited = Insert(edited, file, 0, "\n")));
    }

    [Fact]
    public void EachChangeOfASetting_RunsTheAnalysis()
    {
        var file = _project.SyntaxTrees.Last();
        var debug = TestCompilation.ParseOptions.WithPreprocessorSymbols("DEBUG");
        var library = _project.References.Last();
        (Compilation Project, AnalyzerOptions? Options)[] changes =
        [
            (_project.AddSyntaxTrees(TestCompilation.Create("").Tree), null),
            (_project.ReplaceSyntaxTree(file, file.WithFilePath("/Other.cs")), null),
            (_project.ReplaceSyntaxTree(file, file.WithRootAndOptions(file.GetRoot(Token), debug)), null),
            (_project.RemoveReferences(library), null),
            (_project.ReplaceReference(library, library.WithAliases(["Other"])), null),
            (_project.WithOptions(_project.Options.WithOverflowChecks(true)), null),
            (_project, new([new TextFile("/MemTrace.Annotations.txt", "")])),
            (_project, Setting(BuildProperties.FollowReferences, true)),
        ];

        Assert.All(changes, changed =>
        {
            _session.Reuses(_project);
            Assert.False(_session.Reuses(changed.Project, changed.Options));
        });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void EditOfAReferencedProject_IsReusedOnlyIfThatIsFollowed(bool follows)
    {
        var (above, options) = (Project("Above", ""), Setting(BuildProperties.FollowReferences, follows));
        _session.Reuses(above.AddReferences(_project.ToMetadataReference()), options);

        Assert.Equal(
            follows,
            _session.Reuses(above.AddReferences(Type(_project, ";\n").ToMetadataReference()), options)
        );
    }

    [Fact]
    public void ProjectsOfTwoFrameworks_AreReusedAlthoughTheyAreLinkedAgain()
    {
        var storage = new TestProject("Storage", "using System.Collections.Generic;" + TestSolution.Cache)
        {
            TargetsNetStandard = true,
        };
        const string Reader = "class Reader { byte[] _last; void Read(Cache cache) => _last = cache.Get(1); }";
        var app = new TestProject("App", Idle + Reader, storage).Compile(Host.Editor);
        Assert.NotEmpty(_session.Request(app).Holders(Token).Holders);

        Assert.True(_session.Reuses(Type(app, ";\n")));
    }

    [Fact]
    public void HolderWithASymbolFromInsideABody_IsFoundAgain()
    {
        const string Counted = "Count(copy.Length); outbox.Add(copy); void Count([ReportsMemory] long size) { }";
        var project = Project("App", Source.Replace("outbox.Add(copy);", Counted));
        _session.Reuses(project);

        Assert.False(_session.Reuses(Type(project, ";")));
    }

    [Fact]
    public void CancelledRun_LeavesTheOneBeforeIt()
    {
        _session.Reuses(_project);
        var edited = _session.Request(Type(_project, "} void Other() {"));
        var linked = LinkedProjects.Of(edited.Compilation, edited.Contracts(Token), edited.Options, Token);
        using var request = new CancellationTokenSource();
        var graph = new FlowGraph(linked, CancelAndBind, request.Token);

        Assert.ThrowsAny<OperationCanceledException>(() =>
            edited.Reuse.HoldersIn(new(edited.Compilation, edited.Options, linked), graph)
        );

        Assert.True(_session.Reuses(Type(_project, ";")));
        Assert.NotEmpty(edited.Holders(Token).Holders);

        SemanticModel CancelAndBind(Compilation owner, SyntaxTree file)
        {
            request.Cancel();
            return owner.GetSemanticModel(file);
        }
    }

    [Fact]
    public void ConcurrentSnapshots_EachGetTheirOwnResult()
    {
        _session.Reuses(_project);

        Parallel.For(0, 16, index =>
        {
            var edited = Type(
                _project,
                new string('\n', index) + (index % 4 == 0 ? "Task.Run(cache.Get(1).Clone);" : ";")
            );
            Assert.Equal(
                EditSession.FindingsOf(new EditSession().Request(edited)),
                EditSession.FindingsOf(_session.Request(edited))
            );
        });
    }

    [Fact]
    public void SeriesOfEdits_KeepsOnlyTheLastFullRunAndTheLastSnapshot()
    {
        string[] edits = [";", ";;", "cache.Get(1);", ";", "cache.Get(2);", ";;;", ";;;;"];
        var snapshots = edits.Select(AnalyzeAndForget).ToList();

        GC.Collect();

        Assert.Equal([2, 6], snapshots.Index().Where(one => one.Item.IsAlive).Select(one => one.Index));
        GC.KeepAlive(this);
    }

    private static AnalyzerOptions Setting(string property, bool value) =>
        new([], new TestOptions(new Dictionary<string, string> { [property] = value.ToString() }));

    private static Compilation Type(Compilation project, string code)
    {
        var file = project.SyntaxTrees.Single(tree => tree.ToString().Contains(Caret));
        return Insert(project, file, file.ToString().IndexOf(Caret, StringComparison.Ordinal) + Caret.Length, code);
    }

    private static Compilation Insert(Compilation project, SyntaxTree file, int position, string code) =>
        project.ReplaceSyntaxTree(file, file.WithChangedText(file.GetText(Token).Replace(position, 0, code)));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference AnalyzeAndForget(string code)
    {
        var analysis = _session.Request(Type(_project, code));
        Assert.NotEmpty(analysis.Holders(Token).Holders);
        return new(analysis.Compilation);
    }
}
