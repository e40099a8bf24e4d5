using MemTrace.Tool.Testing;
using static MemTrace.Tool.Tests.CheckedSources;

namespace MemTrace.Tool.Tests;

public sealed class TestReportTests
{
    /// <summary>The name of the method in the undecided call of <see cref="Reader"/>.</summary>
    private static readonly PoolSite s_site = new("ArrayPool.Rent", PathOf("App/Reader.cs"), 6, 45);

    [Theory]
    [InlineData(0, 0, 0, 0, "not reached")]
    [InlineData(2, 2, 2, 0, "reached and returned: 4 rentals")]
    [InlineData(3, 3, 2, 1, "leaked: 2 of 6 rentals never returned")]
    [InlineData(2, 2, 1, 0, "reached without a result: 2 of 4 rentals still in use at the end, or returned unseen")]
    [InlineData(1, 0, 0, 0, "reached without a result: the sanitizer did not check its calls")]
    public async Task Sums_what_the_test_processes_saw_at_an_undecided_site(
        int calls,
        int rented,
        int returned,
        int leaked,
        string expected
    )
    {
        var report = new SanitizerReport(
            1,
            false,
            [],
            [s_site with { Calls = calls, Rented = rented, Returned = returned, Leaked = leaked }]
        );
        Assert.StartsWith(
            $"Calls of Rent that the analysis could not check:\n  App/Reader.cs(6,22): {expected}\n\nThe analysis has left 1 call of Rent to the tests: ",
            await PrintAsync(0, report, report)
        );
    }

    [Fact]
    public async Task A_leak_elsewhere_on_the_line_is_not_that_of_the_undecided_site()
    {
        var other = s_site with { Column = 90, Calls = 1, Rented = 1, Leaked = 1, Samples = [new("Tests.Drops")] };
        var text = await PrintAsync(0, new SanitizerReport(1, false, [], [other]));

        Assert.Contains("App/Reader.cs(6,22): not reached: no test loaded this code, or the sanitizer is off", text);
        Assert.Contains(
            "other calls of Rent:\n  App/Reader.cs(6,90): leaked: 1 of 1 rental never returned, in Tests.Drops",
            text
        );
    }

    [Fact]
    public async Task A_site_whose_array_is_returned_twice_does_not_pass_for_returned()
    {
        var fault = new PoolFault(
            "secondReturn",
            s_site,
            s_site with
            {
                Line = 7,
            },
            s_site with
            {
                Line = 8,
            },
            "Tests.Twice"
        );
        var text = await PrintAsync(
            1,
            new SanitizerReport(1, true, [fault], [s_site with { Calls = 1, Rented = 1, Returned = 1 }])
        );

        Assert.Contains("App/Reader.cs(8,45): second return, rented at App/Reader.cs(6,45), in Tests.Twice", text);
        Assert.Contains("App/Reader.cs(6,22): misused: second return", text);
        Assert.Contains("The test run failed", text);
    }

    [Fact]
    public async Task Says_that_no_test_ran() =>
        Assert.StartsWith("The sanitizer wrote no report, because no test ran.", await PrintAsync(0));

    private static async Task<string> PrintAsync(int exitCode, params SanitizerReport[] reports)
    {
        var result = await SolutionAsync(Reader);
        return TextOf(output => new TestReport(result, new(exitCode, reports, "reports"), output).Write());
    }
}
