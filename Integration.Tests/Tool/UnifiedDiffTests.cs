using System.Diagnostics;
using System.Text;
using MemTrace.Tool;
using MemTrace.Tour.Sdk;

namespace MemTrace.Tool.Tests;

public sealed class UnifiedDiffTests
{
    /// <summary>A bar stands for the end of a line.</summary>
    [Theory]
    [InlineData("a\r|b\r|", "a\r|c\r|d\r|", "@@ -1,2 +1,3 @@| a\r|-b\r|+c\r|+d\r|")]
    [InlineData("a", "a|", @"@@ -1,1 +1,1 @@|-a|\ No newline at end of file|+a|")]
    [InlineData("1|2|3|4|5|6|z|", "a|1|2|3|4|5|6|", "@@ -1,7 +1,7 @@|+a| 1| 2| 3| 4| 5| 6|-z|")]
    [InlineData("1|2|3|4|5|6|7|z|", "a|1|2|3|4|5|6|7|", "@@ -1,3 +1,4 @@|+a| 1| 2| 3|@@ -5,4 +6,3 @@| 5| 6| 7|-z|")]
    public void Hunks_HaveThreeLinesOfContext(string before, string after, string hunks) =>
        Assert.Equal(
            "--- a/A.cs|+++ b/A.cs|" + hunks,
            UnifiedDiff.Of("A.cs", before.Replace('|', '\n'), after.Replace('|', '\n')).Replace('\n', '|')
        );

    [Fact]
    public void GitApply_TakesTheDiff_OfAnyTwoTexts()
    {
        string[] lines = ["a\n", "b\n", "c\n", "ö\r\n", "\n", " \n", "-- a\n", "\\ b\n", "a\rb\n", "\uFEFF\n"];
        using var folder = new TemporaryFolder();
        var patch = new StringBuilder();
        Dictionary<string, string> expected = [];
        for (var seed = 0; seed < 300; seed++)
        {
            var (random, name) = (new Random(seed), $"File {seed}.cs");
            var old = random.GetItems(lines, random.Next(40));
            var edited = old.Select(line => random.Next(10) > 0 ? line : Lines()).Append(Lines());
            var (before, after) = (string.Concat(old) + Unended(), string.Concat(edited) + Unended());
            File.WriteAllText(Path.Combine(folder.Path, name), before);
            patch.Append(UnifiedDiff.Of(name, before, after));
            expected[Path.Combine(folder.Path, name)] = after;

            string Lines() => string.Concat(random.GetItems(lines, random.Next(3)));

            string Unended() => random.GetItems(["", "", "a", "a\r"], 1)[0];
        }

        File.WriteAllText(Path.Combine(folder.Path, "patch"), patch.ToString());
        string[] arguments = ["-c", "core.autocrlf=false", "apply", "--whitespace=nowarn", "patch"];
        var git = Process.RunAndCaptureText(
            new ProcessStartInfo("git", arguments)
            {
                WorkingDirectory = folder.Path,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        );

        Assert.Equal("", git.StandardError);
        Assert.All(expected, file => Assert.Equal(Encoding.UTF8.GetBytes(file.Value), File.ReadAllBytes(file.Key)));
    }
}
