using MemTrace.Analyzers.Rules.Releasing;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT2008Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT2008");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Fact]
    public Task Message_GivesBothSides() =>
        RuleTest<MT2008CounterMismatch>.VerifyMessagesAsync(
            """
            class C
            {
                private readonly Dictionary<string, byte[]> _rows = [];

                [CountsMemory]
                private long _bytes;

                public void Add(string key, byte[] value)
                {
                    _rows.Add(key, value);
                    _bytes += key.Length + value.Length;
                }

                public void Remove(string key)
                {
                    if ({|#0:_rows.Remove(key, out var old)|})
                        _bytes -= old.Length;
                }
            }
            """,
            [
                "'_bytes' does not match its collection: an element of size 'key.Length + value.Length' leaves '_rows', "
                    + "and 'value.Length' is subtracted ('value' stands for the element). Change the counter by the size of each element that enters or leaves.",
            ]
        );
}
