using System.Globalization;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A message about a copy from the runtime's <c>EntryCache</c> names the call that repairs it.</summary>
[LongTest]
public sealed class RuntimeCallTests
{
    private const string Copy = "using var batch = cache.CopyRange(1, 9);";

    [Theory]
    [InlineData("MT1001", Copy, "Count the copy with 'memory.Report(batch)', or transfer its ownership.")]
    [InlineData("MT1002", Copy + "if (flag) memory.Report(batch);", "with 'memory.Report(batch)' on every path")]
    [InlineData("MT1003", Copy + "memory.Add(batch.DanglingBytes);", "whole copy with 'memory.Report(batch)' instead.")]
    [InlineData(
        "MT1004",
        Copy + "memory.Report(batch); memory.Report(batch);",
        "single call of 'memory.Report(batch)'."
    )]
    [InlineData("MT1005", Copy + "memory.Add(batch.Count);", "with 'memory.Report(batch)', in place of a number.")]
    [InlineData("MT1006", Copy + "await Task.Yield(); memory.Report(batch);", "first, with 'memory.Report(batch)'.")]
    [InlineData(
        "MT1007",
        Copy + "memory.Report(batch); Last = batch[0];",
        "An entry or view of 'batch' (from 'EntryCache.CopyRange') is kept after that copy is released"
    )]
    [InlineData("MT1009", Copy + "memory.Add(batch.TotalBytes);", "itself with 'memory.Report(batch)', so that")]
    [InlineData(
        "MT2001",
        "var batch = cache.CopyRange(1, 9); memory.Report(batch);",
        "with 'using' or 'batch.Dispose()' on every path"
    )]
    [InlineData("MT2001", Copy + "memory.Add(batch.TotalBytes);", "with 'memory.Report(batch)' in place of the number")]
    public async Task Message_NamesTheVariablesInScope(string rule, string body, string advice) =>
        Assert.Contains(
            advice,
            await MessageAsync(rule, $"public LogEntry Last; public async Task Run(bool flag) {{ {body} }}"),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("public void Run(MemoryTrace other) { " + Copy + " }", "MemoryTrace.Report")]
    [InlineData("public static void Run(EntryCache cache) { " + Copy + " }", "MemoryTrace.Report")]
    [InlineData("public static void Run(EntryCache cache, MemoryTrace own) { " + Copy + " }", "own.Report(batch)")]
    [InlineData("public void Run() { " + Copy + " var later = new MemoryTrace(\"later\"); }", "memory.Report(batch)")]
    [InlineData("public class Inner(EntryCache cache) { public void Run() { " + Copy + " } }", "MemoryTrace.Report")]
    [InlineData("public void Run() { cache.CopyRange(1, 9).Dispose(); }", "memory.Report")]
    [InlineData("public void Run() { CachedEntries[] all = [cache.CopyRange(1, 9)]; }", "memory.Report")]
    public async Task Call_HasOnlyVariablesThatItCanUse(string member, string call) =>
        Assert.Contains($" with '{call}',", await MessageAsync("MT1001", member), StringComparison.Ordinal);

    [Fact]
    public async Task CopyThatArrivesCounted_IsNotToBeReported() =>
        Assert.EndsWith(
            "Count it only once.",
            await MessageAsync(
                "MT1004",
                "public void Run([OwnsMemory(MemoryPortion.None)] CachedEntries batch) { memory.Report(batch); batch.Dispose(); }"
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task OwnedField_IsToBeDisposed() =>
        Assert.EndsWith(
            "Release its content with '_page.Dispose()' by the time that its object is disposed, or remove the attribute.",
            await MessageAsync(
                "MT3004",
                """
                public sealed class Cursor([OwnsMemory(MemoryPortion.None)] CachedEntries page) : IDisposable
                {
                    [OwnsMemory(MemoryPortion.None)] private readonly CachedEntries _page = page;
                    public void Dispose() { }
                }
                """
            ),
            StringComparison.Ordinal
        );

    private static async Task<string> MessageAsync(string rule, string members)
    {
        var program = UserProgram.Compile($"public class Store(EntryCache cache, MemoryTrace memory) {{ {members} }}");
        var findings = await AllAnalyzers.RunAsync(program, new AnalyzerOptions([]));
        return Assert.Single(findings, finding => finding.Id == rule).GetMessage(CultureInfo.InvariantCulture);
    }
}
