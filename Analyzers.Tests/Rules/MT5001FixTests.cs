namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A member that gives a rented buffer to callers out of sight can get the attribute that has them checked.</summary>
public sealed class MT5001FixTests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT5001");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);
}
