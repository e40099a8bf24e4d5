using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class FindingLocationTests
{
    [Theory]
    [InlineData("var batch = await cache.TakeAsync();", "cache.TakeAsync()")]
    [InlineData("var batch = cache?.Take();", ".Take()")]
    [InlineData("Fill(out var count, out var batch);", "out var batch")]
    [InlineData("Fill(out var count, out _);", "out _")]
    [InlineData("Take(out var other);", "Take(out var other)")]
    [InlineData("var batch = cache.Take(); trace.Report(batch); return batch;", "batch")]
    [InlineData("var lease = cache.RentReported(); lease.Dispose(); Sink.Use(lease);", "lease")]
    [InlineData("var lease = cache.RentReported(); lease.Dispose(); Sink.Use(lease.Count);", "lease.Count")]
    [InlineData("var lease = cache.RentReported(); lease.Dispose(); Sink.Use(lease?.Count);", ".Count")]
    public void Finding_UnderlinesItsCause(string body, string underlined)
    {
        string source = $$"""
            class C(Cache cache, Trace trace)
            {
                [TracksMemory]
                public async Task<Batch?> Run() { {{body}} return null; }

                private void Fill(out int count, out Batch batch) { count = 1; batch = cache.Take(); }

                private Batch Take(out Batch other) { other = cache.Peek(); return cache.Take(); }
            }
            """;

        var span = Assert.Single(Engine.Analyze(source)).Location.SourceSpan;

        Assert.Equal(underlined, source[span.Start..span.End]);
    }
}
