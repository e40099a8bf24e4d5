using MemTrace.Analyzers.Tests.Differential.Fixing;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Differential;

/// <summary>Runs faulty programs before and after their fixes. What the analyzers say of the result is not trusted.</summary>
[LongTest]
public sealed class FixedProgramTests
{
    private const string Queue = """
        public sealed class Keeper(Cache cache, Trace trace, Sink sink) : IDisposable
        {
            private readonly Channel<Lease> _held = Channel.CreateBounded<Lease>(1);
            public bool Offer() { # }
            public void Dispose() { while (_held.Reader.TryRead(out var held)) using (held) Sink.Use(held); }
        }
        """;

    [Theory]
    [InlineData("Queues", 24, 0.7)]
    [InlineData("Unaccounted", 16, 0.8)]
    [InlineData("Basic", 16, 0.5)]
    [InlineData("Leases", 16, 0.5)]
    public async Task FaultyPrograms_AreFixedAndBehaveAsBefore(string generator, int programs, double leastShare)
    {
        var tally = new FixTally();

        await FixJudge.JudgeAsync(
            [.. Enumerable.Range(1, programs).Select(DifferentialTests.Generators[generator])],
            tally,
            TestContext.Current.CancellationToken
        );

        Assert.True(tally.Broken is [], string.Join('\n', tally.Broken));
        Assert.True(tally.Share >= leastShare, tally.ToString());
    }

    [Theory]
    // A loop already releases the elements.
    [InlineData(
        "var all = ids.Select(id => cache.RentReported()).ToList(); if (b) throw new InvalidOperationException(); "
            + "try { foreach (var one in all) sink.Look(one); } "
            + "finally { while (all.Count > 0) { all[^1].Dispose(); all.RemoveAt(all.Count - 1); } }"
    )]
    // One path subtracts the byte count.
    [InlineData(
        "var lease = cache.Rent(); if (b) { trace.Report(lease); throw new InvalidOperationException(); } "
            + "trace.Add(lease.TotalBytes); sink.Look(lease); trace.Subtract(lease.TotalBytes); "
            + "foreach (var batch in cache.TakeMany()) { if (!trace.TryReport(batch)) trace.Report(batch); }"
    )]
    // A finally block reports the copy again.
    [InlineData(
        "var lease = cache.Rent(); var done = false; "
            + "try { trace.Report(lease); if (b) throw new InvalidOperationException(); done = true; } "
            + "finally { if (!done) trace.Report(lease); } lease.Dispose();"
    )]
    // The copy is also released twice, which hides a missing report.
    [InlineData("var lease = cache.Rent(); foreach (var id in ids) { trace.Report(lease); sink.OwnReported(lease); }")]
    // The third element shows that a loop over all elements would run again.
    [InlineData(
        "if (ids.Length < 1) return; var all = cache.TakeLazily().ToList(); var page = new List<Batch>(); "
            + "foreach (var batch in all) { page.Add(batch); if (page.Count > ids.Length) page.Clear(); } "
            + "foreach (var batch in page) trace.Report(batch);"
    )]
    public async Task ProgramWithATemptingWrongFix_BehavesAsBefore(string statements)
    {
        string source = $$"""
            public class C { public void M(Cache cache, Trace trace, Sink sink, bool b, int[] ids) { {{statements}} } }
            """;
        var tally = new FixTally();

        await FixJudge.JudgeAsync([new("Tempting", source)], tally, TestContext.Current.CancellationToken);

        Assert.Equal(1, tally.Programs);
        Assert.True(tally.Broken is [], string.Join('\n', tally.Broken));
    }

    [Theory]
    [InlineData(
        "var l = cache.RentReported(); if (_held.Writer.TryWrite(l)) return true; l.Dispose(); return false;",
        null
    )]
    [InlineData("using var l = cache.RentReported(); return _held.Writer.TryWrite(l);", "used after its release")]
    [InlineData(
        "var l = cache.RentReported(); if (!_held.Writer.TryWrite(l)) l.Dispose(); return true;",
        "returns False"
    )]
    [InlineData(
        "var l = cache.RentReported(); return _held.Writer.TryWrite(l) ? true : throw new TimeoutException();",
        "throws TimeoutException"
    )]
    [InlineData("var l = cache.RentReported(); trace.Report(l); return _held.Writer.TryWrite(l);", "reported twice")]
    public void Judge_NoticesAHarmfulEdit(string edited, string? harm)
    {
        const string Leaking = "var l = cache.RentReported(); return _held.Writer.TryWrite(l);";

        string? found = FixJudge.Harm(Program(Leaking), Program(edited), TestContext.Current.CancellationToken);

        if (harm is null)
            Assert.Null(found);
        else
            Assert.Contains(harm, found, StringComparison.Ordinal);

        static string Program(string offer) => Queue.Replace("#", offer, StringComparison.Ordinal);
    }
}
