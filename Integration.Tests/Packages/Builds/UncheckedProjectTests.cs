using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>Runs the targets of MT4004 without an SDK. One process builds all cases.</summary>
public sealed class UncheckedProjectTests
{
    private const string Off = "<RunAnalyzers>false</RunAnalyzers>";
    private const string LevelZero = "<WarningLevel>0</WarningLevel>";
    private const string OffInBuilds = "<RunAnalyzersDuringBuild>false</RunAnalyzersDuringBuild>";

    private static readonly (string Name, string GivenMode, string Properties, string Expected)[] s_cases =
    [
        ("Off", "Enforce", Off, "error"),
        ("OffInBuilds", "strict", OffInBuilds, "error"),
        ("ModeInFile", "", Off + "<MemTraceAnalysisMode>Enforce</MemTraceAnalysisMode>", "message"),
        ("OnAgain", "Enforce", OffInBuilds + "<RunAnalyzers>true</RunAnalyzers>", ""),
        ("OtherMode", "All", Off, ""),
        ("Tests", "Enforce", Off + "<IsTestProject>true</IsTestProject>", ""),
        ("Editor", "Enforce", Off + "<DesignTimeBuild>true</DesignTimeBuild>", ""),
        ("Suppressed", "Enforce", Off + "<NoWarn>CS1591;\n MT4004,CS0436</NoWarn>", ""),
        ("LevelZero", "Enforce", LevelZero, "warning"),
        (
            "LevelZeroAsError",
            "Enforce",
            LevelZero + "<MSBuildTreatWarningsAsErrors>true</MSBuildTreatWarningsAsErrors>",
            "warning"
        ),
        ("LevelZeroOtherMode", "Default", LevelZero, ""),
        ("LacksPackage", "Enforce", "<Below>Ann's (1)</Below>", "error"),
        ("HasPackage", "Enforce", "<Below>Ann's (1)</Below><List>Low.list</List>", ""),
        ("LacksAnnotations", "Enforce", "<Below>Plain</Below>", ""),
    ];

    [Fact, LongTest]
    public async Task Severity_DependsOnTheCauseAndOnWhereTheModeIsSet()
    {
        using UserFolder user = new();
        user.Write("Ann's (1)/Caching/MemTrace.Annotations.Pages.txt", "");
        user.Write("Plain/bin/MemTrace.Annotations.txt", "");
        foreach (var one in s_cases)
            user.Write($"Cases/{one.Name}.proj", Project(one.Properties, user.Path));
        var builds =
            from one in s_cases
            let given = one.GivenMode is "" ? "" : "MemTraceAnalysisMode=" + one.GivenMode
            select $"""<MSBuild Projects="Cases/{one.Name}.proj" Properties="{given}" ContinueOnError="ErrorAndContinue" />""";
        user.Write("All.proj", $"""<Project><Target Name="All">{string.Concat(builds)}</Target></Project>""");

        var output = (await user.RunAsync(".", "msbuild", "-m:1", "-tl:off")).EndedWith(1).Output;

        Assert.DoesNotMatch("error (?!MT4004)", output);
        Assert.All(s_cases, one =>
            Assert.Equal(one.Expected, Regex.Match(output, $@"\b{one.Name}\.proj ?: (\w+) MT4004").Groups[1].Value)
        );
        Assert.Contains("Project 'OffInBuilds' is not checked, because RunAnalyzersDuringBuild is false.", output);
        Assert.Contains("Project 'Low' is not checked", output);
    }

    private static string Project(string properties, string folder) =>
        $"""
            <Project>
              <PropertyGroup><Language>C#</Language><CompilerApiVersion>roslyn5.12</CompilerApiVersion>{properties}</PropertyGroup>
              <ItemGroup Condition="'$(Below)' != ''">
                <ReferencePath Include="Low.dll" ReferenceSourceTarget="ProjectReference" MemTraceList="$(List)"
                               MSBuildSourceProjectFile="{folder}/$(Below)/Low.csproj" />
              </ItemGroup>
              <Target Name="CoreCompile" />
              <Import Project="{Repository.Folder}/CodeFixes/buildTransitive/MemTrace.Analyzers.targets" />
            </Project>
            """;
}
