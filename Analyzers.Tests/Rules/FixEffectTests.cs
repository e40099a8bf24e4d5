using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>What a fix may delete, and what it may compute earlier.</summary>
public sealed class FixEffectTests
{
    [Theory]
    [InlineData("bytes.AsSpan(1);", true)]
    [InlineData("text.AsSpan().Trim();", true)]
    [InlineData("bytes.Sum(one => one);", true)]
    [InlineData("bytes.Sum(Twice);", true)]
    [InlineData("bytes.Sum(Next);", false)]
    [InlineData("bytes.CopyTo(bytes.AsSpan(1));", false)]
    [InlineData("bytes.AsSpan().Sort();", false)]
    [InlineData("text.AsSpan().ToUpperInvariant(chars);", false)]
    [InlineData("text.TryCopyTo(chars);", false)]
    [InlineData("int.TryParse(text, out total);", false)]
    [InlineData("Convert.ToBase64CharArray(bytes, 0, 1, chars, 0);", false)]
    public async Task LibraryCall_IsPureOnlyIfItWritesNothing(string code, bool expected)
    {
        var (source, statement) = await LastStatementAsync(code);

        Assert.Equal(expected, new Purity(source, TestContext.Current.CancellationToken).IsPure(statement));
    }

    [Theory]
    [InlineData("int count = 0; slots[count++] = Next(1);", true)]
    [InlineData("int Count = 0; slots[Count++] = Next(1);", true)]
    [InlineData("byte count = 0; slots[count++] = Next(count);", false)]
    [InlineData("slots[total++] = Next(1);", false)]
    [InlineData("ref int count = ref total; slots[count++] = Next(1);", false)]
    [InlineData("int count = 0; Func<int> read = () => count; slots[count++] = read();", false)]
    public async Task Value_MovesBeforeAnIncrementOnlyIfItCannotSeeIt(string code, bool expected)
    {
        var (source, statement) = await LastStatementAsync(code);
        ExpressionSyntax value = ((AssignmentExpressionSyntax)statement.Expression).Right;

        Assert.Equal(expected, Effects.CanRunBefore(value, statement, source.Model));
    }

    private static async Task<(AnalyzedDocument, ExpressionStatementSyntax)> LastStatementAsync(string code)
    {
        string program = $$"""
            class C
            {
                int total;
                int Next(byte step) => total += step;
                static int Twice(byte value) => 2 * value;
                void Run(byte[] bytes, char[] chars, int[] slots, string text) { {{code}} }
            }
            """;
        FixWorkspace workspace = await FixWorkspace.CreateAsync([program]);
        Assert.Empty(await workspace.ProblemsAsync());
        AnalyzedDocument source = (await AnalyzedDocument.OfAsync(workspace.Document(0), CancellationToken.None))!;
        return (source, source.Root.DescendantNodes().OfType<ExpressionStatementSyntax>().Last());
    }
}
