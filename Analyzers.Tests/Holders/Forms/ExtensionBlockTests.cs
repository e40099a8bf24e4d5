using MemTrace.Analyzers.Tests.Contracts;

namespace MemTrace.Analyzers.Tests.Holders.Forms;

[LongTest]
public sealed class ExtensionBlockTests
{
    private const string Types = """
        public static class Extras
        {
            extension(byte[] data)
            {
                public byte[] Duplicate() => data.ToArray();
                public byte[] Other(byte[] other) => other;
                public void Give(out byte[] given) => given = data;
                public static byte[] Second(byte[] first, byte[] second) => second;
            }

            extension<T>(List<T> list)
            {
                public void Put<TTag>(TTag tag, T item) => list.Add(item);
            }

            extension(ICache cache)
            {
                public byte[] Root => cache.Get(0);
                public byte[] Load(int id) => cache.Get(id);
            }
        }
        """;

    [Theory]
    [InlineData("_kept.Add(Extras.Duplicate(cache.Get(1)));")]
    [InlineData("_kept.Add(Extras.Other(other: cache.Get(1), data: []));")]
    [InlineData("_kept.Add(Extras.Second([], cache.Get(1)));")]
    [InlineData("Extras.Give(cache.Get(1), out var given); _kept.Add(given);")]
    [InlineData("Extras.Put(_kept, 1, cache.Get(1));")]
    [InlineData("_kept.Add(Extras.Load(cache, 1));")]
    [InlineData("_kept.Add(Extras.get_Root(cache));")]
    [InlineData("_kept.AddRange(new[] { cache.Get(1) }.Select(Extras.Duplicate));")]
    public async Task StaticForm_IsFollowed(string statements) =>
        Assert.Equal("MT1010 _kept", await FormRun.Project(statements, Types).FindingsAsync());

    [Theory]
    [InlineData("_kept.Add(Extras.Other(cache.Get(1), []));")]
    [InlineData("_kept.Add(Extras.Second(cache.Get(1), []));")]
    [InlineData("Extras.Put(_kept, cache.Get(1), 1);")]
    public async Task ArgumentThatTheMemberDrops_GetsNoFinding(string statements) =>
        Assert.Empty(await FormRun.Project(statements, Types).FindingsAsync());

    [Theory]
    [InlineData("_kept.Add(Extras.Other([], []));")]
    [InlineData("_kept.Add(new byte[1].Other([]));")]
    public async Task AnnotatedMember_LendsInBothForms(string statements) =>
        Assert.Equal(
            "MT1010 _kept",
            await FormRun
                .Project(statements, Types)
                .FindingsAsync(
                    new TextFile("/App/MemTrace.Annotations.txt", "LendsMemory(GrowingOnly = true) ; Extras.Other")
                )
        );
}
