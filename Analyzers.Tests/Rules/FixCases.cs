using MemTrace.Analyzers.Tests.Support;
using System.Collections.Concurrent;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Runs the cases of the rules' fixes.</summary>
internal static class FixCases
{
    private static readonly ConcurrentDictionary<string, IReadOnlyList<FixCase>> Files = new();

    /// <summary>The rows of a rule's theory.</summary>
    public static TheoryData<FixCase> Of(string rule) => [.. LongTests.Sample(FixCaseFile.Read(rule))];

    /// <summary>Applies the fix of a case and compares the text.</summary>
    public static Task VerifyAsync(FixCase named)
    {
        // Only the names travel through the test runner.
        var item = Assert.Single(Files.GetOrAdd(named.Rule, FixCaseFile.Read), item => item.Name == named.Name);
        return item switch
        {
            { Expected: [] } => FixTest.VerifyNoneAsync(item.Rule, item.Sources[0], item.Key),
            { Scope: { } scope } => FixTest.VerifyAllAsync(item.Rule, item.Sources, item.Expected, scope, item.Key, item.AllExceptions),
            _ => FixTest.VerifyAsync(item.Rule, item.Sources, item.Expected, item.Key, item.IsProgram, item.AllExceptions),
        };
    }
}
