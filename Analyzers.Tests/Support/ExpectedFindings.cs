using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Compares findings with comments such as <c>// MT1001</c> or <c>// MT1001, MT2001</c> at the end of a line.</summary>
internal static partial class ExpectedFindings
{
    /// <summary>The findings that the comments ask for, such as "MT1001 in line 7".</summary>
    public static string[] In(string source) =>
        Describe(
            source
                .Split('\n')
                .SelectMany((text, line) => Comment().Match(text).Groups["id"].Captures.Select(id => (id.Value, line)))
        );

    /// <summary>Fails the test unless each finding has a comment and each comment has a finding.</summary>
    public static void AssertMatch(string source, IReadOnlyCollection<Diagnostic> findings)
    {
        string[] expected = In(source);
        string[] actual = Describe(
            findings.Select(finding => (finding.Id, finding.Location.GetLineSpan().StartLinePosition.Line))
        );
        Assert.True(
            expected.SequenceEqual(actual),
            $"Expected [{string.Join(", ", expected)}] but found [{string.Join(", ", actual)}].\n"
                + string.Join('\n', findings)
        );
    }

    private static string[] Describe(IEnumerable<(string Id, int Line)> findings) =>
        [
            .. findings
                .OrderBy(finding => finding.Line)
                .ThenBy(finding => finding.Id, StringComparer.Ordinal)
                .Select(finding => $"{finding.Id} in line {finding.Line + 1}"),
        ];

    [GeneratedRegex(@"// (?<id>MT\d{4})(, (?<id>MT\d{4}))*")]
    private static partial Regex Comment();
}
