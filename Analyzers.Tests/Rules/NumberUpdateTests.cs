using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>All ways to write an update of a number mean the same to the fixes.</summary>
[LongTest]
public sealed class NumberUpdateTests
{
    private static readonly Dictionary<string, string> s_subtractions = new()
    {
        ["_bytes += row.Length"] = "_bytes -= old.Length",
        ["_bytes = _bytes + row.Length"] = "_bytes = _bytes - old.Length",
        ["_bytes = row.Length + _bytes"] = "_bytes += -old.Length",
        ["Interlocked.Add(ref _bytes, row.Length)"] = "Interlocked.Add(ref _bytes, -old.Length)",
    };

    public static TheoryData<string> Additions => [.. s_subtractions.Keys];

    [Theory]
    [InlineData("x = x - (a + b)", false, "(a + b)", true)]
    [InlineData("x -= -a", true, "a", true)]
    [InlineData("x += -a + b", true, "-a + b", true)]
    [InlineData("x = Math.Max(0, x - a)", false, "a", false)]
    [InlineData("x = (x + a) % b", true, "a", false)]
    public void Update_HasItsDirectionAndAmount(string code, bool adds, string amount, bool isExact)
    {
        var update = NumberUpdate.Of(SyntaxFactory.ParseExpression(code))!;

        Assert.Equal((adds, amount, isExact), (update.Adds, $"{update.Amount}", update.IsExact));
    }

    [Theory]
    [InlineData("x = a - x")]
    [InlineData("x = a + b")]
    [InlineData("x *= x + a")]
    public void OtherAssignment_IsNoUpdate(string code) =>
        Assert.Null(NumberUpdate.Of(SyntaxFactory.ParseExpression(code)));

    [Theory, MemberData(nameof(Additions))]
    public async Task MissingSubtraction_IsAdded(string addition)
    {
        var workspace = await CreateAsync("[CountsMemory]", addition, "GC.KeepAlive(old)");

        Assert.True(await workspace.FormatAsync("MT2008"));

        var run = await OwnCacheRun.OfAsync(workspace);
        Assert.Empty(run.Miscounts);
    }

    [Theory, MemberData(nameof(Additions))]
    public async Task CounterWithoutItsAttribute_GetsNoSecondCounter(string addition)
    {
        var workspace = await CreateAsync("", addition, s_subtractions[addition]);
        workspace.Set("MemTraceBufferCollections", "true");

        Assert.False(await workspace.FormatAsync("MT1011"));
    }

    private static Task<FixWorkspace> CreateAsync(string attribute, string addition, string subtraction) =>
        FixWorkspace.CreateAsync([
            $$"""
            public class C
            {
                private readonly Queue<byte[]> _rows = [];

                {{attribute}}
                private long _bytes;

                public long Held => _rows.Sum(row => row.Length);

                public void Add(string key)
                {
                    var row = new byte[key.Length];
                    _rows.Enqueue(row);
                    {{addition}};
                }

                public void Drop()
                {
                    var old = _rows.Dequeue();
                    {{subtraction}};
                }
            }
            """,
        ]);
}
