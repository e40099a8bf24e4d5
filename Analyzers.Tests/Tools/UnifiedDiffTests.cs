using MemTrace.Tool.Fixing;

namespace MemTrace.Analyzers.Tests.Tools;

public sealed class UnifiedDiffTests
{
    /// <summary>A bar stands for the end of a line.</summary>
    [Theory]
    [InlineData("", "a|", "@@ -0,0 +1,1 @@|+a|")]
    [InlineData("a|b|", "", "@@ -1,2 +0,0 @@|-a|-b|")]
    [InlineData("a\r|b\r|", "a\r|c\r|d\r|", "@@ -1,2 +1,3 @@| a\r|-b\r|+c\r|+d\r|")]
    [InlineData("a", "a|", @"@@ -1,1 +1,1 @@|-a|\ No newline at end of file|+a|")]
    [InlineData("1|2|3|4|5|6|z|", "a|1|2|3|4|5|6|", "@@ -1,7 +1,7 @@|+a| 1| 2| 3| 4| 5| 6|-z|")]
    [InlineData("1|2|3|4|5|6|7|z|", "a|1|2|3|4|5|6|7|", "@@ -1,3 +1,4 @@|+a| 1| 2| 3|@@ -5,4 +6,3 @@| 5| 6| 7|-z|")]
    public void Hunks_HaveThreeLinesOfContext(string before, string after, string hunks) =>
        Assert.Equal(
            "--- a/A.cs|+++ b/A.cs|" + hunks,
            UnifiedDiff.Of("A.cs", before.Replace('|', '\n'), after.Replace('|', '\n')).Replace('\n', '|')
        );
}
