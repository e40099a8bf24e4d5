namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>What one run of <c>dotnet format</c> makes of a file, with the fixes of all rules.</summary>
public sealed class FormatTests
{
    private const string CaseFile = "Format";

    public static TheoryData<FixCase> Cases => FixCases.Of(CaseFile);

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task OneRun_GivesTheExpectedText_AndASecondChangesNothing(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(CaseFile), item => item.Name == named.Name);
        string expected = item.Expected is [var text] ? text : item.Sources[0];
        FixWorkspace workspace = await FixWorkspace.CreateAsync(item.Sources);
        Assert.NotEmpty(await workspace.FindingsAsync());

        await workspace.FormatAllAsync();
        Assert.Equal(expected, await workspace.TextAsync());
        await workspace.FormatAllAsync();

        Assert.Equal(expected, await workspace.TextAsync());
    }
}
