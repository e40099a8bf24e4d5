using System.Text.RegularExpressions;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Package;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Each reason for MT5001 says what would let the check succeed, in the message and on the page.</summary>
public sealed partial class RemedyTests
{
    [Fact]
    public void EachReasonInTheSource_HasARemedy()
    {
        var reasons = Directory
            .EnumerateFiles(Path.Combine(Repository.Folder, "Analyzers"), "*.*", SearchOption.AllDirectories)
            .Where(file => Path.GetExtension(file) is ".cs" or ".models")
            .SelectMany(file => Reason().Matches(File.ReadAllText(file)))
            .Select(match => match.Groups[1].Value)
            .ToList();

        Assert.Contains("it is compared by value", reasons);
        Assert.DoesNotContain(reasons, reason => Remedies.Find(reason) is null);
    }

    [Fact]
    public void EachRemedy_IsOnThePage()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Folder, "docs", "rules", "MT5001.md")).Replace("`", "");

        Assert.All(Remedies.Rows, row =>
            Assert.Contains(
                $"| {string.Join("; ", row.Phrases.Select(phrase => phrase.Trim()))} | {row.Advice}. |",
                page
            )
        );
    }

    [Fact]
    public void TheUsersNames_ChooseNoRemedy() =>
        Assert.Equal(Remedies.For("'Find' has no model"), Remedies.For("'subtract' has no model"));

    /// <summary>The string that a doubt is made from, in C# or in a model. The argument of <c>Fail</c> describes a fault.</summary>
    [GeneratedRegex(
        @"(?:\b(?:DoubtHere|Doubted|Doubt|Undecided|Unknown|Abandon)\(|OpCode\.(?:Doubt|Unknown|Abandon),|(?<!Fail\(.*)\bnew\([\w.?]*(?:[sS]ite|null),)[^""();]*""([^""]* [^""]* [^""]*)""\s*[,)]"
    )]
    private static partial Regex Reason();
}
