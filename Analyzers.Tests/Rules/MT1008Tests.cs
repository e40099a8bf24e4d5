using MemTrace.Analyzers.Rules.Reporting;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1008Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT1008");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Fact]
    public Task OnlyPayloadOfTheCache_IsReported() =>
        RuleTest<MT1008PayloadCopied>.VerifyMessagesAsync(
            """
            class C(EntryCache cache)
            {
                public void Send(LogEntry proposed, Stream peer)
                {
                    cache.TryGetEntry(1, out var entry);
                    var payload = {|#0:entry.Data.ToArray()|};
                    peer.Write(payload);
                    peer.Write(proposed.Data.ToArray());
                }
            }
            """,
            [
                "'payload' (from 'EntryCache.TryGetEntry' through 'ReadOnlyMemory.ToArray') is a copy of cached payload that is not counted. "
                    + "Read the payload in place, or count the length of the copy.",
            ]
        );
}
