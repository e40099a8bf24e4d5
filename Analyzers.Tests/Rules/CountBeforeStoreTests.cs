using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A class counts exactly, but its field has a plain <c>[OwnsMemory]</c>.</summary>
[LongTest]
public sealed class CountBeforeStoreTests
{
    [Theory]
    [InlineData("CachedEntries", "cache.CopyRange(1, 2)", "trace.Report(copy);", "copy.Dispose();")]
    [InlineData(
        "CachedEntries",
        "cache.CopyRange(1, 2)",
        "trace.Add(copy.TotalBytes);",
        "trace.Subtract(copy.TotalBytes); copy.Dispose();"
    )]
    [InlineData("byte[]", "blobs.Copy(\"key\")", "trace.Add(copy.Length);", "trace.Subtract(copy.Length);")]
    public async Task ExactCount_GetsOneWarningWithTheCure_AndThatFix(
        string type,
        string copy,
        string count,
        string release
    )
    {
        var source = $$"""
            public sealed class C(EntryCache cache, Blobs blobs, MemoryTrace trace)
            {
                [OwnsMemory]
                private readonly Queue<{{type}}> _waiting = [];

                public object Sources => (cache, blobs);

                public void Add() { var copy = {{copy}}; {{count}} _waiting.Enqueue(copy); }

                public void Take() { var copy = _waiting.Dequeue(); {{release}} }
            }
            """;
        var workspace = await FixWorkspace.CreateAsync([source, OwnCacheRun.Library]);

        var warning = Assert.Single(await workspace.FindingsAsync(), finding =>
            finding.Severity == DiagnosticSeverity.Warning
        );
        await workspace.FormatAllAsync();

        Assert.Contains("give '_waiting' [OwnsMemory(MemoryPortion.None)]", $"{warning}");
        Assert.Equal(source.Replace("[OwnsMemory]", "[OwnsMemory(MemoryPortion.None)]"), await workspace.TextAsync());
    }
}
