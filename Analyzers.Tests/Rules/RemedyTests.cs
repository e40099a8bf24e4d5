using System.Globalization;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Programs;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Each reason for MT5001 says what would let the check succeed, in the message and on the page.</summary>
public sealed class RemedyTests
{
    [Fact]
    public void EachRemedy_IsOnThePage()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Folder, "docs", "contributing", "remedies.md"))
            .Replace("`", "");

        Assert.All(Enum.GetValues<Remedy>(), remedy => Assert.Contains($"| {Remedies.For(remedy)}. |", page));
    }

    [Theory]
    [InlineData("Amounts/UnprovedMismatches/OnlyTheConstructorFillsAMiss.Correct", "Look the key up")]
    [InlineData("Async/KnownChannels/UnboundedAndNeverCompleted.Correct", "Test the result of the write")]
    [InlineData("Async/KnownChannels/ReaderReturnsTheBuffers.Correct", "Complete the channel")]
    public async Task TheMessage_HasTheRemedyOfItsDoubt(string program, string advice)
    {
        var finding = Assert.Single(await StoredProgram.Named(program).AnalyzeAsync());

        Assert.Contains(advice, finding.GetMessage(CultureInfo.InvariantCulture));
    }
}
