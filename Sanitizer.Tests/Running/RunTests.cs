using System.Text.Json.Nodes;
using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Running;
using MemTrace.Sanitizer.Testing;
using MemTrace.Sanitizer.Tests.Checking;
using MemTrace.Sanitizer.Tracking;
using MemTrace.Tour.Sdk;

namespace MemTrace.Sanitizer.Tests.Running;

public sealed class RunTests : LedgerFixture
{
    private readonly StringWriter _console = new();

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, Run.FailureExitCode)]
    public void Leak_FailsOnlyOnRequest(bool leaksAreErrors, int exitCode)
    {
        using var folder = new TemporaryFolder();
        Leak();
        Return(Rent());

        Assert.Equal(exitCode, Start(folder.Path, leaksAreErrors).Finish());
        Assert.Contains("Leak at A.cs:1: 1 of 2 rentals never returned.", _console.ToString());
    }

    [Fact]
    public void Report_HasEverySite_AndKeepsTextAsText()
    {
        const string Name = "\"}, \\ \n\t\0 é 😀";
        using var folder = new TemporaryFolder();
        Ledger.BeginTest(new TestScope(Name));
        Leak();
        byte[] array = Rent();
        Return(array);
        Return(array, OtherReturnSite);
        Ledger.EndTest(failed: true);

        Assert.Equal(Run.FailureExitCode, Start(folder.Path).Finish());

        JsonNode report = JsonNode.Parse(File.ReadAllText(Assert.Single(Directory.GetFiles(folder.Path))))!;
        Assert.Equal(1, (int?)report["formatVersion"]);
        Assert.True((bool?)report["failed"]);
        Assert.Equal(
            ["A.cs:1 2 1 1", "A.cs:2 0 0 0", "B.cs:3 0 0 0", "B.cs:4 0 0 0"],
            report["sites"]!
                .AsArray()
                .Select(site => $"{site!["file"]}:{site["line"]} {site["rented"]} {site["returned"]} {site["leaked"]}")
        );
        Assert.Equal(4, (int?)report["faults"]?[0]?["secondReturn"]?["line"]);
        Assert.Equal(Name, (string?)report["failedTests"]?[0]?["test"]);
    }

    [Fact]
    public void ReportThatCannotBeWritten_FailsTheRun()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Combine(folder.Path, "file");
        File.WriteAllText(file, "");

        Assert.Equal(Run.FailureExitCode, Start(file).Finish());
        Assert.Contains("could not be written", _console.ToString());
        Assert.Contains(file, _console.ToString());
    }

    [Fact]
    public void FaultOutsideOfTests_IsPrintedAtOnce_AndOnce()
    {
        Run run = Start("unused");
        for (int i = 0; i < 2; i++)
        {
            Return(new byte[16]);
            run.PrintNewFaults();
        }

        Assert.Equal(
            "MemTrace sanitizer: Foreign array returned at A.cs:2. It was never rented, or a library has returned it already.",
            _console.ToString().Trim()
        );
    }

    [Fact]
    public void StatusFile_IsLockedUntilItHasTheVerdict()
    {
        using var folder = new TemporaryFolder();
        Run run = Start(folder.Path, statusFolder: folder.Path);
        string status = Assert.Single(Directory.GetFiles(folder.Path));
        Assert.Throws<IOException>(() => File.ReadAllText(status));
        Return(new byte[16]);

        Assert.Equal(0, run.Finish());
        Assert.Equal(StatusFile.Failed, File.ReadAllLines(status)[^1]);
        Assert.Empty(_console.ToString());
    }

    [Fact]
    public void SummaryFile_HasTheTotalsInItsName()
    {
        using var folder = new TemporaryFolder();
        Leak();

        string? path = Start(folder.Path).WriteSummary();

        Assert.EndsWith(".0-faults.1-leaking-site.txt", path);
        Assert.Contains("Leak at A.cs:1", File.ReadAllText(path!));
    }

    [Fact]
    public void RunWithoutSites_SaysWhereThePackageIsNeeded() =>
        Assert.Contains("each project that rents", RunSummary.Write(new Ledger().CreateReport(), "App", "report.json"));

    private Run Start(string reports, bool leaksAreErrors = false, string? statusFolder = null) =>
        new(Ledger, new Settings("App", "net11.0", leaksAreErrors, reports), _console, statusFolder);
}
