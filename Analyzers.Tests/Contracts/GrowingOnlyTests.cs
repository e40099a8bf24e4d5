using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>A single field is a holder only for a lender without <c>GrowingOnly</c>.</summary>
[LongTest]
public sealed class GrowingOnlyTests
{
    [Theory]
    [InlineData("_kept = pages.Get(1);")]
    [InlineData("_kept = pages[1].ToArray();")]
    [InlineData("_kept = pages.Last;")]
    [InlineData("_kept = pages.Find(1).Data;")]
    [InlineData("_kept = pages.Forward(null);")]
    [InlineData("if (pages.TryGet(out var page)) _kept = page;")]
    public async Task KeptBorrow_IsFoundOnlyForAnExactLender(string statement)
    {
        Assert.Equal("MT1010", await HolderRun.RulesInAsync(Program("LendsMemory(GrowingOnly = false)", statement)));
        Assert.Equal("", await HolderRun.RulesInAsync(Program("LendsMemory(GrowingOnly = true)", statement)));
    }

    [Fact]
    public async Task ExactLenderInTheSameMember_IsStillChecked() =>
        Assert.Equal(
            "MT1010",
            await HolderRun.RulesInAsync(
                Program("LendsMemory(GrowingOnly = true)", "_ = pages.Get(1).ToArray(); _kept = pages.Exact();")
            )
        );

    [Theory]
    [InlineData("", "LendsMemory(GrowingOnly = true)", true)]
    [InlineData("[LendsMemory]", "LendsMemory(GrowingOnly = true)", false)]
    [InlineData("[LendsMemory(GrowingOnly = true)]", "LendsMemory", true)]
    public void AttributeWinsOverALine_AndIsInherited(string attribute, string line, bool expected)
    {
        var (compilation, _) = TestCompilation.Create(
            $$"""
            interface IPages { {{attribute}} byte[] Get(); }
            class Pages : IPages { public byte[] Get() => []; }
            """
        );
        var member = compilation.GetTypeByMetadataName("Pages")!.GetMembers("Get")[0];

        Assert.Equal(expected, compilation.Contracts($"{line} ; IPages.Get").LendsGrowingOnly(member));
    }

    private static string Program(string attribute, string statement) =>
        $$"""
            public interface IPage { [LendsMemory] byte[] Data { get; } }

            public abstract class Pages
            {
                [{{attribute}}] public byte[] Last { get; set; }
                [{{attribute}}] public abstract byte[] this[int id] { get; }
                [{{attribute}}] public abstract byte[] Get(int id);
                [{{attribute}}] public abstract IPage Find(int id);
                [{{attribute}}] public byte[] Forward(Pages inner) => inner.Exact();
                public abstract bool TryGet([{{attribute}}] out byte[] page);
                [LendsMemory] public abstract byte[] Exact();
            }

            public class Reader(Pages pages)
            {
                private byte[] _kept;
                public void Read() { {{statement}} }
            }
            """;
}
