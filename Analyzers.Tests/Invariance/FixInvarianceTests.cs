using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>Comments and blank lines change neither which fixes are offered, nor the tokens that they write.</summary>
[LongTest]
public sealed class FixInvarianceTests
{
    private static readonly int s_seed = int.TryParse(Environment.GetEnvironmentVariable("MEMTRACE_SEED"), out var seed)
        ? seed
        : 1;

    private static readonly Dictionary<string, FixCase> s_cases = AllAnalyzers
        .Severities.Keys.Where(rule => File.Exists(FixCaseFile.PathOf(rule)))
        .Order(StringComparer.Ordinal)
        .SelectMany(FixCaseFile.Read)
        .ToDictionary(item => $"{item.Rule}/{item.Name}");

    public static TheoryData<string> Cases => [.. LongTests.Thin(s_cases.Keys)];

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task EachFix_WritesTheSameTokens(string name)
    {
        var item = s_cases[name];
        var random = new Random(name.Aggregate(s_seed, (hash, letter) => hash * 31 + letter));

        var plain = await ResultsAsync(item, item.Sources);
        var commented = await ResultsAsync(item, [.. item.Sources.Select(source => Commented(source, random))]);

        Assert.Equal(plain, commented);
    }

    /// <summary>The key of each offer for the first finding, with the tokens of the project after it.</summary>
    private static async Task<string> ResultsAsync(FixCase item, IReadOnlyList<string> sources)
    {
        var workspace = await FixWorkspace.CreateAsync(sources, item.IsProgram, item.AllExceptions);
        var finding = (await workspace.FindingsAsync()).First(found => found.Id == item.Rule);
        List<string?> results = [];
        foreach (var action in await workspace.ActionsAsync(finding))
        {
            var changed = workspace.Fork();
            await changed.ApplyAsync(action);
            results.Add(action.EquivalenceKey);
            for (var file = 0; file < sources.Count; file++)
                results.Add(string.Join(' ', TokensOf(await changed.TextAsync(file)).Select(token => token.Text)));
        }

        return string.Join('\n', results);
    }

    /// <summary>Each line may get a comment at its end, and comments or a blank line below it.</summary>
    private static string Commented(string source, Random random)
    {
        var lineEnds = TokensOf(source)
            .SelectMany(token => token.TrailingTrivia)
            .Where(trivia => trivia.IsKind(SyntaxKind.EndOfLineTrivia));
        var changes = lineEnds.Select((end, index) => new TextChange(new(end.SpanStart, 0), Filler(index)));
        return SourceText.From(source).WithChanges(changes).ToString();

        string Filler(int number) =>
            random.Next(6) switch
            {
                0 => $" // Remark {number};",
                1 => $" /* Remark {number} */",
                2 => $"\n// Comment {number} {{",
                3 => $"\n\n    // Comment {number}\n",
                4 => "\n",
                _ => "",
            };
    }

    private static IEnumerable<SyntaxToken> TokensOf(string source) =>
        CSharpSyntaxTree.ParseText(source, TestCompilation.ParseOptions).GetRoot().DescendantTokens();
}
