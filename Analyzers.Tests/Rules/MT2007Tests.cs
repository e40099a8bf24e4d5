namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT2007Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT2007");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);
}
