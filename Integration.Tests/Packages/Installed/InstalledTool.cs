using System.Diagnostics;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Packages.Tests.Builds;
using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>Installs the packed tool outside the repository. Each test has a subfolder there.</summary>
public sealed class InstalledTool : IAsyncLifetime
{
    public const string Analyzers = """<PackageReference Include="MemTrace.Analyzers" Version="*" />""";
    public const string Runtime = """<PackageReference Include="MemTrace" Version="*" />""";

    private readonly UserFolder _user = new();

    /// <summary>The test framework is the one that this build has restored, so no registry is needed.</summary>
    public static string Xunit { get; } =
        $"""<PackageReference Include="xunit.v3" Version="{typeof(FactAttribute).Assembly.GetName().Version!.ToString(3)}" />""";

    public PackageFeed Feed => new(PathOf("feed"));

    public async ValueTask InitializeAsync()
    {
        if (!LongTests.AreEnabled)
            return;
        await ReadmeInstall.FillAsync(Feed);
        Write(".config/dotnet-tools.json", """{ "version": 1, "isRoot": true, "tools": {} }""");
        await DotNetAsync(0, "tool", "install", "MemTrace.Tool", "--source", Feed.Folder);
        Write(
            "nuget.config",
            $"""
            <configuration>
              <packageSources><clear /><add key="packed" value="{Feed.Folder}" /><add key="built" value="{Repository.PackageCache}" /></packageSources>
              <packageSourceMapping>
                <packageSource key="packed"><package pattern="MemTrace*" /></packageSource>
                <packageSource key="built"><package pattern="*" /></packageSource>
              </packageSourceMapping>
            </configuration>
            """
        );
    }

    public async ValueTask DisposeAsync()
    {
        await CompilerServer.StopAsync(_user);
        _user.Dispose();
    }

    public string PathOf(string path) => Path.Combine(_user.Path, path);

    public void Write(string path, string content) => _user.Write(path, content);

    /// <summary>The project has the name of its folder. It targets .NET 11, unless the properties name a framework.</summary>
    public void WriteProject(
        string folder,
        string properties = "",
        string items = "",
        string attributes = "",
        string extension = "csproj"
    )
    {
        var framework = properties.Contains("<TargetFramework", StringComparison.Ordinal)
            ? ""
            : "<TargetFramework>net11.0</TargetFramework>";
        Write(
            $"{folder}/{Path.GetFileName(folder)}.{extension}",
            $"""
            <Project Sdk="Microsoft.NET.Sdk" {attributes}>
              <PropertyGroup><ImplicitUsings>enable</ImplicitUsings>{framework}{properties}</PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
            </Project>
            """
        );
    }

    /// <summary>The solution has all projects that are under the folder.</summary>
    public void WriteSolution(string folder)
    {
        var projects = Directory
            .GetFiles(PathOf(folder), "*.??proj", SearchOption.AllDirectories)
            .Select(project => $"""<Project Path="{Path.GetRelativePath(PathOf(folder), project)}" />""");
        Write($"{folder}/All.slnx", $"<Solution>{string.Concat(projects)}</Solution>");
    }

    public Task<string> MemTraceAsync(int exitCode, params string[] arguments) =>
        DotNetAsync(exitCode, ["memtrace", .. arguments]);

    public async Task<string> DotNetAsync(int exitCode, params string[] arguments) =>
        (await RunAsync(".", arguments)).EndedWith(exitCode).Output;

    /// <summary>Runs the SDK in a subfolder, with the shared compiler.</summary>
    internal Task<DotNetResult> RunAsync(
        string folder,
        string[] arguments,
        Action<Process>? started = null,
        Action<string>? lineWritten = null,
        Dictionary<string, string>? variables = null
    )
    {
        variables = new([.. VariablesFor("tmp"), .. variables ?? []]);
        variables["UseSharedCompilation"] = "true";
        variables["SharedCompilationId"] = CompilerServer.IdOf(_user);
        return _user.RunAsync(folder, variables, arguments, started, lineWritten);
    }

    /// <summary>Starts the tool without the SDK in between, so that a test can send it a signal.</summary>
    /// <remarks>It does not use the shared compiler, which could end with it.</remarks>
    internal (Process Process, Task<DotNetResult> Result) Start(string[] arguments, string temporaryFolder)
    {
        var assembly = Directory.GetFiles(_user.Home, "MemTrace.Tool.dll", SearchOption.AllDirectories).Single();
        Process? process = null;
        var result = _user.RunAsync(".", VariablesFor(temporaryFolder), [assembly, .. arguments], started =>
            process = started
        );
        return (process!, result);
    }

    private Dictionary<string, string> VariablesFor(string temporaryFolder)
    {
        var path = Directory.CreateDirectory(PathOf(temporaryFolder)).FullName;
        return new()
        {
            ["TMPDIR"] = path,
            ["TMP"] = path,
            ["NUGET_SCRATCH"] = PathOf("nuget-locks"),
        };
    }
}

[LongTest]
[CollectionDefinition(nameof(InstalledTool))]
public sealed class InstalledToolCollection : ICollectionFixture<InstalledTool>;
