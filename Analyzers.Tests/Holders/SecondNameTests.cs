using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A helper is given the collection of its owner. Both fields are one holder.</summary>
[LongTest]
public sealed partial class SecondNameTests
{
    private const string Accepted = """[SuppressMessage("MemTrace.Reporting", "MT1010")]""";

    [Fact]
    public async Task Finding_IsAtTheCreator() =>
        Assert.Equal(["Owner._created"], await WarnedFieldsAsync(Owner("Owner", "") + Helper("")));

    [Theory]
    [InlineData(Accepted, "", "")]
    [InlineData("", Accepted, "")]
    [InlineData("", Accepted, "public void Keep() => _created.Add(cache.Get(2).Data.ToArray());")]
    public async Task AcceptingEitherField_AcceptsBoth(string onOwner, string onHelper, string members) =>
        Assert.Empty(await WarnedFieldsAsync(Owner("Owner", onOwner, members) + Helper(onHelper)));

    [Fact]
    public async Task WatchOfTheCreator_CountsBoth() =>
        Assert.Empty(
            await WarnedFieldsAsync(
                Owner("Owner", "", start: "MemoryTrace.Default.Watch(this, self => self._created);") + Helper("")
            )
        );

    [Theory]
    [InlineData("", 1)]
    [InlineData(Accepted, 0)]
    public async Task HelperOfTwoOwners_NeedsBothAccepted(string onSecond, int warnings) =>
        Assert.Equal(
            warnings,
            (await WarnedFieldsAsync(Owner("First", Accepted) + Owner("Second", onSecond) + Helper(""))).Count
        );

    [Fact]
    public async Task CopyOfTheCollection_IsAnotherHolder() =>
        Assert.Equal(
            ["Helper._given"],
            await WarnedFieldsAsync(Owner("Owner", Accepted) + Helper("").Replace("= given;", "= [.. given];"))
        );

    private static string Owner(string name, string attribute, string members = "", string start = "") =>
        $$"""
            public class {{name}}
            {
                {{attribute}} readonly List<byte[]> _created = [];
                readonly ICache cache;
                readonly Helper _helper;
                public {{name}}(ICache source) { (cache, _helper) = (source, new Helper(source, _created)); {{start}} }
                public void Run() => _helper.Keep();
                {{members}}
            }
            """;

    private static string Helper(string attribute) =>
        $$"""
            class Helper(ICache cache, List<byte[]> given)
            {
                {{attribute}} readonly List<byte[]> _given = given;
                public void Keep() => _given.Add(cache.Get(1).Data.ToArray());
            }
            """;

    private static async Task<List<string>> WarnedFieldsAsync(string classes)
    {
        var cache = HolderRun.Cache.Replace("[LendsMemory]", "[LendsMemory(GrowingOnly = true)]");
        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", cache + classes), new([]));
        return [.. findings.Select(finding => FirstName().Match(finding.ToString()).Groups[1].Value)];
    }

    [GeneratedRegex("'(.+?)'")]
    private static partial Regex FirstName();
}
