using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

public sealed class HolderLimitTests
{
    [Fact]
    public void RecursiveTypeAndCallCycle_EndWithoutALimit()
    {
        var holders = In(
            Project(
                "App",
                Cache
                    + """
                    public sealed record Link(byte[]? Data, Link? Next);

                    public class Reader(ICache cache)
                    {
                        private Link? _head;
                        public void Read() => _head = Even(new Link(cache.Get(1).Data, null), 9);
                        private Link Even(Link tail, int left) => left == 0 ? tail : Odd(new Link(null, tail), left - 1);
                        private Link Odd(Link tail, int left) => Even(new Link(null, tail), left - 1);
                    }
                    """
            )
        );

        Assert.Equal(("_head", HolderState.Uncounted), (Assert.Single(holders).Symbol.Name, holders[0].State));
    }

    [Fact]
    public void TypeThatNestsWithoutEnd_IsUndecidedAndKeepsTheNearHolder()
    {
        var holders = In(
            Project(
                "App",
                Cache
                    + """
                    public class Reader(ICache cache)
                    {
                        private object? _last;
                        public void Read() => Nest(cache.Get(1).Data);
                        private void Nest<T>(T value) { _last = value; Nest((value, value)); }
                    }
                    """
            )
        );

        Assert.Equal(
            [(HolderKind.Field, HolderState.Uncounted), (HolderKind.Unchecked, HolderState.Undecided)],
            holders.Select(holder => (holder.Kind, holder.State))
        );
    }

    [Theory]
    [InlineData(WorkList.MaxCalls, "nothing counts them")]
    [InlineData(WorkList.MaxCalls + 1, "they pass through more than 12 calls")]
    public void LongChainOfCalls_IsNeverSilent(int calls, string reason)
    {
        var relays = Enumerable
            .Range(1, calls - 1)
            .Select(call => $"void Pass{call}(Page page) => Pass{call + 1}(page);");

        var holders = In(
            Project(
                "App",
                Cache
                    + $$"""
                    public class Reader(ICache cache)
                    {
                        private Page? _last;
                        public void Read() => Pass1(cache.Get(1));
                        {{string.Concat(relays)}}
                        void Pass{{calls}}(Page page) => _last = page;
                    }
                    """
            )
        );

        Assert.Equal(reason, Assert.Single(holders).Stores[0].Verdict.Reason);
    }

    [Fact]
    public void CallThatDoesNotCompile_IsUndecided()
    {
        var project = Project(
            "App",
            Cache + "public class Reader(ICache cache) { public void Read() => Missing(cache.Get(1).Data); }"
        );

        Assert.Equal(
            "the code does not compile",
            Assert.Single(HolderAnalysis.Run(GraphOf(project))).Stores[0].Verdict.Reason
        );
    }

    [Fact]
    public void MemberThatOnlySharesTheSourcesName_IsNotBound()
    {
        var graph = GraphOf(
            Project(
                "App",
                Cache
                    + """
                    public class Settings { public int Get(int id) => id; }
                    public class Other(Settings settings) { public int Read() => settings.Get(1); }
                    public class Reader(ICache cache) { public int Read() => cache.Get(1).Data.Length; }
                    """
            )
        );

        Assert.Empty(HolderAnalysis.Run(graph));
        Assert.Equal(1, graph.FunctionCount);
    }
}
