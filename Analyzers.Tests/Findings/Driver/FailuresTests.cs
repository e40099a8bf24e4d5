using System.Collections.Immutable;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Findings.Driver;

[LongTest]
public class FailuresTests
{
    private readonly TestSite _site = new(3);

    [Fact]
    public void Success_gives_no_verdict() => Assert.Null(Failures.Catch(_site, () => { }));

    [Theory]
    [InlineData(typeof(InvalidCastException), Failures.Prefix + "InvalidCastException in ")]
    [InlineData(typeof(InsufficientExecutionStackException), "the member is nested too deeply")]
    [InlineData(typeof(NotSupportedException), "the message")]
    public void An_exception_makes_the_member_undecided(Type type, string reason)
    {
        var verdict = Failures.Catch(_site, () => throw (Exception)Activator.CreateInstance(type, "the message")!);
        Assert.Equal(type == typeof(InvalidCastException), FailOnDefectAttribute.TakeDefect() is not null);
        Assert.NotNull(verdict);
        Assert.Equal(FindingKind.Undecided, verdict.Kind);
        Assert.Same(_site, verdict.Site);
        Assert.StartsWith(reason, verdict.Doubt?.Reason);
    }

    [Fact]
    public void Cancellation_passes_through() =>
        Assert.Throws<OperationCanceledException>(() =>
            Failures.Catch(_site, () => throw new OperationCanceledException())
        );

    [Fact]
    public async Task Failed_inference_leaves_the_file_undecided()
    {
        const int Depth = 4_000;
        var chain = Enumerable
            .Range(0, Depth)
            .Select(level => $"void Pass{level}(Batch batch) => Pass{level + 1}(batch);");
        string source = $$"""
            class Chain(Cache cache)
            {
                public void Run() => Pass0(cache.Take());
                {{string.Join('\n', chain)}}
                void Pass{{Depth}}(Batch batch) { }
            }
            """;

        // The chain of calls does not fit into so small a stack.
        var analysis = new Task<ImmutableArray<PathFinding>>(() => Engine.Analyze(source));
        var thread = new Thread(analysis.RunSynchronously, maxStackSize: 400_000);
        thread.Start();

        PathFinding finding = Assert.Single(await analysis);
        Assert.Equal((FindingKind.Undecided, "Chain"), (finding.Kind, finding.Subject));
    }
}
