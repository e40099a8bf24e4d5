using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

[LongTest]
public sealed class GrowingOnlyHolderTests
{
    [Theory]
    [InlineData("_one = pages.Get(1);", "")]
    [InlineData("_one = pages.Get(1).ToArray();", "")]
    [InlineData("_one = exact.Get(1).Data; _one = pages.Get(1);", "MT1010 _one")]
    [InlineData("_many.Add(pages.Get(1));", "MT1010 _many")]
    [InlineData("_one = pages.Get(1); _many.Add(_one.ToArray());", "MT1010 _many")]
    [InlineData("_log.Write(pages.Get(1));", "MT1010 _log")]
    [InlineData("_many.Add(pages.Get(1)); _many.Clear();", "MT5001 _many")]
    [InlineData("await send(pages.Get(1));", "MT1010 await send(pages.Get(1))")]
    [InlineData("_one = pages.Get(1); await send(_one);", "MT1010 await send(_one)")]
    [InlineData("var page = _one = pages.Get(1); await send(page);", "MT1010 await send(page)")]
    [InlineData("_ = send(pages.Get(1));", "MT1010 _ = send(pages.Get(1))")]
    public async Task OnlyHoldersThatCanGrow_GetAFinding(string body, string expected)
    {
        var source = $$"""
            {{HolderRun.Cache}}
            public interface IPages { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }

            public class Cursor(IPages pages, ICache exact, Func<byte[], Task> send)
            {
                byte[] _one = [];
                readonly List<byte[]> _many = [];
                readonly MemoryStream _log = new();

                public async Task RunAsync() { {{body}} }
            }
            """;

        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));

        var shown =
            from finding in findings
            let span = finding.Location.SourceSpan
            select $"{finding.Id} {source[span.Start..span.End]}";
        Assert.Equal(expected, string.Join(", ", shown));
    }

    [Theory]
    [InlineData("slot.Page = null;", "// MT5001")]
    [InlineData("", "// MT1010")]
    public Task ListThatStandsForTheFieldOfItsElement_SharesTheDoubtAboutItsRemoval(string removal, string expected) =>
        HolderRun.CheckAsync(
            $$"""
            public interface IPages { [LendsMemory(GrowingOnly = true)] Page Get(int id); }
            public class Slot { public Page? Page; }
            public Slot? Spare;
            private readonly List<Slot> _slots = []; {{expected}}
            public void Use(IPages pages)
            {
                var slot = Spare ?? new Slot();
                slot.Page = pages.Get(1);
                _slots.Add(slot);
                {{removal}}
            }
            """
        );
}
