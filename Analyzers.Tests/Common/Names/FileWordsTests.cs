using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis.CSharp;
using Xunit;

namespace MemTrace.Analyzers.Tests.Common.Names;

public class FileWordsTests
{
    [Theory]
    [InlineData("Take(Take);", "Take", new[] { 0, 5 })]
    [InlineData("x = Take", "Take", new[] { 4 })]
    [InlineData(@"@Take(\u0054ak\u0065);", "Take", new[] { 0, 6 })]
    [InlineData("Größe();", "Größe", new[] { 0 })]
    [InlineData("/* Take */ Take();", "Take", new[] { 11 })]
    [InlineData("F($\"Take{Take}\");", "Take", new[] { 9 })]
    [InlineData("x = new();", "new", new[] { 4 })]
    [InlineData("x[y[0]] = '[';", "[", new[] { 1, 3 })]
    public void Finds_each_token_once_and_in_order(string source, string word, int[] positions) =>
        Assert.Equal(positions, Find(source, word));

    [Theory]
    [InlineData("Taken(_Take, Take2);")]
    [InlineData("F(\"Take\"); // Take")]
    [InlineData("#if NEVER\nTake();\n#endif")]
    [InlineData("")]
    public void Finds_only_whole_words_in_code(string source) => Assert.Empty(Find(source, "Take"));

    [Fact]
    public void Tells_words_with_one_hash_apart() => Assert.Equal([3], Find("Aa(BB);", "BB"));

    private static IEnumerable<int> Find(string source, string word) =>
        FileWords.Of(CSharpSyntaxTree.ParseText(source))[word].Select(token => token.SpanStart);
}
