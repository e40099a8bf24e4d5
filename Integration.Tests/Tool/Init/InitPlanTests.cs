using System.Text;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using MemTrace.Tour.Sdk;
using static MemTrace.Tool.Tests.CacheSources;

namespace MemTrace.Tool.Tests.Init;

public sealed class InitPlanTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string FilePath => Path.Combine(_folder.Path, FileAddition.FileName);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void Write_KeepsTheUsersTextAndEncoding_AndAddsNothingTwice(string encoding)
    {
        File.WriteAllText(FilePath, "# Größe\r\n# No line end", Encoding.GetEncoding(encoding));

        PlanFor(PageCache).Write();
        PlanFor(PageCache).Write();

        Assert.Equal(
            """
            # Größe
            # No line end

            # 'PageCache' returns 'Page' from '_pages', and is named like a cache. Payload: 'byte[] Page.Data'.
            LendsMemory(GrowingOnly = true) ; PageCache.Get

            """.ReplaceLineEndings("\r\n"),
            File.ReadAllText(FilePath)
        );
    }

    [Fact]
    public void Write_RefusesAFileInACodePage()
    {
        File.WriteAllText(FilePath, "# Größe", Encoding.Latin1);

        Assert.Contains("Save it as UTF-8", Assert.Throws<BadInputException>(PlanFor(PageCache).Write).Message);
        Assert.Equal("# Größe", File.ReadAllText(FilePath, Encoding.Latin1));
    }

    [Theory]
    [InlineData("LendsMemory ; PageCache.Get")]
    [InlineData("# LendsMemory(GrowingOnly = true) ; PageCache.Get")]
    [InlineData("# LendsMemory ; PageCache.Get")]
    [InlineData("// [LendsMemory]; PageCache.Get(int)")]
    [InlineData("TracksMemory ; M:PageCache.Get(System.Int32)")]
    public void MemberWithALine_IsLeftAlone(string line)
    {
        File.WriteAllText(FilePath, line);
        Assert.Empty(PlanFor(PageCache).Additions);
    }

    [Theory]
    [InlineData("LendsMemory", false)]
    [InlineData("LendsMemory(GrowingOnly = true)", true)]
    public void LineForAnInterface_AgreesWithItsAnnotatedImplementation(string attribute, bool isExact)
    {
        var source = $$"""
            public interface IPages { byte[] Get(int id); }

            public class PageCache : IPages
            {
                private readonly Dictionary<int, byte[]> _pages = [];
                public void Put(int id, byte[] page) => _pages[id] = page;
                [{{attribute}}] public byte[] Get(int id) => _pages[id];
            }
            """;

        var file = Assert.Single(new InitPlan([Load(source)], isExact).Additions);

        Assert.Equal($"{attribute} ; IPages.Get", Assert.Single(file.Lines).Text);
    }

    [Fact]
    public void NextCommands_RepeatExact() =>
        Assert.Contains(
            "memtrace init --exact",
            string.Concat(InitAdvice.NextCommands(new([Load(PageCache)], isExact: true), [], isDryRun: true))
        );

    [Fact]
    public void AdviceForACheck_PointsToLinesInComments()
    {
        File.WriteAllText(FilePath, "# LendsMemory ; PageCache.Get");
        Assert.Contains("are comments", InitAdvice.Candidates(PlanFor(PageCache)));
    }

    [Fact]
    public void MemberWithAnAttribute_IsLeftAlone() =>
        Assert.Empty(PlanFor(PageCache.Replace("public Page Get", "[TracksMemory] public Page Get")).Additions);

    [Fact]
    public void FileThatCannotBeWritten_GivesItsCause()
    {
        Directory.CreateDirectory(FilePath);
        Assert.Contains("It is a folder", Assert.Throws<BadInputException>(PlanFor(PageCache).Write).Message);
    }

    [Fact]
    public void MemberThatAFrameworkLacks_IsAComment() =>
        Assert.Contains("frameworks", Assert.Single(PlanFor(PageCache, "public class PageCache;").Proposals).Doubt);

    [Fact]
    public void CacheInATestProject_GetsNoLine() =>
        Assert.Empty(new InitPlan([Load(PageCache, "Tests", Load("", "xunit.core"))]).Additions);

    [Theory]
    [InlineData(PageCache, "PageCache.Get. Run 'memtrace init'")]
    [InlineData("", "LendsMemory(GrowingOnly = true) ; ")]
    public void AdviceForACheck_NamesTheCandidates_OrShowsALine(string source, string advice) =>
        Assert.Contains(advice, InitAdvice.Candidates(PlanFor(source)));

    [Theory]
    [InlineData("src/Shop.sln", "src/Shop.sln")]
    [InlineData("My Shop", "\"My Shop\"")]
    [InlineData("$Shop", "'$Shop'")]
    public void NextCommands_RepeatThePath(string path, string shown) =>
        Assert.Contains(
            $"memtrace check {shown} --write-baseline",
            string.Concat(InitAdvice.NextCommands(PlanFor(PageCache), [path], isDryRun: false))
        );

    [Theory]
    [InlineData("")]
    [InlineData("public class TextCache(string[] texts) { public string Get(int id) => texts[id]; }")]
    public void WithoutAnActiveLine_NoCheckIsSuggested(string source)
    {
        var advice = string.Concat(InitAdvice.NextCommands(PlanFor(source), [], isDryRun: false));

        Assert.Contains("memtrace map", advice);
        Assert.DoesNotContain("memtrace check", advice);
    }

    private InitPlan PlanFor(params string[] frameworks) =>
        new([.. frameworks.Select(source => Load(source) with { Path = Path.Combine(_folder.Path, "App.csproj") })]);
}
