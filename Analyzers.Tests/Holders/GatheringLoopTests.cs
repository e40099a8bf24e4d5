using System.Runtime.Loader;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A loop gathers entries, whose copies it releases, and waits in each iteration. It gets a warning if a run has a wait with uncounted bytes.</summary>
[LongTest]
public sealed class GatheringLoopTests
{
    private static readonly Container[] s_containers =
    [
        new("new MemoryStream()", "all.Write(entry.Data.Span);", "all.Length", "all.SetLength(0);"),
        new(
            "new System.Buffers.ArrayBufferWriter<byte>()",
            "System.Buffers.BuffersExtensions.Write(all, entry.Data.Span);",
            "all.WrittenCount",
            "all.Clear();"
        ),
        new("new List<byte>()", "all.AddRange(entry.Data.Span);", "all.Count", "all.Clear();"),
        new(
            "new List<byte[]>()",
            "all.Add(entry.Data.ToArray());",
            "all.Sum(record => (long)record.Length)",
            "all.Clear();"
        ),
    ];

    /// <summary>Each goes around the <c>WAIT</c> in the loop. <c>SIZE</c> is that of the container.</summary>
    private static readonly string[] s_waits =
    [
        "WAIT",
        "trace.Add(added); try { WAIT } finally { trace.Subtract(added); }",
        "trace.Add(total); try { WAIT } finally { trace.Subtract(total); }",
        "long size = SIZE; trace.Add(size); try { WAIT } finally { trace.Subtract(size); }",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(500))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Warning_AgreesWithARun(int seed)
    {
        var random = new Random(seed);
        var container = s_containers[random.Next(s_containers.Length)];
        var source = SourceOf(container, random);

        var findings = await AllAnalyzers.RunAsync(Compile(source.Replace("PROBE", "")), new([]));

        var isWarned = findings.Any(finding => finding.DefaultSeverity >= DiagnosticSeverity.Warning);
        var waitsUncounted = await RunAsync(
            source.Replace("PROBE", $"Uncounted |= {container.Size} > trace.TotalBytes;")
        );
        Assert.True(isWarned == waitsUncounted, $"{string.Join('\n', findings)}\nfor\n{source}");
    }

    private static string SourceOf(Container container, Random random)
    {
        var (count, waitsFirst) = (random.Next(s_waits.Length), random.Next(3) == 0);
        var wait = s_waits[waitsFirst && count == 1 ? 0 : count].Replace("WAIT", "PROBE await Task.Delay(1);");
        var empties = !waitsFirst && count > 0 && random.Next(3) == 0;
        return $$"""
            public class Backup(EntryCache log, MemoryTrace trace)
            {
                public bool Uncounted;
                public async Task ShipAsync()
                {
                    var all = {{container.Creation}};
                    long total = 0;
                    for (var next = 1; next <= log.LastIndex; next++)
                    {
                        {{(waitsFirst ? wait : "")}}
                        long added = 0;
                        using (var page = log.CopyRange(next, next + 1))
                        {
                            trace.Report(page);
                            foreach (var entry in page) { {{container.Append}} added += entry.Data.Length; total += entry.Data.Length; }
                        }
                        {{(waitsFirst ? "" : wait)}}
                        {{(empties ? container.Clear : "")}}
                    }
                    long last = SIZE;
                    trace.Add(last);
                    try { await Task.Delay(1); GC.KeepAlive(all); } finally { trace.Subtract(last); }
                }
            }
            """.Replace("SIZE", container.Size);
    }

    private static Compilation Compile(string source) => HolderRun.Project("App", source);

    private static async Task<bool> RunAsync(string source)
    {
        using var image = new MemoryStream();
        var emitted = Compile(source).Emit(image, cancellationToken: HolderRun.Token);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
        image.Position = 0;
        var type = new AssemblyLoadContext(name: null, isCollectible: true).LoadFromStream(image).GetType("Backup")!;

        using var log = new EntryCache(new MemoryTrace("log"));
        for (var index = 1; index <= 3; index++)
            log.Append([new LogEntry(index, 1, 0, new byte[1000], default)]);
        dynamic backup = Activator.CreateInstance(type, log, new MemoryTrace("backup"))!;
        await backup.ShipAsync();
        return backup.Uncounted;
    }

    /// <summary>The code for a local named <c>all</c>.</summary>
    private sealed record Container(string Creation, string Append, string Size, string Clear);
}
