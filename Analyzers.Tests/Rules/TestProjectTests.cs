using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A test project gets no finding about counts or holders in its own code.</summary>
public sealed class TestProjectTests
{
    internal const string Faults = $$"""
        {{HolderRun.Cache}}
        public class Tests(ICache pages, Cache cache)
        {
            readonly List<byte[]> _seen = [], _kept = [];
            [CountsMemory] long _idle;
            public int Copy() => cache.Take().Count;
            public void Undecided() { _seen.Add(pages.Get(1).Data); _idle += 8; }
            public void Holder() => _kept.Add(pages.Get(2).Data);
            [TracksMemory] public void Misplaced() { }
        }
        """;

    [Theory]
    [InlineData(null, null, "MT1001 MT1010 MT3003 MT5001")]
    [InlineData("true", null, "MT3003")]
    [InlineData(null, "xunit.v3.core", "MT3003")]
    [InlineData("false", "nunit.framework", "MT1001 MT1010 MT3003 MT5001")]
    public async Task Project_IsATestByItsProperty_OrElseByItsFramework(string? isTest, string? framework, string rules)
    {
        var workspace = await FixWorkspace.CreateAsync([Faults]);
        if (isTest is not null)
            workspace.Set("IsTestProject", isTest);
        if (framework is not null)
            workspace.Reference(HolderRun.Project(framework, "").ToMetadataReference());

        Assert.Equal(rules, IdsOf(await workspace.FindingsAsync()));
    }

    [Theory]
    [InlineData("MT1001")]
    [InlineData("MT1010")]
    public async Task OwnSeverityInEditorConfig_TurnsOnlyThatRuleOn(string rule)
    {
        var workspace = await FixWorkspace.CreateAsync([Faults]);
        workspace.Set("IsTestProject", "true");
        workspace.Configure(rule, "warning");

        Assert.Equal($"{rule} MT3003", IdsOf(await workspace.FindingsAsync()));
    }

    private static string IdsOf(IEnumerable<Diagnostic> findings) =>
        string.Join(' ', findings.Select(finding => finding.Id).Distinct().Order(StringComparer.Ordinal));
}
