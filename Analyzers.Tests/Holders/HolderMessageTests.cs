using System.Globalization;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A message about kept bytes names their cache, their place, and the code that causes a doubt.</summary>
public sealed class HolderMessageTests
{
    [Theory]
    [InlineData("_seen[text] = string.Empty", "stored as a key by")]
    [InlineData("_seen[string.Empty] = text", "stored by")]
    public async Task Dictionary_SaysWhenTheBytesAreInAKey(string store, string expected)
    {
        var findings = await CheckAsync(
            $$"""
            private readonly Dictionary<string, string> _seen = []; // MT1010
            public void Read() { var text = Convert.ToBase64String(cache.Get(1).Data); {{store}}; }
            """
        );

        Assert.Contains($"({expected} '{store}' at App.cs:13)", MessageOf(findings));
    }

    [Theory]
    [InlineData("cache.Bytes(1)")]
    [InlineData("cache.Bytes(1).ToArray()")]
    public async Task ReturnedCopy_NamesItsCacheAndIsNotCalledKept(string bytes)
    {
        var findings = await CheckAsync(
            $$"""
            #pragma warning disable MT1008
            public string Read() { var text = System.Text.Encoding.UTF8.GetString({{bytes}}); return text; } // MT1007
            """
        );

        Assert.Equal(
            "'text' (from 'ICache.Bytes' through 'Encoding.GetString') is not counted: it is returned from a member without [TracksMemory]. "
                + "Add [TracksMemory] to the member, so that its callers are checked.",
            MessageOf(findings)
        );
    }

    [Fact]
    public async Task DoubtfulStepInADotNetLibrary_IsQuotedWithoutASetting()
    {
        var findings = await CheckAsync(
            """
            private readonly List<byte[]> _kept = []; // MT5001
            public void Read() => _kept.Add(cache.Get(1).Data.Where(one => one > 0).ToArray());
            """
        );

        Assert.Contains(
            "what one step does with them ('cache.Get(1).Data.Where(one => one > 0)' at App.cs:13)",
            MessageOf(findings)
        );
        Assert.EndsWith("to accept this holder.", MessageOf(findings));
    }

    [Theory]
    [InlineData("false", "If 'Codecs' is one of your projects, a build with MemTraceFollowReferences reads that step.")]
    [InlineData("true", "To accept a deliberate holder, suppress MT1010 here.")]
    public async Task StepInAnotherProject_NamesTheSettingThatDecidesIt(string follows, string advice)
    {
        const string Reader = """
            public class Reader(ICache cache)
            {
                private readonly List<byte[]> _kept = [];
                public void Read() => _kept.Add(Codec.Pack(cache.Get(1).Data));
            }
            """;
        var codecs = Project(
            "Codecs",
            "public static class Codec { public static byte[] Pack(byte[] data) => data.ToArray(); }"
        );
        var options = new TestOptions(new Dictionary<string, string> { [BuildProperties.FollowReferences] = follows });

        var findings = await AllAnalyzers.RunAsync(Project("App", Cache + Reader, codecs), new([], options));

        Assert.EndsWith(advice, MessageOf(findings));
    }

    [Theory]
    [InlineData("trace.Add(bytes.Length); _kept.Add(bytes); trace.Subtract(bytes.Length);", "they outlive their count")]
    [InlineData("if (id > 0) trace.Add(bytes.Length); _kept.Add(bytes);", "they bypass their count")]
    [InlineData("if (!trace.TryAdd(bytes.Length)) _kept.Add(bytes);", "their count was refused")]
    [InlineData("outbox.Add(bytes); _kept.Add(bytes);", "they are counted only while 'Outbox._queue' has them")]
    public async Task CountThatMissesAHolder_IsExplained(string code, string reason)
    {
        var source = $$"""
            {{Cache}}
            public class Outbox(MemoryTrace trace)
            {
                private readonly Queue<byte[]> _queue = [];
                public void Add(byte[] bytes) { trace.Add(bytes.Length); _queue.Enqueue(bytes); }
                public void Send() => trace.Subtract(_queue.Dequeue().Length);
            }
            public class Reader(ICache cache, Outbox outbox, MemoryTrace trace)
            {
                private readonly List<byte[]> _kept = [];
                public void Read(int id) { var bytes = cache.Bytes(id); {{code}} }
            }
            """;

        var findings = await AllAnalyzers.RunAsync(Project("App", source), new([]));

        Assert.Contains($", and {reason} (", MessageOf(findings.Where(finding => finding.Id == "MT1010")));
    }

    private static string MessageOf(IEnumerable<Diagnostic> findings) =>
        Assert.Single(findings).GetMessage(CultureInfo.InvariantCulture);
}
