using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Reuse;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders.Reuse;

/// <summary>In the members, an edit changes each <c>&lt;&lt;before|after&gt;&gt;</c>.</summary>
[LongTest]
public sealed class PartialRunTests
{
    private const string Store = "_kept.Add(_cache.Bytes(1))";

    private readonly EditSession _session = new();

    [Theory]
    [InlineData($"void Run() {{ <<|{Store};>> }}")]
    [InlineData($"void Run() => <<_cache.Bytes(1)|{Store}>>;")]
    [InlineData($"int Size {{ set {{ <<|{Store};>> }} }}")]
    [InlineData($"int this[int id] {{ set => <<_ = 0|{Store}>>; }}")]
    [InlineData("byte[] Data => <<[]|_cache.Bytes(1)>>; void Run() => _kept.Add(Data);")]
    [InlineData($"Reader() {{ <<|{Store};>> }}")]
    [InlineData($"void Run() {{ <<|Action store = () => {Store}; store();>> }}")]
    [InlineData($"void Run() {{ <<|Add(); void Add() => {Store};>> }}")]
    [InlineData($"IEnumerable<int> Run() {{ <<|{Store};>> yield break; }}")]
    [InlineData("void Run() { var pair = new { Data = <<new byte[1]|_cache.Bytes(1)>> }; _kept.Add(pair.Data); }")]
    [InlineData("void Run() { <<|this.Keep(_cache.Bytes(1));>> } void Keep(byte[] data) => _kept.Add(data);")]
    [InlineData($"void Run() {{ <<|{Store}; var unfinished = >> }}")]
    public void NewStore_IsFoundByAPartialRun(string members)
    {
        var (before, after) = Versions(members);
        _session.KeepGraphOf(before);
        Assert.Empty(_session.Request(before).Holders(Token).Holders);

        Assert.Equal(Work.PartialRun, _session.Analyze(after));
        Assert.Equal("_kept", Assert.Single(_session.Request(after).Holders(Token).Holders).Symbol.Name);

        Assert.Equal(Work.PartialRun, _session.Analyze(before));
        Assert.Empty(_session.Request(before).Holders(Token).Holders);
    }

    [Theory]
    [InlineData($"Reader(int id) : this() {{ <<|{Store};>> }} Reader() {{ }}")]
    [InlineData($"void Run() {{ <<|{Store};>> }} => _ = 0;")]
    [InlineData("IEnumerable<byte[]> Run() { <<yield break;|return [_cache.Bytes(1)];>> }")]
    [InlineData($"void Run(object any) => <<_ = any is string _kept|{Store}>>;")]
    public void BodyThatNeedsItsOwnCompilation_GetsAFullRun(string members)
    {
        var (before, after) = Versions(members);
        _session.KeepGraphOf(before);

        Assert.Equal(Work.FullRun, _session.Analyze(after));
    }

    [Fact]
    public void EditedConstructor_StillCallsItsBaseClass()
    {
        var (before, after) = Versions(
            "class Base(int id = 0); class Derived : Base { Derived() { <<|Console.WriteLine();>> } }"
        );
        var (kept, fresh) = (GraphOf(before).Members, GraphOf(after));

        Assert.True(kept.Code.TryApply(FileEdits.Between(before.SyntaxTrees, after.SyntaxTrees, Token)!));

        var calls = CallsIn(new(kept, Token));
        Assert.Equal(["Base", "Console"], calls.Select(call => call.Type));
        Assert.Equal(CallsIn(fresh), calls);

        static List<(string Type, SyntaxNode Syntax)> CallsIn(FlowGraph graph) =>
            graph
                .FunctionOf(
                    graph.Projects.Projects[0].Compilation.GetTypeByMetadataName("Reader+Derived")!.Constructors[0]
                )
                .Calls.ConvertAll(call => (call.Method.ContainingType.Name, call.Syntax));
    }

    [Fact]
    public void LongerBody_KeepsTheOrderOfStores()
    {
        var (before, after) = Versions(
            $"void First() {{ <<|/*{new string('-', 200)}*/;>> {Store}; }} void Second() => {Store};"
        );
        _session.KeepGraphOf(before);

        Assert.Equal(Work.PartialRun, _session.Analyze(after));
    }

    [Fact]
    public void NewCloneInABodyThatIsNotBuilt_DoubtsAWatch()
    {
        var (before, after) = Versions(
            $$"""
            Reader(MemoryTrace trace) => trace.Watch(this, static reader => reader._kept);
            void Run() => {{Store}};
            object Copy() => <<nameof(MemberwiseClone)|MemberwiseClone()>>;
            """
        );
        _session.KeepGraphOf(before);
        Assert.Equal(HolderState.Counted, Assert.Single(_session.Request(before).Holders(Token).Holders).State);

        Assert.Equal(Work.PartialRun, _session.Analyze(after));
        Assert.Equal(HolderState.Undecided, Assert.Single(_session.Request(after).Holders(Token).Holders).State);
    }

    [Fact]
    public void UnrelatedEditAfterAPartialRun_NeedsNoRun()
    {
        _session.KeepGraphOf(Reader("void Idle() { } void Run() { }"));
        Assert.Equal(Work.PartialRun, _session.Analyze(Reader($"void Idle() {{ }} void Run() {{ {Store}; }}")));

        Assert.Equal(Work.None, _session.Analyze(Reader($"void Idle() {{ ;\n }} void Run() {{ {Store}; }}")));
    }

    [Fact]
    public void FailureOnTheKeptGraph_GivesAFullRun()
    {
        var fails = false;
        var file = new ObservedFile(Keystroke(0).SyntaxTrees.Last().ToString(), () =>
        {
            if (Interlocked.Exchange(ref fails, false))
                throw new NotSupportedException();
        });
        _session.KeepGraphOf(TestCompilation.Empty.AddSyntaxTrees(file));
        var edited = TestCompilation.Create(Keystroke(1).SyntaxTrees.Last().ToString()).Compilation;
        fails = true;

        Assert.Equal(Work.FullRun, _session.Analyze(edited));
        Assert.Single(_session.Request(edited).Holders(Token).Holders);
    }

    [Fact]
    public void ManyPartialRuns_AreFollowedByAFullOne()
    {
        _session.KeepGraphOf(Keystroke(0));
        for (var key = 1; key <= KeptGraph.MaxRuns; key++)
            _session.Request(Keystroke(key)).Holders(Token);

        Assert.Equal(Work.FullRun, _session.Analyze(Keystroke(-1)));
        Assert.Equal(Work.PartialRun, _session.Analyze(Keystroke(-2)));
    }

    [Fact]
    public void ConcurrentPartialRuns_EachGetTheirOwnResult()
    {
        _session.KeepGraphOf(Keystroke(0));

        Parallel.For(1, 16, key =>
            Assert.Equal(
                EditSession.FindingsOf(new EditSession().Request(Keystroke(key))),
                EditSession.FindingsOf(_session.Request(Keystroke(key)))
            )
        );

        Assert.Equal(15, _session.Request(Keystroke(0)).Reuse.PartialRuns);
    }

    [Fact]
    public void PartialRuns_KeepNoSnapshotBetweenTheFullRunAndTheLast()
    {
        var snapshots = Enumerable.Range(0, 6).Select(AnalyzeAndForget).ToList();

        GC.Collect();

        Assert.Equal([1, 5], snapshots.Index().Where(one => one.Item.Project.IsAlive).Select(one => one.Index));
        Assert.Equal([1, 5], snapshots.Index().Where(one => one.Item.File.IsAlive).Select(one => one.Index));
        GC.KeepAlive(this);
    }

    [Fact]
    public void FirstRun_AsInABuild_KeepsNoGraph()
    {
        var reuse = new HolderReuse();
        var first = RunAndForget(reuse, Keystroke(0));
        GC.Collect();
        Assert.False(first.IsAlive);

        var second = RunAndForget(reuse, Keystroke(1));
        GC.Collect();
        Assert.True(second.IsAlive);
        GC.KeepAlive(reuse);
    }

    private static Compilation Reader(string members) =>
        Project(
            "App",
            $"{Cache}class Reader {{ readonly ICache _cache = null!; readonly List<byte[]> _kept = [];\n{members}\n}}"
        );

    private static Compilation Keystroke(int key) =>
        Reader($"void Run() {{ {new string('\n', Math.Abs(key))} var id = {key}; _kept.Add(_cache.Bytes(id)); }}");

    private static (Compilation Before, Compilation After) Versions(string members)
    {
        var edit = new Regex(@"<<(.*?)\|(.*?)>>");
        return (Reader(edit.Replace(members, "$1")), Reader(edit.Replace(members, "$2")));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference RunAndForget(HolderReuse reuse, Compilation project)
    {
        var graph = GraphOf(project);
        Assert.NotEmpty(reuse.HoldersIn(new(project, new([]), graph.Projects), graph));
        return new(graph.Members);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private (WeakReference Project, WeakReference File) AnalyzeAndForget(int key)
    {
        var analysis = _session.Request(Keystroke(key));
        Assert.NotEmpty(analysis.Holders(Token).Holders);
        return (new(analysis.Compilation), new(analysis.Compilation.SyntaxTrees.Last()));
    }
}
