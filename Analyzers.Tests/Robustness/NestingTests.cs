using System.Text;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Robustness;

/// <summary>Code that is nested, long or recursive beyond what anybody writes ends neither in a stack overflow nor in a crash.</summary>
[LongTest]
public sealed class NestingTests
{
    private const int Depth = 200;

    [Theory]
    [InlineData("if (flag) {", "}")]
    [InlineData("{", "}")]
    [InlineData("while (flag) {", "}")]
    [InlineData("do {", "} while (flag);")]
    [InlineData("for (;flag;) {", "}")]
    [InlineData("foreach (var item# in new int[2]) {", "}")]
    [InlineData("try {", "} finally { }")]
    [InlineData("try {", "} catch (IOException) { throw; }")]
    [InlineData("lock (cache) {", "}")]
    [InlineData("using (new MemoryStream()) {", "}")]
    [InlineData("switch (number) { case 1: {", "} break; }")]
    [InlineData("checked {", "}")]
    [InlineData("unchecked {", "}")]
    [InlineData("void Local#() {", "}")]
    public void Statement_NestedDeep_NeverHidesALoss(string opening, string closing) => Assert.NotEmpty(Engine.Analyze(Method(
        $"{Repeat(opening, numbered: true)} Sink.Use(batch.Count); {Repeat(closing)}")));

    [Theory]
    [InlineData("(", "1", ")")]
    [InlineData("-(", "number", ")")]
    [InlineData("(flag ? ", "1", " : 2)")]
    [InlineData("(1 + ", "number", ")")]
    [InlineData("Math.Abs(", "batch.Count", ")")]
    [InlineData("(number switch { 1 => ", "1", ", _ => 2 })")]
    [InlineData("((int?)", "1", " ?? 2)")]
    [InlineData("(new int[] { ", "1", " }[0])")]
    [InlineData("new ValueTuple<int, int>(", "1", ", 2).Item1")]
    [InlineData("number = ", "1", "")]
    [InlineData("new Func<int>(() => ", "batch.Count", ")()", 40)]
    [InlineData("(true && flag ? 1 : ", "number", ")")]
    [InlineData("(number is > 3 ? ", "1", " : 2)")]
    public void Expression_NestedDeep_GetsNoWarning(string opening, string core, string closing, int depth = Depth) => AssertNoWarning(Method(
        $"number = {Repeat(opening, depth: depth)}{core}{Repeat(closing, depth: depth)}; trace.Report(batch);"));

    [Fact]
    public void Copy_ThroughDeeplyNestedConditions_IsStillFollowed()
    {
        var findings = Engine.Analyze(Method($"Sink.Use({Repeat("(flag ? batch : ")}batch{Repeat(")")}); trace.Report(batch);"));
        Assert.Empty(findings);
    }

    [Fact]
    public void Method_OfFiveThousandLines_IsFollowed()
    {
        var text = new StringBuilder();
        for (var line = 0; line < 5_000; line++)
            text.AppendLine(line % 50 == 0 ? $"var batch{line} = cache.Take(); trace.Report(batch{line});" : $"number += {line};");
        Assert.Empty(Engine.Analyze(Method(text + "trace.Report(batch);")));
    }

    [Fact]
    public void Method_OfFiveThousandLinesWithOneLoss_ReportsIt()
    {
        var text = new StringBuilder();
        for (var line = 0; line < 5_000; line++)
            text.AppendLine(line == 2_500 ? "Sink.Use(cache.Take().Count);" : $"number += {line};");
        Assert.Single(Engine.Analyze(Method(text + "trace.Report(batch);")));
    }

    [Theory]
    [InlineData("trace.Report(one);", false)]
    [InlineData("if (flag) trace.Report(one);", true)]
    public void Method_OfManyLoopsThatCount_IsRightOrUndecided(string report, bool isFaulty)
    {
        var text = new StringBuilder();
        for (var copy = 0; copy < 150; copy++)
        {
            text.AppendLine($"{{ var one = cache.Take(); number += one.Count; if (Sink.Flag()) number++; {(copy == 100 ? report : "trace.Report(one);")}");
            text.AppendLine("foreach (var record in one) number += (int)record.Term; Sink.Use(number); }");
        }

        var source = Method(text + "trace.Report(batch);");
        if (isFaulty)
            Assert.NotEmpty(Engine.Analyze(source));
        else
            AssertNoWarning(source);
    }

    [Fact]
    public void Methods_InACycle_GetNoWarning()
    {
        var text = new StringBuilder("class Subject { public void Run(Cache cache, Trace trace) { M0(cache.Take(), trace, 9); }");
        for (var index = 0; index < Depth; index++)
            text.AppendLine($"private void M{index}(Batch batch, Trace trace, int left) {{ if (left == 0) trace.Report(batch); else M{(index + 1) % Depth}(batch, trace, left - 1); }}");
        AssertNoWarning(text.Append('}').ToString());
    }

    [Fact]
    public void LocalFunctions_CallingEachOther_GetNoWarning() => AssertNoWarning(Method("""
        void Even(int left) { if (left > 0) Odd(left - 1); else trace.Report(batch); }
        void Odd(int left) { if (left > 0) Even(left - 1); else trace.Report(batch); }
        Even(number);
        """));

    private static void AssertNoWarning(string source) =>
        Assert.All(Engine.Analyze(source), finding => Assert.Equal(FindingKind.Undecided, finding.Kind));

    private static string Method(string statements) =>
        $"class Subject {{ public void Run(Cache cache, Trace trace, bool flag, int number) {{ var batch = cache.Take(); {statements} }} }}";

    private static string Repeat(string part, bool numbered = false, int depth = Depth)
    {
        var text = new StringBuilder();
        for (var level = 0; level < depth; level++)
            text.Append(numbered ? part.Replace("#", level.ToString(System.Globalization.CultureInfo.InvariantCulture), StringComparison.Ordinal) : part).Append(' ');
        return text.ToString();
    }
}
