namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>The members of .NET 11 that carry bytes lose none of them.</summary>
public sealed class LibraryMemberTests
{
    [Theory]
    [InlineData("_kept.Add(new ReadOnlyMemoryStream(page));")]
    [InlineData("_kept.Add(new WritableMemoryStream(page));")]
    [InlineData("_kept.Add(new ReadOnlySequenceStream(new(page)));")]
    [InlineData("_kept.Add(Base64.EncodeToString(page));")]
    [InlineData(
        "var packed = new byte[page.Length]; ZstandardEncoder.TryCompress(page, packed, out _); _kept.Add(packed);"
    )]
    [InlineData(
        "var packed = new byte[page.Length]; new GZipEncoder().Compress(page, packed, out _, out _, true); _kept.Add(packed);"
    )]
    [InlineData(
        "var all = new MemoryStream(); new ZstandardStream(all, CompressionMode.Compress).Write(page); _kept.Add(all);"
    )]
    [InlineData(
        "var all = new MemoryStream(); await JsonSerializer.SerializeAsyncEnumerable(all, new[] { page }.ToAsyncEnumerable(), topLevelValues: true); _kept.Add(all);"
    )]
    [InlineData("var all = new MemoryStream(); _json.Reset(all); _json.WriteBase64StringValue(page); _kept.Add(all);")]
    [InlineData(
        "var all = new MemoryStream(); var json = new Utf8JsonWriter(Stream.Null); json.Reset(all); json.WriteBase64StringValue(page); _kept.Add(all);"
    )]
    [InlineData("_encoder.SetPrefix(page);")]
    public async Task KeptBytes_AreUncounted(string statements) =>
        Assert.Equal("MT1010", await RulesInAsync(statements));

    [Theory]
    [InlineData("await JsonSerializer.DeserializeAsync<int>(new ReadOnlyMemoryStream(page));")]
    [InlineData(
        "await JsonSerializer.DeserializeAsync<int>(new ZstandardStream(new MemoryStream(page), CompressionMode.Decompress));"
    )]
    [InlineData("_json.Reset(Stream.Null); _json.WriteBase64StringValue(page); _kept.Add(new MemoryStream());")]
    public async Task BytesThatNothingKeeps_GetNoFinding(string statements) =>
        Assert.Equal("", await RulesInAsync(statements));

    private static Task<string> RulesInAsync(string statements) =>
        HolderRun.RulesInAsync(
            $$"""
            using System.Buffers;
            using System.Buffers.Text;
            using System.IO.Compression;
            using System.Text.Json;
            {{HolderRun.Cache}}
            public class Exports(ICache cache)
            {
                readonly List<object> _kept = [];
                readonly Utf8JsonWriter _json = new(Stream.Null);
                readonly ZstandardEncoder _encoder = new();
                public async Task RunAsync() { var page = cache.Bytes(1); {{statements}} }
            }
            """
        );
}
