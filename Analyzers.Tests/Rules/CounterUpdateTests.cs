using MemTrace.Analyzers.Tests.Holders;

namespace MemTrace.Analyzers.Tests.Rules;

[LongTest]
public sealed class CounterUpdateTests
{
    private const string Rows = """
        public sealed record Row(int Key, byte[] Image);
        public interface IRows { [LendsMemory(GrowingOnly = true)] Row Get(int key); }
        """;

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "MT2008")]
    public async Task DifferenceOfAReplacement_IsAddedOnce(int times, string rules) =>
        Assert.Equal(
            rules,
            await HolderRun.RulesInAsync(
                $$"""
                public class Icons
                {
                    readonly Dictionary<int, LinkedListNode<byte[]>> _byId = [];
                    readonly LinkedList<byte[]> _recent = [];
                    [CountsMemory] long _size;
                    public void Put(int id, byte[] icon)
                    {
                        if (_byId.TryGetValue(id, out var node))
                        {
                            {{string.Concat(Enumerable.Repeat("_size += icon.Length - node.Value.Length;", times))}}
                            node.Value = icon;
                            return;
                        }
                        _byId.Add(id, _recent.AddFirst(icon));
                        _size += icon.Length;
                    }
                    public void Evict(int id) { if (_byId.Remove(id, out var node)) { _recent.Remove(node); _size -= node.Value.Length; } }
                }
                """
            )
        );

    [Theory]
    [InlineData("long _bytes;", "_bytes -= _kept.Dequeue().Image.Length;", "")]
    [InlineData("long _bytes;", "_kept.Dequeue();", "MT2008")]
    [InlineData("long _bytes { get; set; }", "_kept.Dequeue();", "MT2008")]
    public async Task NumberThatAGaugeReturns_IsCheckedAsACounter(string number, string removal, string rules) =>
        Assert.Equal(
            rules,
            await HolderRun.RulesInAsync(
                $$"""
                {{Rows}}
                public class UndoLog(IRows rows)
                {
                    readonly Queue<Row> _kept = [];
                    {{number}}
                    long _native;
                    public void Start(MemTrace.MemoryTrace trace) => trace.Gauge(this, self => self._bytes + self._native);
                    public void Allocate(int size) => _native += size;
                    public void Remember(int key) { var row = rows.Get(key); _kept.Enqueue(row); _bytes += row.Image.Length; }
                    public void Forget() { {{removal}} }
                }
                """
            )
        );
}
