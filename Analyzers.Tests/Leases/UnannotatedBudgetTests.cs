using System.Globalization;
using MemTrace.Analyzers.Tests.Holders;

namespace MemTrace.Analyzers.Tests.Leases;

/// <summary>MT1010 names the attribute that a budget lacks.</summary>
public sealed class UnannotatedBudgetTests
{
    [Theory]
    [InlineData("_used += amount;", "page.Length", true)]
    [InlineData("Interlocked.Add(ref _used, amount);", "page.Length + 24", true)]
    [InlineData("Grow(amount);", "page.Length", true)]
    [InlineData("_used = amount;", "page.Length", false)]
    [InlineData("_used -= amount;", "page.Length", false)]
    [InlineData("_used += amount;", "id", false)]
    public async Task Method_IsNamed_IfItAddsTheSizeToANumber(string body, string argument, bool isNamed)
    {
        var findings = await HolderRun.CheckAsync(
            $$"""
            public sealed class Quota
            {
                private long _used;
                public void Charge(long amount) { {{body}} }
                private void Grow(long by) => _used += by;
            }
            private readonly Queue<byte[]> _pages = []; // MT1010
            public void Keep(int id, Quota quota) { var page = cache.Bytes(id); quota.Charge({{argument}}); _pages.Enqueue(page); }
            """
        );

        var message = Assert.Single(findings).GetMessage(CultureInfo.InvariantCulture);
        Assert.Equal(isNamed, message.Contains("Quota.Charge", StringComparison.Ordinal));
        Assert.Equal(
            isNamed,
            message.Contains("add [ReportsMemory] to its parameter 'amount'", StringComparison.Ordinal)
        );
    }
}
