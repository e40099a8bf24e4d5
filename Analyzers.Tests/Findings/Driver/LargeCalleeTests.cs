using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Findings.Driver;

/// <summary>A callee that is too large to run puts only those copies in doubt that it does more than borrow.</summary>
[LongTest]
public class LargeCalleeTests
{
    private static readonly string s_filler = string.Concat(Enumerable.Repeat("Console.WriteLine(1);", 1_000));

    [Fact]
    public void The_copy_that_it_borrows_stays_checked_and_the_one_that_it_releases_is_undecided() =>
        Assert.Equal(
            [FindingKind.NotReleasedOnEveryPath, FindingKind.Undecided],
            KindsIn(
                $$"""
                class C(Cache cache)
                {
                    public void M() => Large(cache.RentReported(), cache.RentReported());

                    static void Large(Lease borrowed, Lease released)
                    {
                        Console.WriteLine(borrowed.Count);
                        {{s_filler}}
                        released.Dispose();
                    }
                }
                """
            )
        );

    [Fact]
    public void Writing_plain_structs_into_an_array_only_borrows_it() =>
        Assert.Equal(
            [FindingKind.NotReleasedOnEveryPath],
            KindsIn(
                $$"""
                record struct Point(int X, int Y);

                interface IPool
                {
                    [TracksMemory(MemoryPortion.None)] Point[] Rent();
                    void Return([ReleasesMemory] Point[] points);
                }

                class C(IPool pool)
                {
                    public void M() => Large(pool.Rent());

                    static void Large(Point[] points)
                    {
                        {{s_filler}}
                        points[0] = points[1];
                    }
                }
                """
            )
        );

    [Fact]
    public void A_disposal_that_cannot_run_proves_no_second_release() =>
        Assert.Equal(
            [FindingKind.Undecided, FindingKind.Undecided],
            KindsIn(
                $$"""
                interface IPool
                {
                    [TracksMemory(MemoryPortion.None)] byte[] Rent();
                    void Return([ReleasesMemory] byte[] bytes);
                }

                readonly struct Payload(IPool pool, byte[] bytes, bool isPooled) : IDisposable
                {
                    public void Dispose()
                    {
                        {{s_filler}}
                        if (isPooled)
                            pool.Return(bytes);
                    }
                }

                class C(IPool pool)
                {
                    public void M()
                    {
                        var bytes = pool.Rent();
                        new Payload(pool, bytes, isPooled: false).Dispose();
                        pool.Return(bytes);
                    }
                }
                """
            )
        );

    private static IEnumerable<FindingKind> KindsIn(string source) =>
        Engine.Analyze(source).Select(finding => finding.Kind).Order();
}
