using System.Text.RegularExpressions;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>Runs the file that <c>init --install</c> writes, without an SDK or a restore. One process builds all cases.</summary>
public sealed class PackagesFileTests
{
    private const string Enforce = "<MemTraceAnalysisMode>Enforce</MemTraceAnalysisMode>";
    private const string Net10 = "<TargetFrameworkVersion>v10.0</TargetFrameworkVersion>";

    private static readonly (string Name, string Properties, string Package, bool Fails)[] s_cases =
    [
        ("Ordinary", "", "MemTrace", false),
        ("Gate", Enforce, "MemTrace", true),
        ("Strict", "<MemTraceAnalysisMode>strict</MemTraceAnalysisMode>", "MemTrace", true),
        ("Net12", "<TargetFrameworkVersion>v12.0</TargetFrameworkVersion>", "MemTrace", false),
        ("Net10", Net10, "MemTrace.Analyzers", false),
        ("GateOnNet10", Enforce + Net10, "MemTrace.Analyzers", true),
        ("Restored", Enforce + "<_MemTraceAnalyzerFolder>analyzers/</_MemTraceAnalyzerFolder>", "MemTrace", false),
        ("WithoutPackage", Enforce + "<UsingMicrosoftNETSdk>false</UsingMicrosoftNETSdk>", "", false),
        ("OptedOut", Enforce + "<Excluded>All</Excluded>", "MemTrace", false),
        ("WithoutBuildFiles", Enforce + "<Excluded>build;buildTransitive</Excluded>", "MemTrace", true),
        ("Tests", Enforce + "<IsTestProject>true</IsTestProject>", "MemTrace", false),
        ("Editor", Enforce + "<DesignTimeBuild>true</DesignTimeBuild>", "MemTrace", false),
        ("Suppressed", Enforce + "<NoWarn>CS1591;\n mt4004,CS0436</NoWarn>", "MemTrace", false),
    ];

    [Fact, LongTest]
    public async Task FrameworkChoosesThePackage_AndAGateNeedsItRestored()
    {
        using UserFolder user = new();
        foreach (var one in s_cases)
            user.Write($"Cases/{one.Name}.csproj", Project(one.Properties));
        user.Write(
            "All.proj",
            """
            <Project>
              <ItemGroup><Case Include="Cases/*.csproj" /></ItemGroup>
              <Target Name="All"><MSBuild Projects="%(Case.Identity)" Targets="CoreCompile" ContinueOnError="ErrorAndContinue" /></Target>
            </Project>
            """
        );

        var output = (await user.RunAsync(".", "msbuild", "-m:1", "-tl:off")).EndedWith(1).Output;

        Assert.DoesNotMatch("error (?!MT4004)", output);
        Assert.All(s_cases, one =>
        {
            Assert.Contains($"[{one.Name} gets {one.Package}]", output);
            Assert.Equal(one.Fails, Regex.IsMatch(output, $@"\b{one.Name}\.csproj ?: error MT4004"));
        });
    }

    private static string Project(string properties) =>
        $"""
            <Project>
              <PropertyGroup>
                <UsingMicrosoftNETSdk>true</UsingMicrosoftNETSdk>
                <TargetFramework>any</TargetFramework>
                <TargetFrameworkIdentifier>.NETCoreApp</TargetFrameworkIdentifier>
                <TargetFrameworkVersion>v11.0</TargetFrameworkVersion>
                {properties}
              </PropertyGroup>
              <ItemGroup Condition="'$(Excluded)' != ''"><PackageReference Include="MemTrace" ExcludeAssets="$(Excluded)" /></ItemGroup>
              <Target Name="Show" BeforeTargets="MemTraceCheckRestore"><Message Importance="high" Text="[$(MSBuildProjectName) gets @(PackageReference)]" /></Target>
              <Target Name="CoreCompile" />
              <Import Project="{Repository.Folder}/Tools/Tool/Install/MemTrace.Packages.targets" />
            </Project>
            """;
}
