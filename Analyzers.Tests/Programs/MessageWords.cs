using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Programs;

/// <summary>Checks that what a message quotes is the user's code, and not a name from inside the analyzer.</summary>
internal static partial class MessageWords
{
    /// <summary>Members of .NET and the runtime that a message may name although the program does not use them yet.</summary>
    private static readonly string[] s_publicNames =
    [
        "Dispose",
        "When",
        "MemoryTrace.Report",
        "CachedEntries.Dispose",
        "EntryCache.TryCopyRange",
    ];

    public static void AssertKnownToTheReader(Diagnostic finding, StoredProgram program)
    {
        string message = finding.GetMessage(CultureInfo.InvariantCulture);

        // The origin is a member of the cache, which the program may call through other syntax, such as 'foreach'.
        // A message may also introduce a name of its own.
        string rest = Origin().Replace(message, "");

        Assert.All(Quoted().Matches(rest).Select(quoted => quoted.Groups[1].Value), name =>
            Assert.True(IsKnown(name, program.Source), $"'{name}' is not in the program: {message}")
        );
    }

    private static bool IsKnown(string quoted, string source) =>
        SyntaxFacts.GetKeywordKind(quoted) != SyntaxKind.None
        || s_publicNames.Contains(quoted)
        || IsAdvisedCall(quoted, source)
        || Letters(ExpectedFinding().Replace(source, ""))
            .Contains(Letters(TypeOrEllipsis().Replace(quoted, "")), StringComparison.Ordinal);

    /// <summary>The program lacks the call that repairs it, but must have its variables.</summary>
    private static bool IsAdvisedCall(string quoted, string source) =>
        AdvisedCall().Match(quoted) is { Success: true } call
        && call.Groups["variable"].Captures.All(variable => IsKnown(variable.Value, source));

    private static string Letters(string code) => string.Concat(code.Where(letter => !char.IsWhiteSpace(letter)));

    [GeneratedRegex(@"^(?<variable>\w+)\.(Report(\((?<variable>\w+)\))?|Dispose\(\))$")]
    private static partial Regex AdvisedCall();

    [GeneratedRegex(@"// MT\d.*")]
    private static partial Regex ExpectedFinding();

    [GeneratedRegex("from '[^']*'|'[^']*' stands for")]
    private static partial Regex Origin();

    [GeneratedRegex(@"(?<!\w)'(.+?)'(?!\w)")]
    private static partial Regex Quoted();

    /// <summary>A message puts the type before a member, and shortens long code.</summary>
    [GeneratedRegex(@"^(\w+\.|new )(?=\w+$)|(…|\.\.\.).*$")]
    private static partial Regex TypeOrEllipsis();
}
