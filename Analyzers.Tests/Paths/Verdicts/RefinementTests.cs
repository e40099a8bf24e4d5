using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Verdicts;

/// <summary>What a long member gets, where a coarse or sliced exploration has to stand.</summary>
[LongTest]
public class RefinementTests
{
    private static readonly string s_branches = string.Concat(
        Enumerable
            .Range(0, 150)
            .Select(i => $"if (_options[{i}] > limit) _flags.Add({i}); else limit += _options[{i}];")
    );

    [Fact]
    public void A_leak_behind_many_unrelated_branches_is_found() =>
        Assert.Equal(
            [FindingKind.NotReleasedOnEveryPath],
            KindsIn("var lease = cache.RentReported();", "if (n > 0) lease.Dispose();")
        );

    [Fact]
    public void Many_unrelated_branches_leave_no_doubt() =>
        Assert.Empty(KindsIn("var lease = cache.RentReported();", "lease.Dispose();"));

    [Fact]
    public void A_slice_keeps_the_tests_that_compute_a_flag() =>
        Assert.DoesNotContain(
            KindsIn(
                "var lease = cache.RentReported(); var isSmall = n >= 0 && n < 2; if (isSmall) lease.Dispose();",
                "if (n < 0 || n >= 2) lease.Dispose();"
            ),
            kind => kind != FindingKind.Undecided
        );

    private static IEnumerable<FindingKind> KindsIn(string before, string after) =>
        Engine
            .Analyze(
                $$"""
                class C(Cache cache)
                {
                    readonly int[] _options = new int[200];
                    readonly List<int> _flags = [];

                    public void M(int n, int limit)
                    {
                        {{before}}
                        {{s_branches}}
                        {{after}}
                    }
                }
                """
            )
            .Select(finding => finding.Kind);
}
