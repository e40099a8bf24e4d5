using System.Text.Json.Nodes;
using MemTrace.Tour.Sdk;

[assembly: AssemblyFixture(typeof(MemTrace.Sanitizer.Tests.Package.UserSolution))]

namespace MemTrace.Sanitizer.Tests.Package;

/// <summary>A temporary folder whose projects install the packed package, into a package cache of their own.</summary>
public sealed class UserSolution : IAsyncLifetime
{
    public const string Sanitize = "-p:MemTraceSanitize=true";
    public const string AnalyzersPackage =
        $"""<PackageReference Include="MemTrace.Analyzers" Version="{Version}" PrivateAssets="all" />""";

    // No other cache has this version.
    private const string Version = "0.0.0-sanitizer-tests";

    private readonly TemporaryFolder _folder = new();

    private static string Programs => Path.Combine(Repository.Folder, "Sanitizer.Tests", "Package", "Programs");

    /// <summary>The projects share a compiler process that nobody else uses.</summary>
    private string CompilerPipe => Path.GetFileName(_folder.Path) + "-compiler";

    /// <summary>The file and line in the library that has this comment.</summary>
    public static string Place(string comment)
    {
        string file = Path.Combine(Programs, "Library", "Buffers.cs");
        return $"{file}:{File.ReadLines(file).Index().Single(line => line.Item.EndsWith($"// {comment}")).Index + 1}";
    }

    public async ValueTask InitializeAsync()
    {
        if (!LongTests.AreWhole)
            return;

        string[] pack =
        [
            "pack",
            "CodeFixes",
            "--no-build",
            "-c",
            Repository.Configuration,
            "-o",
            PathOf("feed"),
            $"-p:PackageVersion={Version}",
            $"-p:NuspecOutputPath={PathOf("nuspec")}",
            "-m:1",
        ];
        (
            await DotNet.RunAsync(Repository.Folder, packageCache: null, pack, TestContext.Current.CancellationToken)
        ).EndedWith(0);
        Write(
            "Directory.Build.props",
            $"""
            <Project>
              <PropertyGroup>
                <RestoreAdditionalProjectSources>{PathOf("feed")}</RestoreAdditionalProjectSources>
                <RestoreAdditionalProjectFallbackFolders>{Repository.PackageCache}</RestoreAdditionalProjectFallbackFolders>
                <RestorePackagesPath>{PathOf("packages")}</RestorePackagesPath>
                <UseSharedCompilation>true</UseSharedCompilation>
                <SharedCompilationId>{CompilerPipe}</SharedCompilationId>
                <NuGetAudit>false</NuGetAudit>
                <NoWarn>NU1603</NoWarn>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
                <RunAnalyzers>false</RunAnalyzers>
                <SatelliteResourceLanguages>en</SatelliteResourceLanguages>
              </PropertyGroup>
            </Project>
            """
        );
        AddLibrary("Library");
        foreach (TestProject project in TestProject.All)
            AddTests(project);
    }

    public async ValueTask DisposeAsync()
    {
        string[] shutdown = [Repository.CompilerServer, $"-pipename:{CompilerPipe}", "-shutdown"];
        if (LongTests.AreWhole)
            await DotNet.RunAsync(_folder.Path, packageCache: null, shutdown, CancellationToken.None);
        _folder.Dispose();
    }

    public string PathOf(string path) => Path.Combine(_folder.Path, path);

    public void Write(string path, string content)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(path))!);
        File.WriteAllText(PathOf(path), content);
    }

    public void UsePlatform(string project) =>
        Write($"{project}/global.json", """{ "test": { "runner": "Microsoft.Testing.Platform" } }""");

    /// <summary>Adds a signed library that has an outer build and is packed by every build.</summary>
    public void AddLibrary(string name) =>
        AddProject(
            name,
            ["Library"],
            $"""
            <PropertyGroup>
              <TargetFrameworks>netstandard2.0</TargetFrameworks>
              <SignAssembly>true</SignAssembly>
              <AssemblyOriginatorKeyFile>{Repository.Folder}/Sanitizer/Checker/StrongName.snk</AssemblyOriginatorKeyFile>
              <GeneratePackageOnBuild>true</GeneratePackageOnBuild>
            </PropertyGroup>
            <ItemGroup>{AnalyzersPackage}<PackageReference Include="System.Memory" Version="4.5.5" /></ItemGroup>
            """
        );

    public void AddExecutable(string name, string[] programs, string xml) =>
        AddProject(
            name,
            programs,
            $"<PropertyGroup><TargetFramework>net11.0</TargetFramework><OutputType>Exe</OutputType></PropertyGroup>{xml}"
        );

    /// <summary>Adds a project that compiles these folders of Programs.</summary>
    public void AddProject(string name, string[] programs, string xml)
    {
        string sources = string.Join(';', programs.Select(program => Path.Combine(Programs, program, "*.cs")));
        Write(
            $"{name}/{name}.csproj",
            $"""<Project Sdk="Microsoft.NET.Sdk">{xml}<ItemGroup><Compile Include="{sources}" /></ItemGroup></Project>"""
        );
    }

    /// <summary>The one report of the last command.</summary>
    public JsonNode Report(string project) => JsonNode.Parse(File.ReadAllText(ReportFile(project, "*.json")))!;

    public string ReportFile(string project, string pattern) =>
        Assert.Single(Directory.GetFiles(ReportFolder(project), pattern));

    /// <summary>Runs the SDK in the folder of a project.</summary>
    internal Task<DotNetResult> RunAsync(string project, params string[] arguments)
    {
        if (Directory.Exists(ReportFolder(project)))
            Directory.Delete(ReportFolder(project), recursive: true);

        // These processes end before compiling their methods again pays off.
        Dictionary<string, string> environment = new()
        {
            ["DOTNET_TieredPGO"] = "0",
            ["DOTNET_TC_CallCountThreshold"] = "0x2000",
        };
        return DotNet.RunAsync(
            PathOf(project),
            packageCache: null,
            arguments,
            TestContext.Current.CancellationToken,
            environment: environment
        );
    }

    private string ReportFolder(string project) => PathOf($"{project}/bin/Debug/net11.0/memtrace-reports");

    private void AddTests(TestProject project)
    {
        IEnumerable<string> packages = project
            .Packages.Select(package => package.Split('/'))
            .Select(parts => $"""<PackageReference Include="{parts[0]}" Version="{parts[1]}" />""");
        AddExecutable(
            project.Name,
            ["Tests"],
            $"""
            <PropertyGroup>
              <DefineConstants>{project.Symbol}</DefineConstants>
              <EnableNUnitRunner>{project.UsesPlatform}</EnableNUnitRunner>
              <EnableMSTestRunner>{project.UsesPlatform}</EnableMSTestRunner>
            </PropertyGroup>
            <ItemGroup>{AnalyzersPackage}{string.Concat(
                packages
            )}<ProjectReference Include="../Library/Library.csproj" /></ItemGroup>
            """
        );
        if (project.UsesPlatform)
            UsePlatform(project.Name);
    }
}
