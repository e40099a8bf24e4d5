namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A baseline entry accepts one field, although Roslyn applies it to the whole declaration.</summary>
public sealed class SiblingFieldTests
{
    private const string Attribute = """[SuppressMessage("MemTrace", "MT1010")]""";

    [Theory]
    [InlineData("", "", "", "MT1010 MT1010")]
    [InlineData("_a", "", "", "MT1010")]
    [InlineData("_b", "", "", "MT1010")]
    [InlineData("_a _b", "", "", "")]
    [InlineData("_a", Attribute, "", "")]
    [InlineData("_a", "", Attribute, "")]
    [InlineData("_a", "", "#pragma warning disable MT1010", "")]
    public async Task Entry_AcceptsNoOtherFieldOfItsDeclaration(
        string accepted,
        string onType,
        string onFields,
        string rules
    )
    {
        var entries = accepted
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(field => HolderRun.Entry("MT1010", $"F:Lanes.{field}"));
        var source = $$"""
            {{string.Concat(entries)}}
            {{HolderRun.Cache}}
            {{onType}}
            public class Lanes(ICache cache)
            {
                {{onFields}}
                private readonly Queue<byte[]> _a = [], _b = [];
                public void Add(int id) => (id > 0 ? _a : _b).Enqueue(cache.Bytes(id));
            }
            """;

        Assert.Equal(rules, await HolderRun.RulesInAsync(source));
    }
}
