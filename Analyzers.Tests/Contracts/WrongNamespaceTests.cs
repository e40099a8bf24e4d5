namespace MemTrace.Analyzers.Tests.Contracts;

[LongTest]
public sealed class WrongNamespaceTests
{
    [Theory]
    [InlineData("/app", "Contoso.Journal.Replay()", "MT4001")]
    [InlineData("/app", "M:Contoso.Data.Storage.V1.Journal.Replay", "MT4001")]
    [InlineData("/app", "Contoso.Journal.Replay(string)", "MT4002")]
    [InlineData("/app", "Contoso.Journal.Truncate()", "MT4002")]
    [InlineData("/shared", "Contoso.Journal.Replay()", "MT4002")]
    [InlineData("/app/packages/contoso/1.0.0/build", "Contoso.Journal.Replay()", "MT4002")]
    public async Task A_line_is_a_mistake_if_the_project_owns_both_the_file_and_such_a_member(
        string folder,
        string member,
        string rule
    )
    {
        var findings = VendorProject.Source.AnalyzeAsync(
            [new TextFile($"{folder}/MemTrace.Annotations.txt", $"TracksMemory ; {member}")],
            ("ProjectDir", "/app/"),
            ("TargetFrameworks", "net11.0")
        );

        Assert.Equal(rule, await findings.IdsAsync());
    }
}
