namespace MemTrace.Analyzers.Tests.Programs;

public sealed class ProgramSampleTests
{
    private static readonly StoredProgram Added = new("Topic/File/Added.Correct", "File.cs", FirstLine: 0, Source: "");

    [Fact]
    public void NewProgram_DoesNotChangeWhichOthersRun()
    {
        var before = StoredProgram.All.Sample(oneIn: 3).ToList();

        Assert.InRange(before.Count, 1, StoredProgram.All.Length / 2);
        Assert.Equal(before, StoredProgram.All.Prepend(Added).Sample(oneIn: 3).Except([Added]));
    }

    [Fact]
    public void NameHash_IsTheSameInEachProcess() => Assert.Equal(-1353243302, Added.NameHash());
}
