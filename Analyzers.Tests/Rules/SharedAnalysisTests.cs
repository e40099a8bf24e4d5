using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Support;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>All rules share one analysis a compilation; cancelling one of them takes nothing from the others.</summary>
public sealed class SharedAnalysisTests
{
    [Fact]
    public void Value_IsComputedOnce_WhoeverAsks()
    {
        var computed = 0;
        var value = new CancellableLazy<object>(_ =>
        {
            Interlocked.Increment(ref computed);
            return new object();
        });
        var answers = new object[32];
        Parallel.For(0, answers.Length, index => answers[index] = value.Get(CancellationToken.None));
        Assert.Equal(1, computed);
        Assert.Single(answers.Distinct());
    }

    [Fact]
    public void Value_Null_IsAValue()
    {
        var computed = 0;
        var value = new CancellableLazy<object?>(_ =>
        {
            computed++;
            return null;
        });
        Assert.Null(value.Get(CancellationToken.None));
        Assert.Null(value.Get(CancellationToken.None));
        Assert.Equal(1, computed);
    }

    [Fact]
    public void Cancelled_Computation_IsDoneAgainForTheNext()
    {
        using var cancellation = new CancellationTokenSource();
        var value = new CancellableLazy<int>(token =>
        {
            cancellation.Cancel();
            token.ThrowIfCancellationRequested();
            return 1;
        });
        Assert.Throws<OperationCanceledException>(() => value.Get(cancellation.Token));
        Assert.Throws<OperationCanceledException>(() => value.Get(cancellation.Token));
        Assert.Equal(1, value.Get(CancellationToken.None));
    }

    [Fact]
    public void Cancelled_Caller_DoesNotWaitForAnother()
    {
        CancellableLazy<bool>? value = null;
        Exception? failure = null;
        var waiter = new Thread(() => failure = Record.Exception(() => value!.Get(new CancellationToken(canceled: true))));
        value = new CancellableLazy<bool>(_ =>
        {
            waiter.Start();
            return waiter.Join(TimeSpan.FromMinutes(1));
        });
        Assert.True(value.Get(CancellationToken.None));
        Assert.IsType<OperationCanceledException>(failure);
    }

    [Fact]
    public void Failed_Computation_IsDoneAgainForTheNext()
    {
        var computed = 0;
        var value = new CancellableLazy<int>(_ => ++computed == 1 ? throw new InvalidOperationException() : computed);
        Assert.Throws<InvalidOperationException>(() => value.Get(CancellationToken.None));
        Assert.Equal(2, value.Get(CancellationToken.None));
    }

    [Fact]
    public void Analysis_IsSharedByCompilationAndFiles()
    {
        var compilation = ContractCompilation.Create("class C { }");
        var file = new TextFile("/MemTrace.Annotations.txt", "");
        Assert.Same(SharedAnalysis.Of(compilation, new([])), SharedAnalysis.Of(compilation, new([])));
        Assert.Same(SharedAnalysis.Of(compilation, new([file])), SharedAnalysis.Of(compilation, new([file])));
        Assert.NotSame(SharedAnalysis.Of(compilation, new([])), SharedAnalysis.Of(compilation, new([file])));
        Assert.NotSame(SharedAnalysis.Of(compilation, new([])), SharedAnalysis.Of(compilation.Clone(), new([])));
    }

    [Fact]
    public void Contracts_AfterACancelledRequest_AreThere()
    {
        var analysis = SharedAnalysis.Of(ContractCompilation.Create("class C { [TracksMemory] object M() => this; }"), new([]));
        Assert.ThrowsAny<OperationCanceledException>(() => analysis.Contracts(new CancellationToken(canceled: true)));
        var contracts = analysis.Contracts(TestContext.Current.CancellationToken);
        Assert.NotNull(contracts);
        Assert.Same(contracts, analysis.Contracts(TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Findings_OfAFile_AreComputedOnce()
    {
        var compilation = ContractCompilation.Create("class C { [TracksMemory] object M() => this; void Leak() => M(); }");
        var analysis = SharedAnalysis.Of(compilation, new([]));
        Assert.Same(Found().Facts, Found().Facts);

        PathFinding Found() => Assert.IsType<PathFinding>(Assert.Single(
            analysis.Findings.In(compilation.SyntaxTrees[0], Descriptors.MT1001NeverReported, TestContext.Current.CancellationToken)));
    }

    [Theory]
    [InlineData("all", true)]
    [InlineData(" ALL ", true)]
    [InlineData("explicit", false)]
    [InlineData("some", false)]
    [InlineData("", false)]
    [InlineData(null, false)]
    public void Exceptions_OfAFile_AreReadFromItsConfiguration(string? value, bool all)
    {
        Dictionary<string, string> values = value is null ? [] : new() { ["memtrace.exceptions"] = value };
        var tree = ContractCompilation.Create("").SyntaxTrees[0];
        Assert.Equal(all, AnalysisOptions.For(new TestOptions(values), tree).AllExceptions);
    }
}
