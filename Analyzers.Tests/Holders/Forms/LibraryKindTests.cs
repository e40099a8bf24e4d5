using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Forms;

[LongTest]
public sealed class LibraryKindTests
{
    private const string Usings = "using System.Data; using System.Numerics; using System.Runtime.InteropServices;";
    private const string Fields = "private readonly DataTable _table = new(); private readonly DataSet _set = new();";

    private static readonly MetadataReference[] s_libraries =
    [
        .. new[]
        {
            typeof(System.Data.DataTable),
            typeof(System.Numerics.BigInteger),
            typeof(System.ComponentModel.MarshalByValueComponent),
            typeof(System.ComponentModel.ISupportInitialize),
            typeof(IServiceProvider),
            typeof(System.Xml.XmlReader),
        }
            .Select(type => type.Assembly.Location)
            .Distinct()
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    [Theory]
    [InlineData("_kept.Add(new BigInteger(cache.Get(1)));", "MT1010 _kept")]
    [InlineData("_kept.Add(new BigInteger(cache.Get(1)).ToByteArray());", "MT1010 _kept")]
    [InlineData("_kept.Add(new BigInteger(cache.Get(1)) % 97);", "MT5001 _kept")]
    [InlineData("_kept.Add(new BigInteger(cache.Get(1).AsSpan(0, 8)));", "")]
    [InlineData("_kept.Add(new BigInteger(cache.Get(1).Length));", "")]
    [InlineData("_kept.Add((int)(new BigInteger(cache.Get(1)) % 97));", "")]
    [InlineData("_table.Rows.Add(1, cache.Get(1));", "MT1010 _table")]
    [InlineData("_table.Rows[0][1] = cache.Get(1);", "MT1010 _table")]
    [InlineData("var row = _table.NewRow(); row[1] = cache.Get(1); _table.Rows.Add(row);", "MT1010 _table")]
    [InlineData("_set.Tables[0].Rows.Add(1, cache.Get(1));", "MT1010 _set")]
    [InlineData("_table.Rows.Add(1, cache.Get(1).Length);", "")]
    [InlineData("var row = _table.NewRow(); row[1] = cache.Get(1);", "")]
    [InlineData("new DataTable().Rows.Add(1, cache.Get(1));", "")]
    [InlineData("_kept.Add(new WeakGCHandle<byte[]>(cache.Get(1)));", "")]
    [InlineData("_kept.Add(new GCHandle<byte[]>(cache.Get(1)));", "MT1010 _kept")]
    public async Task An_object_of_a_library_keeps_the_bytes_or_does_not(string statements, string expected) =>
        Assert.Equal(
            expected,
            await FormRun.Project(statements, Usings, Fields).AddReferences(s_libraries).FindingsAsync()
        );
}
