using System.Text.Json.Nodes;
using MemTrace.Tour.Sdk;
using static MemTrace.Sanitizer.Tests.Package.UserSolution;

namespace MemTrace.Sanitizer.Tests.Package;

[ReleaseTest]
public sealed class RunnerTests(UserSolution solution)
{
    public static TheoryData<string> Projects => [.. TestProject.All.Select(project => project.Name)];

    public static TheoryData<string> Runners => ["Xunit2OnVSTest", "Xunit3OnPlatform"];

    [Theory]
    [MemberData(nameof(Projects))]
    public async Task CorrectTests_Pass_AndTheLeakIsReported(string project)
    {
        DotNetResult run = await TestAsync(project, ["Correct"]);

        run.Passed();
        string summary = run.Output;
        if (TestProject.Named(project).UsesPlatform)
        {
            run.Passed("0-faults.1-leaking-site.txt");
            summary = File.ReadAllText(solution.ReportFile(project, "*.txt"));
        }

        Assert.Contains($"Leak at {Place("leak")}: 1 of 1 rental", summary);
        JsonNode sample = solution.Report(project)["sites"]![0]!["samples"]![0]!;
        Assert.Equal("Correct.Leaks", (string?)sample["test"]);
        Assert.Equal(["Buffers.Leak", "Correct.Leaks"], sample["stack"]!.AsArray().GetValues<string>());
    }

    [Theory]
    [MemberData(nameof(Projects))]
    public async Task FaultyTests_Fail_WithTheirPlaces(string project)
    {
        DotNetResult run = await TestAsync(project, ["Correct", "Faulty"]);

        run.Failed(
            "3 faults, 1 leaking site",
            $"Second return at {Place("other return")}. The array was rented at {Place("rent")} and first returned at {Place("return")}.",
            $"{Place("return")}, rented at {Place("rent")}, in 1 test such as Faulty.ReadsLate"
        );
        Assert.Matches(@"(?i)failed: +4\b", run.Output);
        Assert.Equal(
            [
                "foreignArray Faulty.ReturnsForeignArray",
                "secondReturn Faulty.ReturnsTwice",
                "writeAfterReturn Faulty.WritesLate",
            ],
            solution.Report(project)["faults"]!.AsArray().Select(fault => $"{fault!["kind"]} {fault["test"]}").Order()
        );
    }

    [Theory]
    [MemberData(nameof(Runners))]
    public async Task Leak_FailsTheRunOnRequest(string project) =>
        (await TestAsync(project, ["Correct"], "-p:MemTraceSanitizeLeaks=error")).Failed("0 faults, 1 leaking site");

    [Theory]
    [MemberData(nameof(Runners))]
    public async Task FaultAfterTheLastTest_FailsTheRun(string project) =>
        (await TestAsync(project, ["Cleanup"])).Failed("Write after the return", $"and returned at {Place("return")}");

    [Theory]
    [InlineData("Xunit2OnVSTest", "MEMTRACE12")]
    [InlineData("Xunit3OnPlatform", "Exit code")]
    public async Task LostReport_FailsTheRun(string project, string message) =>
        (await TestAsync(project, ["Killed"])).Failed(message);

    [Fact]
    public async Task TestThatOptsOut_AllocatesNothing() =>
        (await TestAsync("Xunit2OnVSTest", ["Allocation"])).Passed("reached 1 of");

    [Fact]
    public async Task TerminalLogger_ShowsTheSummary() =>
        (await TestAsync("Xunit2OnVSTest", ["Correct"], "-tl:on")).Passed($"Leak at {Place("leak")}");

    [Fact]
    public async Task ReportFolder_CanBeChosen()
    {
        (await TestAsync("Xunit2OnVSTest", ["Correct"], "-p:MemTraceSanitizeReports=../Ann's #1 é")).Passed();

        Assert.Single(Directory.GetFiles(solution.PathOf("Ann's #1 é")));
    }

    [Fact]
    public async Task Solution_GetsAVerdictForEachProject()
    {
        string[] projects = ["Library", "Xunit2OnVSTest", "NUnitOnVSTest"];
        string entries = string.Concat(projects.Select(name => $"<Project Path='{name}/{name}.csproj' />"));
        solution.Write("Both.slnx", $"<Solution>{entries}</Solution>");

        DotNetResult run = await solution.RunAsync(".", "test", Sanitize, "--filter", "Correct|Cleanup");

        run.Failed("MEMTRACE11: MemTrace sanitizer, Xunit2OnVSTest: 1 fault,", "NUnitOnVSTest: 0 faults");
    }

    /// <summary>Only the first run of a project builds it.</summary>
    private Task<DotNetResult> TestAsync(string project, string[] classes, params string[] options)
    {
        string[] build = File.Exists(solution.PathOf($"{project}/bin/Debug/net11.0/{project}.dll"))
            ? ["--no-build"]
            : [];
        return solution.RunAsync(
            project,
            ["test", Sanitize, .. build, .. options, .. TestProject.Named(project).Filter(classes)]
        );
    }
}
