using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Each row has some members, and a statement that uses the cached bytes <c>data</c>.</summary>
[LongTest]
public sealed class HolderStateTests
{
    private const string Budget = """
        Queue<byte[]> _kept = new();
        bool TryTake([ReportsMemory(When = true)] long size) => size < 100;
        """;

    private const string CountedQueue = """
        Queue<byte[]> _ready = new();
        void Add(byte[] copy) { _ready.Enqueue(copy); trace.Add(copy.Length); }
        """;

    [Theory]
    [InlineData("List<byte[]> _kept = [];", "_kept.AddRange(data.Chunk(16));")]
    [InlineData("ConcurrentStack<byte> _kept = [];", "_kept.PushRange(data);")]
    [InlineData("byte[,] _kept;", "_kept = new byte[1, data.Length]; Buffer.BlockCopy(data, 0, _kept, 0, n);")]
    [InlineData("char[] _kept;", "_kept = new char[n]; Encoding.Latin1.GetDecoder().GetChars(data, 0, n, _kept, 0);")]
    [InlineData(
        "byte[] _kept; AesGcm _key;",
        "_kept = new byte[n]; _key.Encrypt(new byte[12], data, _kept, new byte[16]);"
    )]
    [InlineData("StringBuilder _kept = new();", "foreach (var b in data) _kept.AppendFormat(\"{0:x2}\", b);")]
    [InlineData("StringBuilder _kept = new();", "System.Xml.XmlWriter.Create(_kept).WriteBase64(data, 0, n);")]
    [InlineData("MemoryStream _kept = new();", "new XmlSerializer(typeof(byte[])).Serialize(_kept, data);")]
    [InlineData("string _kept;", "_kept = Regex.Replace(\"x\", \"x\", _ => Encoding.UTF8.GetString(data));")]
    [InlineData("IComparer<int> _kept;", "_kept = Comparer<int>.Create((a, b) => data[a] - data[b]);")]
    [InlineData("Delegate _kept;", "_kept = Delegate.Combine(_kept, new Action(() => data.GetHashCode()));")]
    [InlineData(
        "byte[] _kept; IEnumerable<byte> Walk(byte[] all) { foreach (var b in all) yield return b; }",
        "_kept = Walk(data).ToArray();"
    )]
    [InlineData(
        "byte[] _kept; void Fill(byte[] all, ref byte[] to) { Array.Resize(ref to, all.Length); all.CopyTo(to, 0); }",
        "Fill(data, ref _kept);"
    )]
    [InlineData("byte[] _kept;", "if (n < 16) return; _kept = data[..n];")]
    [InlineData("byte[] _kept;", "_kept = data[4..^4];")]
    [InlineData("byte[] _kept;", "_kept = new System.Buffers.SequenceReader<byte>(new(data)).UnreadSpan.ToArray();")]
    [InlineData(Budget, "var fits = TryTake(data.Length); if (!fits && n > 0) _kept.Enqueue(data);")]
    [InlineData(Budget, "if (TryTake(data.Length)) return; _kept.Enqueue(data);")]
    [InlineData(CountedQueue, "_ = new Timer(state => Add((byte[])state), data.ToArray(), 1000, -1);")]
    [InlineData(
        "byte[] Pack(byte[] all) { trace.Add(all.Length); var copy = all.ToArray(); trace.Subtract(all.Length); return copy; }",
        "await Stream.Null.WriteAsync(Pack(data));"
    )]
    [InlineData("byte[] _kept;", "var start = (n + 4); _kept = data[start..];")]
    [InlineData("byte[] _kept;", "var start = n; n += data[0]; _kept = data[start..n];")]
    [InlineData("byte[] _kept;", "_kept = data[Console.Read()..Console.Read()];")]
    public void Bytes_that_surely_stay_are_uncounted(string members, string statement) =>
        Assert.Equal([HolderState.Uncounted], OpenStates(members, statement));

    [Theory]
    [InlineData("Memory<byte> _kept;", "_kept = data.ToArray().AsMemory(n, 8);")]
    [InlineData(
        "IEnumerator<int> _kept; IEnumerator<int> Walk(byte[] all) { yield return all.Length; }",
        "_kept = Walk(data.ToArray());"
    )]
    [InlineData("byte[] _kept;", "var start = n; n += data[0]; _kept = data[start..(n + 1)];")]
    [InlineData("", "AppContext.SetData(\"page\", data);")]
    [InlineData("", "AppDomain.CurrentDomain.ProcessExit += (_, _) => data.GetHashCode();")]
    [InlineData("Stream _kept; class Body(byte[] all) : MemoryStream(all);", "_kept = new Body(data);")]
    [InlineData("HashSet<byte> _kept = [];", "_kept.UnionWith(data);")]
    [InlineData("byte[] _kept;", "_kept = Enumerable.Range(0, n).Select(i => data[i]).ToArray();")]
    [InlineData("byte[] _kept;", "_kept = new byte[n]; Parallel.For(0, n, i => _kept[i] = data[i]);")]
    [InlineData("string _kept;", "_kept = data.Aggregate(17, (sum, b) => sum + b, sum => sum.ToString());")]
    [InlineData("byte[] _kept;", "if (n > 16) n = 16; _kept = data[..n];")]
    [InlineData("byte[] _kept;", "_kept = new byte[n & 15]; Array.Copy(data, _kept, _kept.Length);")]
    [InlineData("", "var copy = new byte[n & 15]; data.CopyTo(copy, 0); await Stream.Null.WriteAsync(copy);")]
    [InlineData(
        "object _kept; IEnumerable<int> Sizes(byte[] all) { yield return all.Length; }",
        "_kept = Sizes(data);"
    )]
    public void Bytes_that_may_stay_are_undecided(string members, string statement) =>
        Assert.Equal([HolderState.Undecided], OpenStates(members, statement));

    [Theory]
    [InlineData("byte[] _kept;", "Interlocked.CompareExchange(ref _kept, null, data);")]
    [InlineData("ConcurrentDictionary<int, byte[]> _kept = [];", "_kept.TryUpdate(n, [], data);")]
    [InlineData("byte[] _kept;", "_kept = HKDF.DeriveKey(HashAlgorithmName.SHA256, data, 32);")]
    [InlineData("byte[] _kept;", "_kept = data[(n * 8)..((n + 1) * 8)];")]
    [InlineData("byte[] _kept;", "_kept = data.AsSpan(data.Length - 4).ToArray();")]
    [InlineData(Budget, "var fits = TryTake(data.Length); if (!fits) return; _kept.Enqueue(data);")]
    [InlineData("byte[] _kept;", "_kept = data.ToArray().AsMemory(n, 8).ToArray();")]
    [InlineData(
        "byte[] _kept; long _charge; byte[] Count(byte[] all) { _charge = all.Length; trace.Add(_charge); return all; }",
        "_kept = Count(data.ToArray());"
    )]
    [InlineData("byte[] _kept;", "var start = Console.Read(); _kept = data[start..(start + 8)];")]
    public void Nothing_is_open_where_no_uncounted_payload_stays(string members, string statement) =>
        Assert.Empty(OpenStates(members, statement));

    [Theory]
    [InlineData("_kept.Count", false)]
    [InlineData("_kept.Count * 4096", true)]
    public void A_number_of_buffers_is_a_size_only_when_it_is_multiplied(string amount, bool isCounted) =>
        Assert.Equal(isCounted, OpenStates("List<byte[]> _kept = [];", $"_kept.Add(data); trace.Add({amount});") is []);

    [Fact]
    public void A_second_list_of_the_same_nodes_needs_its_own_count() =>
        Assert.Contains(
            HolderState.Uncounted,
            OpenStates(
                """
                class Node { public byte[] Bytes; public Node Next; }
                Node _head, _history;
                void Drop() { trace.Subtract(_head.Bytes.Length); _head = _head.Next; }
                """,
                """
                _head = new Node { Bytes = data, Next = _head };
                trace.Add(data.Length);
                _history = new Node { Bytes = data, Next = _history };
                """
            )
        );

    private static List<HolderState> OpenStates(string members, string statement)
    {
        var source = $$"""
            using MemTrace;
            using System;
            using System.Collections.Concurrent;
            using System.Collections.Generic;
            using System.IO;
            using System.Linq;
            using System.Threading;
            using System.Threading.Tasks;
            using System.Security.Cryptography;
            using System.Text;
            using System.Text.RegularExpressions;
            using System.Xml.Serialization;
            {{HolderRun.Cache}}
            public class Service(ICache cache, MemoryTrace trace)
            {
                {{members}}
                public async Task Keep(int n)
                {
                    var data = cache.Get(0).Data;
                    {{statement}}
                }
            }
            """;
        var holders = HolderRun.In(
            TestCompilation.OnAllLibraries.AddSyntaxTrees(
                CSharpSyntaxTree.ParseText(source, TestCompilation.ParseOptions)
            )
        );
        return [.. holders.Select(holder => holder.State).Where(state => state >= HolderState.Undecided)];
    }
}
