using MemTrace.Analyzers.Rules.Releasing;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT2006Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT2006");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Fact]
    public Task CountersFromAnAnnotationFile_AreNamed() =>
        RuleTest<MT2006WrongTrace>.VerifyMessagesAsync(
            """
            class C(Cache cache)
            {
                private long _reads;
                private long _writes;

                public void Read()
                {
                    var batch = cache.Take();
                    _reads += batch.TotalBytes;
                    {|#0:_writes -= batch.TotalBytes|};
                }
            }
            """,
            [
                "'batch' (from 'Cache.Take') is released from a different trace than it was counted in: it is added to '_reads' and subtracted from '_writes'. "
                    + "Use the same trace for both.",
            ],
            annotations: "CountsMemory ; C._reads\nCountsMemory ; C._writes"
        );
}
