using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>A <c>Try…</c> method with <c>[ReportsMemory]</c> counts only if it returns true.</summary>
[LongTest]
public sealed class ImpliedRefusalTests
{
    private static readonly (string Declaration, string Call)[] s_budgets =
    [
        ("public interface Budget { bool TryCharge([REPORTS] long size); REFUND; }", "budget.TryCharge(bytes.Length)"),
        (
            "public interface Budget { ValueTask<bool> TryChargeAsync([REPORTS] long size); REFUND; }",
            "await budget.TryChargeAsync(bytes.Length)"
        ),
        (
            """
            public interface IBudget { bool TryCharge([ReportsMemory(When = true)] long size); REFUND; }
            public abstract class Budget : IBudget { public abstract bool TryCharge([REPORTS] long size); public abstract REFUND; }
            """,
            "budget.TryCharge(bytes.Length)"
        ),
        (
            """
            public sealed class Budget
            {
                long _used;
                public bool TryCharge([REPORTS] long size) { if (_used + size > 1000) return false; _used += size; return true; }
                public REFUND => _used -= size;
            }
            """,
            "budget.TryCharge(bytes.Length)"
        ),
    ];

    private static readonly string[] s_sources = ["log.Next()", "cache.Bytes(1)"];

    private static readonly string[] s_callers =
    [
        "if (!(CALL)) return; WORK",
        "if (CALL) { WORK }",
        "bool isCharged = CALL; if (!isCharged) throw new InvalidOperationException(); WORK",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(60))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task RefusedCharge_OwesNothing_AndAGrantedOneIsOwedBack(int seed)
    {
        var random = new Random(seed);
        var (budget, call) = Pick(s_budgets);
        var caller = $"byte[] bytes = {Pick(s_sources)}; {Pick(s_callers).Replace("CALL", call)}";
        var correct = caller.Replace(
            "WORK",
            "try { await peer.WriteAsync(bytes, token); } finally { budget.Refund(bytes.Length); }"
        );
        var faulty = caller.Replace("WORK", "await peer.WriteAsync(bytes, token); budget.Refund(bytes.Length);");

        foreach (var attribute in (string[])["ReportsMemory(When = true)", "ReportsMemory"])
        {
            Assert.Empty(await WarningsAsync(budget.Replace("REPORTS", attribute), correct));
            Assert.Equal(["MT2001"], await WarningsAsync(budget.Replace("REPORTS", attribute), faulty));
        }

        T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
    }

    [Fact]
    public async Task MethodWithAnotherName_CountsWhateverItReturns() =>
        Assert.Equal(
            ["MT2001"],
            await WarningsAsync(
                "public interface Budget { bool Charge([ReportsMemory] long size); REFUND; }",
                "byte[] bytes = log.Next(); if (budget.Charge(bytes.Length)) budget.Refund(bytes.Length);"
            )
        );

    private static async Task<string[]> WarningsAsync(string budget, string code)
    {
        var source = $$"""
            {{HolderRun.Cache}}
            public interface ILog { [TracksMemory] byte[] Next(); }
            {{budget.Replace("REFUND", "void Refund([ReleasesMemory] long size)")}}
            public sealed class Sender(ICache cache, ILog log, Budget budget)
            {
                public async Task SendAsync(Stream peer, CancellationToken token) { {{code}} }
            }
            """;
        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));
        return [.. findings.Where(one => one.DefaultSeverity >= DiagnosticSeverity.Warning).Select(one => one.Id)];
    }
}
