using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Runs fixed code against the real cache and trace.</summary>
[LongTest]
public sealed class FixRuntimeTests
{
    private const int Entries = 10;
    private const int PayloadBytes = 100_000;

    [Theory]
    [InlineData("MT1001", "held();")]
    [InlineData(
        "MT1002",
        "if (first < 0) trace.Add(copy.TotalBytes); held(); if (first < 0) trace.Subtract(copy.TotalBytes);"
    )]
    [InlineData("MT1003", "trace.Add(copy.DanglingBytes); held();")]
    [InlineData(
        "MT1003",
        "trace.Add(copy.DanglingBytes); if (first < 0) trace.Add(copy.NonDanglingBytes); held(); GC.KeepAlive(copy);"
    )]
    [InlineData("MT1003", "long bytes = copy.DanglingBytes; trace.Add(bytes); held(); trace.Subtract(bytes);")]
    [InlineData(
        "MT1003",
        "long bytes = copy.DanglingBytes; trace.Add(bytes); try { held(); } finally { trace.Subtract(bytes); }"
    )]
    [InlineData(
        "MT1003",
        "long bytes = copy.DanglingBytes; trace.Add(bytes); held(); trace.Subtract(bytes); Thread.Yield();"
    )]
    [InlineData(
        "MT1003",
        "long bytes = copy.DanglingBytes; trace.Add(bytes); held(); GC.KeepAlive(bytes); copy.Dispose();"
    )]
    [InlineData("MT1004", "trace.Add(copy.TotalBytes); trace.Report(copy); held(); copy.Dispose();")]
    [InlineData("MT1005", "trace.Add(copy.Count); held();")]
    [InlineData("MT1005", "trace.Add(copy.Count); held(); trace.Subtract(copy.Count);")]
    [InlineData("MT1005", "trace.Add((int)copy.TotalBytes); held(); copy.Dispose();")]
    [InlineData(
        "MT1009",
        "long bytes = copy.TotalBytes; trace.Add(bytes); held(); trace.Subtract(bytes); copy.Dispose();"
    )]
    [InlineData("MT2001", "trace.Add(copy.TotalBytes); held(); copy.Dispose();")]
    [InlineData("MT2001", "trace.Report(copy); held();")]
    public async Task EveryAction_CountsSharedPayloadOnceAndReleasesTheCopy(string rule, string body)
    {
        FixWorkspace faulty = await FixWorkspace.CreateAsync([Program(body)]);
        Diagnostic finding = Assert.Single(await faulty.FindingsAsync(), finding => finding.Id == rule);
        IReadOnlyList<CodeAction> actions = await faulty.ActionsAsync(finding);
        (long Held, long After, int Unreleased) expected = Measure(Correct);
        Assert.InRange(expected.Held, expected.After + 1, Entries * PayloadBytes * 1.1);

        Assert.NotEmpty(actions);
        foreach (CodeAction action in actions)
        {
            FixWorkspace workspace = faulty.Fork();
            await workspace.ApplyAsync(action);
            if (action != actions[0] && await workspace.WarningsAsync() is not [])
                continue;
            Assert.Equal(expected, Measure(await LoadAsync(workspace)));
        }
    }

    private static string Program(string body) =>
        $$"""
            public static class Apply
            {
                public static void Run(EntryCache cache, MemoryTrace trace, long first, Action held)
                {
                    CachedEntries copy = cache.CopyRange(first, first + {{Entries}});
                    {{body}}
                }
            }
            """;

    private static void Correct(EntryCache cache, MemoryTrace trace, long first, Action held)
    {
        using CachedEntries copy = cache.CopyRange(first, first + Entries);
        trace.Report(copy);
        held();
    }

    /// <summary>The bytes in the trace while the copy is held and afterwards, and the copies that are never released.</summary>
    private static (long Held, long After, int Unreleased) Measure(Action<EntryCache, MemoryTrace, long, Action> run)
    {
        var trace = new MemoryTrace("store");
        using var cache = new EntryCache(trace, new EntryCacheOptions { MaxIdleBytes = 0 });
        cache.Append([
            .. Enumerable.Range(1, Entries).Select(index => new LogEntry(index, 1, 0, new byte[PayloadBytes])),
        ]);
        long held = 0;
        run(cache, trace, 1, () => held = trace.TotalBytes);
        return (held, trace.TotalBytes, cache.UnreleasedCopies);
    }

    private static async Task<Action<EntryCache, MemoryTrace, long, Action>> LoadAsync(FixWorkspace workspace)
    {
        Assembly assembly = await workspace.LoadAsync();
        return assembly
            .GetType("Apply")!
            .GetMethod("Run")!
            .CreateDelegate<Action<EntryCache, MemoryTrace, long, Action>>();
    }
}
