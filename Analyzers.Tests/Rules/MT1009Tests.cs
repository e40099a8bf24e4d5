using MemTrace.Analyzers.Rules.Reporting;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1009Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT1009");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Fact]
    public Task OnlyATraceThatAcceptsTheCopy_IsReported() =>
        RuleTest<MT1009ReportedAsNumber>.VerifyMessagesAsync(
            """
            class C(Cache cache)
            {
                public void Count(Trace ofBatches, MemoryTrace ofEntries)
                {
                    var batch = cache.Take();
                    ofBatches.Add({|#0:batch.TotalBytes|});
                    ofEntries.Add(cache.Take().TotalBytes);
                }
            }
            """,
            [
                "'batch' (from 'Cache.Take') is counted as a number. "
                    + "Count the copy itself, so that shared payload is counted once.",
            ]
        );
}
