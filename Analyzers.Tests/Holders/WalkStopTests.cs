using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Ties the analyzer's <c>WalkStops</c> to the runtime's table of stops, by running the same store through both.</summary>
[LongTest]
public sealed class WalkStopTests
{
    private const int Size = 100_000;

    // How the payload "bytes" is stored: as source for the analyzer, and as code for the runtime.
    private static readonly Dictionary<string, (string Source, Func<byte[], object> Wrap)> s_elements = new()
    {
        ["byte[]"] = ("bytes", bytes => bytes),
        ["ReadOnlyMemory<byte>"] = ("bytes", bytes => new ReadOnlyMemory<byte>(bytes)),
        ["(int, byte[])"] = ("(1, bytes)", bytes => (1, bytes)),
        ["List<byte[]>"] = ("[bytes]", bytes => new List<byte[]> { bytes }),
        ["System.IO.MemoryStream"] = ("new System.IO.MemoryStream(bytes)", bytes => new MemoryStream(bytes)),
        ["Lazy<byte[]>"] = ("new Lazy<byte[]>(bytes)", bytes => new Lazy<byte[]>(bytes)),
        ["Task<byte[]>"] = ("Task.FromResult(bytes)", bytes => Unfinished(bytes).Task),
        ["ValueTask<byte[]>"] = ("new(Task.FromResult(bytes))", bytes => new ValueTask<byte[]>(Unfinished(bytes).Task)),
        ["TaskCompletionSource<byte[]>"] = ("Completed(bytes)", Unfinished),
        ["Func<int>"] = ("() => bytes.Length", bytes => new Func<int>(() => bytes.Length)),
        ["(int, Action)"] = ("(1, () => bytes[0]++)", bytes => (1, new Action(() => bytes[0]++))),
    };

    public static TheoryData<string> Elements => [.. s_elements.Keys];

    [Theory, MemberData(nameof(Elements))]
    public async Task Watch_CountsAField_ExactlyIfItsWalkFindsThePayload(string element)
    {
        string source = $$"""
            public class Reader(ICache cache, MemoryTrace trace)
            {
                private readonly List<{{element}}> _kept = trace.Watch(new List<{{element}}>());
                public void Keep() { byte[] bytes = cache.Bytes(1); _kept.Add({{s_elements[element].Source}}); }
                private static TaskCompletionSource<byte[]> Completed(byte[] bytes) { TaskCompletionSource<byte[]> source = new(); source.SetResult(bytes); return source; }
            }
            """;
        IReadOnlyList<Diagnostic> findings = await AllAnalyzers.RunAsync(
            HolderRun.Project("App", HolderRun.Cache + source),
            new([])
        );
        var trace = new MemoryTrace("root");
        List<object> kept = trace.Watch<List<object>>([s_elements[element].Wrap(new byte[Size])]);

        trace.Measure();

        Assert.Equal(
            trace.TotalBytes < Size,
            findings.Any(finding => $"{finding}".Contains("a watch does not look into", StringComparison.Ordinal))
        );
        GC.KeepAlive(kept);
    }

    // The analyzer cannot tell whether a task has finished, and a watch enters only one that has.
    private static TaskCompletionSource<byte[]> Unfinished(byte[] bytes) => new(state: bytes);
}
