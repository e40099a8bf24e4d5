using System.Globalization;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>An entry whose target is gone accepts the one holder with its names.</summary>
[LongTest]
public sealed class MovedEntryTests
{
    private const string Class = "class C(ICache cache, Stream peer) { ";
    private const string Sends = " => await peer.WriteAsync(cache.Get(1).Data.ToArray());";
    private const string Await = "async Task M(int id)" + Sends;
    private const string Overload = "async Task M(Page page)" + Sends;
    private const string Field = "byte[]? _last; void M() => _last = cache.Bytes(1);";

    [Theory]
    [InlineData("MT1010", "F:Old.C._last", Field)]
    [InlineData("MT1010", "F:Old.C`1._last", Field)]
    [InlineData("MT1007:Title", "M:Old.C.M", Field)]
    [InlineData("MT1011", "F:Old.C._all", "List<byte[]> _all = [];")]
    [InlineData("MT1011/#all", "T:Old.D", "class D(List<byte[]> all) { int Count => all.Count; }")]
    [InlineData("MT1010/return", "M:C.M", "public byte[] M(int id) => cache.Bytes(id).ToArray();")]
    [InlineData("MT1010", "M:C.M", Await)]
    [InlineData(
        "MT1010/buffer",
        "M:C.M",
        "void M(int[] ids, Stream file) { var all = new MemoryStream(); foreach (var id in ids) all.Write(cache.Bytes(id)); all.WriteTo(file); }"
    )]
    [InlineData("MT1010/await", "M:C.M~System.Threading.Tasks.Task", Await)]
    [InlineData("MT1010/await", "M:C.M", Await + "void M(string name) { }")]
    [InlineData("MT1010/await", "M:C.M M:C.M(Page)~System.Threading.Tasks.Task", Await + Overload)]
    [InlineData("MT1010/await", "M:Old.C.M(System.Int32) M:Old.C.M(Old.Page)", Await + Overload)]
    public async Task OneHolderWithItsNames_IsAccepted(string checkId, string targets, string members)
    {
        Assert.NotEqual(0, await CountFindingsAsync(checkId, "", members));
        Assert.Equal(0, await CountFindingsAsync(checkId, targets, members));
    }

    [Theory]
    [InlineData("MT1010/await", "M:C.M", Await + Overload, 2)]
    [InlineData("MT1010/await", "M:Old.C.M(System.Int32)", Await + Overload, 1)]
    [InlineData("MT1010/await", "M:C.M", Await + "void M() { }", 1)]
    [InlineData("MT1010/task", "M:C.M", Await, 1)]
    [InlineData("MT1010", "T:Old.C", Await + Field, 2)]
    [InlineData("MT1010", "M:Old.C.M", Field, 1)]
    [InlineData("MT1010", "F:Old.C._last", Field + "class Inner { " + Class + Field + "} }", 2)]
    [InlineData("MT1010", "F:D._last F:C._first F: ( M:C.M(``9", Field, 1)]
    public async Task OtherHolders_AreShown(string checkId, string targets, string members, int shown) =>
        Assert.Equal(shown, await CountFindingsAsync(checkId, targets, members));

    [Theory]
    [InlineData("MT1010", "F:C._first", Field, "C._first")]
    [InlineData("MT1010/await", "M:C.Send(System.Int32)", Await, "C.Send")]
    [InlineData("MT1011", "F:C._some", "List<byte[]> _all = [];", "C._some")]
    [InlineData("MT1010", "F:Other._first", Field, null)]
    [InlineData("MT1010", "F:C._first", Field + "byte[]? _first;", null)]
    public async Task RenamedHolder_IsShown_WithTheEntryThatNamesNoSymbol(
        string checkId,
        string target,
        string members,
        string? entry
    )
    {
        var message = Assert
            .Single(await FindingsAsync(checkId, target, members))
            .GetMessage(CultureInfo.InvariantCulture);

        if (entry is null)
            Assert.DoesNotContain("baseline", message);
        else
            Assert.Contains(
                $". The baseline accepts '{entry}', which the code no longer has. After a rename, run 'memtrace check --write-baseline'.",
                message
            );
    }

    private static async Task<int> CountFindingsAsync(string checkId, string targets, string members) =>
        (await FindingsAsync(checkId, targets, members)).Count;

    private static async Task<IReadOnlyList<Diagnostic>> FindingsAsync(string checkId, string targets, string members)
    {
        var entries = targets.Split(' ').Select(target => HolderRun.Entry(checkId, target));
        var project = HolderRun.Project("App", $"{string.Concat(entries)}{HolderRun.Cache}public {Class}{members} }}");
        return await AllAnalyzers.RunAsync(project, HolderRun.WithBufferCollections);
    }
}
