using System.Reflection;
using System.Text.RegularExpressions;
using MemTrace.Analyzers.Holders.Building;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Forms;

[LongTest]
public sealed class OperationKindTests
{
    private const string Types = """
        using System.Runtime.CompilerServices;

        public sealed class Batch : IEnumerable<byte[]>
        {
            private readonly List<byte[]> _parts = [];
            public static Batch Shared = new();
            public int Count => _parts.Count;
            public byte[] this[int index] => _parts[index];
            public void Add(byte[] part) => _parts.Add(part);
            public void operator +=(byte[] part) => _parts.Add(part);
            public void operator -=(byte[] part) => _parts.Remove(part);
            public IEnumerator<byte[]> GetEnumerator() => _parts.GetEnumerator();
            System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => null;
        }

        public sealed class Box(byte[] data)
        {
            private static readonly List<byte[]> s_history = [];
            public byte[] Data => data;
            public static byte[] operator ~(Box box) => box.Data;
            public void operator ++() => s_history.Add(data);
            public TaskAwaiter<byte[]> GetAwaiter() => Task.FromResult(data).GetAwaiter();
        }

        [InlineArray(2)]
        public struct Pair { private byte[] _first; }

        [InterpolatedStringHandler]
        public struct Line(int length, int holes) { public void AppendFormatted(byte[] data) { } }

        public static unsafe class Far
        {
            public static dynamic Peer;
            public static delegate*<byte[], void> Send;
            public static void Deconstruct(this Box box, out byte[] data, out int size) => (data, size) = (box.Data, 0);
        }
        """;

    [Fact]
    public void EachKindOfTheCompiler_IsClassified()
    {
        var forUnknownKind = OperationKinds.WhyUnchecked((OperationKind)int.MaxValue);
        var kinds = typeof(OperationKind)
            .GetFields(BindingFlags.Public | BindingFlags.Static)
            .Where(kind => !kind.IsDefined(typeof(ObsoleteAttribute)))
            .Select(kind => (OperationKind)kind.GetValue(null)!);

        Assert.NotNull(forUnknownKind);
        Assert.Equal([OperationKind.None], kinds.Where(kind => OperationKinds.WhyUnchecked(kind) == forUnknownKind));
    }

    [Theory]
    [InlineData("Batch.Shared += cache.Get(1);", "MT1010 _parts")]
    [InlineData("Batch.Shared -= cache.Get(1);", "")]
    [InlineData("var batch = new Batch(); batch += cache.Get(1);", "")]
    [InlineData("var box = new Box(cache.Get(1)); box++;", "MT1010 s_history")]
    [InlineData("var batch = new Batch(); batch += cache.Get(1); _kept.Add(batch);", "MT1010 _kept")]
    [InlineData("_kept.Add(~new Box(cache.Get(1)));", "MT1010 _kept")]
    [InlineData("_kept.Add(await new Box(cache.Get(1)));", "MT1010 _kept")]
    [InlineData("_kept.AddRange([.. new Batch { cache.Get(1) }]);", "MT1010 _kept")]
    [InlineData("if (new Batch { cache.Get(1) } is [var first, ..]) _kept.Add(first);", "MT1010 _kept")]
    [InlineData("var pair = new Pair(); pair[0] = cache.Get(1); _kept.Add(pair[0]);", "MT1010 _kept")]
    [InlineData("_kept.AddRange(from id in new[] { 1 } let data = cache.Get(id) select data);", "MT1010 _kept")]
    [InlineData("var (data, _) = new Box(cache.Get(1)); _kept.Add(data);", "MT1010 _kept")]
    public async Task CallThatTheCompilerWrites_IsFollowed(string statements, string expected) =>
        Assert.Equal(expected, await FormRun.Project(statements, Types).FindingsAsync());

    [Theory]
    [InlineData("Far.Peer.Send(cache.Get(1));")]
    [InlineData("void Fill(dynamic peer) => peer.Body = cache.Get(1);")]
    [InlineData("_ = Far.Peer[cache.Get(1)];")]
    [InlineData("((dynamic)cache.Get(1)).Send();")]
    [InlineData("unsafe { Far.Send(cache.Get(1)); }")]
    [InlineData("var data = cache.Get(1); _ = __makeref(data);")]
    [InlineData("Batch batch = [cache.Get(1)];")]
    [InlineData("Line line = $\"{cache.Get(1)}\";")]
    public async Task OperationThatIsNotFollowed_IsUndecided(string statements) =>
        Assert.Single(Regex.Matches(await FormRun.Project(statements, Types).FindingsAsync(), "MT5001"));

    [Theory]
    [InlineData("Far.Peer.Send(cache.Get(1).Length);")]
    [InlineData("lock (cache.Get(1)) _kept.Add(cache.Get(2) is IList<byte>);")]
    [InlineData("unsafe { fixed (byte* start = cache.Get(1)) _kept.Add(*start + start[1]); }")]
    public async Task OperationThatKeepsNothing_GetsNoFinding(string statements) =>
        Assert.Empty(await FormRun.Project(statements, Types).FindingsAsync());
}
