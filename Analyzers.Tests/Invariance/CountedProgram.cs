namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>A method that takes some bytes, counts them, sends them and releases them.</summary>
internal sealed class CountedProgram
{
    private static readonly Bytes[] s_bytes =
    [
        new("byte[]", "cache.Copy(id)", Size: "value.Length", Memory: "BYTES"),
        new("Block", "cache.CopyBlock(id)", Size: "value.Bytes", Memory: "BYTES.Data"),
        new("byte[]", "cache.Lend(id)", Size: "value.Length", Memory: "BYTES"),
        new("byte[]", "cache.Lend(id).ToArray()", Size: "value.Length", Memory: "BYTES"),
        new("byte[]", "cache.LendGrowing(id)", Size: "value.Length", Memory: "BYTES"),
        new("byte[]", "cache.LendGrowing(id).ToArray()", Size: "value.Length", Memory: "BYTES"),
        new("Page", "cache.LendPage(id)", Size: "value.Data.Length", Memory: "BYTES.Data"),
        new("Sheet", "cache.LendSheet(id)", Size: "value.Cost", Memory: "BYTES.Data"),
        new("CachedEntries", "log.CopyRange(id, id + 9)", Size: null, Memory: "BYTES.Span[0].Data"),
    ];

    /// <summary>The statements after the count. The code between the brackets is what a faulty program lacks.</summary>
    private static readonly string[] s_paths =
    [
        "await peer.WriteAsync(MEMORY); [RELEASE]",
        "if (!peer.CanWrite) { [RELEASE] return; } await peer.WriteAsync(MEMORY); RELEASE",
        "if (!peer.CanWrite) { [RELEASE] throw new IOException(); } await peer.WriteAsync(MEMORY); RELEASE",
        "try { await peer.WriteAsync(MEMORY); } catch (IOException) { [RELEASE] return; } RELEASE",
        "[try {] await peer.WriteAsync(MEMORY, token); [} finally {] RELEASE [}]",
        "for (int attempt = 0; attempt < 3; attempt++) { try { await peer.WriteAsync(MEMORY); RELEASE return; } catch (IOException) { } } [RELEASE]",
    ];

    private readonly Bytes _bytes;
    private readonly string _path;

    private CountedProgram(Bytes bytes, string path) => (_bytes, _path) = (bytes, path);

    /// <param name="random">Chooses the bytes and the paths.</param>
    /// <param name="asNumber">Leaves out the copies that a trace takes themselves.</param>
    public static CountedProgram Pick(Random random, bool asNumber = false) =>
        new(
            random.GetItems(Array.FindAll(s_bytes, bytes => !asNumber || bytes.Size is not null), 1)[0],
            random.GetItems(s_paths, 1)[0]
        );

    public string Write(CountForm form, bool losesRelease)
    {
        string type = _bytes.Type;
        var (wrapped, value) = form.Wrapper switch
        {
            Wrapper.Record => ("var held = new Work(id, taken);", "held.Value"),
            Wrapper.Tuple => ("var held = (Id: id, Value: taken);", "held.Value"),
            Wrapper.Union => ("Reply held = taken;", $"(held switch {{ {type} one => one, _ => null! }})"),
            _ => ("", "taken"),
        };
        string count = _bytes.Size is null ? "trace.Report(value);" : $"trace.Add({_bytes.Size} + {form.Added});";
        string release = _bytes.Size is null
            ? "value.Dispose();"
            : $"trace.Subtract({_bytes.Size} + {form.Subtracted});";
        string path = string.Concat(_path.Split('[', ']').Where((_, index) => !losesRelease || index % 2 == 0))
            .Replace("MEMORY", _bytes.Memory.Replace("BYTES", value))
            .Replace("RELEASE", Statement("Release", release, form.Release));
        return $$"""
            public sealed class Block(byte[] data) { public byte[] Data { get; } = data; [MemoryBytes] public long Bytes => Data.Length; }
            public sealed record Page(int Id, byte[] Data);
            public sealed class Sheet(byte[] data) { public byte[] Data { get; } = data; public long Cost => Data.Length * 2L; }
            public interface ICache
            {
                [TracksMemory] byte[] Copy(int id);
                [TracksMemory] Block CopyBlock(int id);
                [LendsMemory] byte[] Lend(int id);
                [LendsMemory(GrowingOnly = true)] byte[] LendGrowing(int id);
                [LendsMemory(GrowingOnly = true)] Page LendPage(int id);
                [LendsMemory] Sheet LendSheet(int id);
            }
            public sealed class Sender(ICache cache, EntryCache log, MemoryTrace trace)
            {
                private sealed record Work(int Id, {{type}} Value);
                private union Reply({{type}}, int);
                public async Task SendAsync(int id, Stream peer, CancellationToken token)
                {
                    {{type}} taken = {{_bytes.Taken}};
                    {{wrapped}}
                    {{Statement("Count", count, form.Count)}}
                    {{path}}
                }
                {{Declared(Placement.Helper, "private void Count(TYPE value)", "private void Release(TYPE value)")}}
            }
            internal static class Accounting
            {
                extension({{type}} value)
                {
                    {{Declared(Placement.ExtensionBlock, "public void CountIn(TRACE)", "public void ReleaseIn(TRACE)")}}
                }
            }
            """;

        string Statement(string name, string code, Placement placement) =>
            placement switch
            {
                Placement.Helper => $"{name}({value});",
                Placement.ExtensionBlock => $"{value}.{name}In(trace);",
                _ => code.Replace("value", value),
            };

        // A helper that nothing calls would be a fault of its own.
        string Declared(Placement placement, string counting, string releasing)
        {
            bool isReleased = form.Release == placement && path.Contains("Release", StringComparison.Ordinal);
            string members =
                (form.Count == placement ? $"{counting} {{ {count} }}" : "")
                + (isReleased ? $"{releasing} {{ {release} }}" : "");
            return members.Replace("TYPE", type).Replace("TRACE", "MemoryTrace trace");
        }
    }

    /// <param name="Type">Their type.</param>
    /// <param name="Taken">The expression that gives them.</param>
    /// <param name="Size">Their size. Null if they are reported and disposed themselves.</param>
    /// <param name="Memory">What is sent.</param>
    private sealed record Bytes(string Type, string Taken, string? Size, string Memory);
}
