using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Rules;

[LongTest]
public sealed class SnapshotAnalysesTests
{
    private const string Holder =
        HolderRun.Cache + "class C { Page? _last; void M(ICache cache) => _last = cache.Get(1); }";

    private readonly SnapshotAnalyses _snapshots = new(capacity: 2);
    private readonly CSharpCompilation _project = NewProject();

    [Fact]
    public void Clones_ShareOneAnalysis_AlsoWhenTheyAskAtOnce()
    {
        var requests = ParallelEnumerable
            .Range(0, 16)
            .Select(index =>
                Request(_project.WithOptions(_project.Options.WithReportSuppressedDiagnostics(index % 2 == 0)))
            );

        Assert.Single(requests.ToList().Distinct());
    }

    [Fact]
    public void EachChangeOfAnInput_GetsANewAnalysis()
    {
        Func<SharedAnalysis>[] changes =
        [
            () => Request(_project.ReplaceSyntaxTree(_project.SyntaxTrees[1], NewFile())),
            () => Request(_project.AddReferences(NewProject().ToMetadataReference())),
            () => Request(_project.WithAssemblyName("Other")),
            () => Request(_project.WithOptions(_project.Options.WithGeneralDiagnosticOption(ReportDiagnostic.Error))),
            () => Request(_project, new([new TextFile("/MemTrace.Annotations.txt", "")])),
            () => Request(_project, new([], new TestOptions(new Dictionary<string, string>()))),
        ];

        Assert.All(changes, changed => Assert.NotSame(Request(_project), changed()));
    }

    [Fact]
    public void OneProjectTooMany_DropsTheLeastRecentlyUsed()
    {
        var other = NewProject();
        var (used, unused) = (Request(_project), Request(other));
        Request(_project);

        Request(NewProject());

        Assert.Same(used, Request(_project));
        Assert.NotSame(unused, Request(other));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(Holder, false)]
    public void ProjectWithHolders_IsDroppedOnlyForOthersWithHolders(string otherSource, bool isKept)
    {
        var first = Analyze(Holder);

        var others = Enumerable.Repeat(otherSource, 3).Select(Analyze).ToList();

        Assert.Equal(isKept, Request(first.Compilation) == first);
        GC.KeepAlive(others);

        SharedAnalysis Analyze(string source)
        {
            var analysis = Request(ContractCompilation.Create(source));
            analysis.Holders(HolderRun.Token);
            return analysis;
        }
    }

    [Fact]
    public void Analysis_IsCollectedWithItsFiles()
    {
        var analysis = AnalyzeAndForget();

        GC.Collect();

        Assert.False(analysis.IsAlive);
        GC.KeepAlive(_snapshots);
    }

    private static SyntaxTree NewFile() => CSharpSyntaxTree.ParseText("");

    private static CSharpCompilation NewProject() => CSharpCompilation.Create("App", [NewFile(), NewFile()]);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference AnalyzeAndForget() => new(Request(NewProject()));

    private SharedAnalysis Request(Compilation project, AnalyzerOptions? options = null) =>
        _snapshots.GetOrAdd(SharedAnalysis.Of(project.Clone(), options ?? new([])));
}
