using MemTrace.Analyzers.Rules.Reporting;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1007Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT1007");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Fact]
    public Task LenderFromAnAnnotationFile_IsChecked() =>
        RuleTest<MT1007BorrowKept>.VerifyMessagesAsync(
            """
            interface IPages
            {
                byte[] First { get; }
            }

            class C(IPages pages)
            {
                public byte[] Read()
                {
                    var page = pages.First;
                    return {|#0:page|};
                }
            }
            """,
            [
                "'page' (from 'IPages.First') is not counted: it is returned from a member without [LendsMemory]. "
                    + "Add [LendsMemory] to the member, so that all its callers are checked.",
            ],
            annotations: "LendsMemory ; IPages.First"
        );
}
