using System.Text.RegularExpressions;
using System.Xml.Linq;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Init;
using MemTrace.Tool.Install;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using static MemTrace.Tool.Tests.CacheSources;

namespace MemTrace.Tool.Tests.Install;

/// <summary>The files that an installation writes, without MSBuild. The repository is the folder <c>Shop</c>.</summary>
public sealed class InstallPlanTests : IDisposable
{
    private const string Mapping = """
        <configuration>
          <packageSourceMapping><packageSource key="company"><package pattern="*" /></packageSource></packageSourceMapping>
        </configuration>
        """;

    private static readonly string s_released = File.ReadAllText(
        Path.Combine(Repository.Folder, "Integration.Tests/Tool/Install/Release300.targets")
    );

    private readonly UserFolder _folder = new();

    public InstallPlanTests()
    {
        _folder.Write("Shop/.git/HEAD", "");
        _folder.Write("Shop/Core/Core.csproj", "<Project />");
        _folder.Write("Shop/App/App.csproj", "<Project />");
        _folder.Write($"packed/{ToolPackages.FileNameOf(ToolPackages.Runtime)}", "runtime");
        _folder.Write($"packed/{ToolPackages.FileNameOf(ToolPackages.Analyzers)}", "analyzers");
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task OnlyTheProjectWithALender_RequiresACache_AndASecondRunChangesNothing()
    {
        Assert.True(Plan().HasCache);
        await InstallAsync();

        Assert.Contains("<MemTraceRequiresCache>true<", Read("Shop/Core/Core.csproj"));
        Assert.Equal("<Project />", Read("Shop/App/App.csproj"));
        Assert.DoesNotContain("packageSourceMapping", Read("Shop/nuget.config"));
        Assert.Empty(Plan().Changes);
    }

    [Fact]
    public async Task FileWithThePackages_SetsOnlyTheVersion_AndALaterInstallationKeepsAnEdit()
    {
        const string File = $"Shop/{BuildFiles.PackagesFile}";
        await InstallAsync();
        var properties = XElement.Parse(Read(File)).Elements("PropertyGroup").Elements();
        Assert.Equal(
            ["MemTracePackageVersion", "_MemTracePackagesImported"],
            properties.Select(one => one.Name.LocalName)
        );

        var edited = Read(File).Replace("</PropertyGroup>", "<MemTracePools>true</MemTracePools></PropertyGroup>");
        _folder.Write(File, edited.Replace($">{ToolPackages.Version}<", ">1.0.0<"));
        await InstallAsync();

        Assert.Equal(edited, Read(File));
    }

    [Fact]
    public void WithoutALender_NoProjectRequiresACache()
    {
        var plan = Plan(source: "");

        Assert.False(plan.HasCache);
        Assert.DoesNotContain(plan.Changes, change => InputFile.IsProject(change.Path));
    }

    [Fact]
    public void EntryCache_IsACache_BeforeThePackageIsThere()
    {
        var app = Load("") with { Path = PathOf("Shop/App/App.csproj") };
        var empty = app.Compilation.SyntaxTrees.Last();
        var file = empty.WithChangedText(SourceText.From("public class Log(EntryCache cache);"));
        LoadedProject[] targets = [app with { Compilation = app.Compilation.ReplaceSyntaxTree(empty, file) }];

        Assert.True(
            new InstallPlan(InstallLayout.Of(PathOf("Shop"), [app.Path]), targets, new(targets), null).HasCache
        );
    }

    [Fact]
    public async Task AnotherVersion_IsReplaced_AndTheUsersEditsStay()
    {
        const string File = $"Shop/{BuildFiles.PackagesFile}";
        await InstallAsync();
        var edited = Read(File).Replace(">false<", ">true<");
        _folder.Write(File, edited.Replace(ToolPackages.Version, "0.1.0"));

        await InstallAsync();

        Assert.Equal(edited, Read(File));
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public async Task FileOfAnEarlierRelease_DecidesAsANewOneDoes_AndKeepsAnEdit(string newLine)
    {
        const string Packages = $"Shop/{BuildFiles.PackagesFile}";
        const string Edit =
            """<ItemGroup><PackageReference Include="Other" Condition="$([MSBuild]::VersionLessThan('$(TargetFrameworkVersion)', '8.0'))" /></ItemGroup>""";
        await InstallAsync();
        var fresh = Read(Packages);
        _folder.Write(Packages, s_released.Replace("<Project>", "<Project>" + Edit).ReplaceLineEndings(newLine));

        await InstallAsync();

        Assert.Contains(Edit, Read(Packages));
        Assert.Contains("MemTrace needs .NET 11.", Read(Packages));
        Assert.Equal(WithoutComments(fresh), WithoutComments(Read(Packages).Replace(Edit, "")));
        Assert.Equal(Read(Packages).ReplaceLineEndings(newLine), Read(Packages));
        Assert.Empty(Plan().Changes);

        static string WithoutComments(string text)
        {
            var project = XElement.Parse(text.ReplaceLineEndings("\n"));
            project.DescendantNodes().OfType<XComment>().Remove();
            return project.ToString();
        }
    }

    [Fact]
    public async Task FileWithoutTheAnalyzersPackage_LeavesNoOlderFrameworkUnchecked()
    {
        const string Packages = $"Shop/{BuildFiles.PackagesFile}";
        _folder.Write(
            Packages,
            Regex.Replace(s_released, """<PackageReference Include="MemTrace.Analyzers"[^>]*>""", "")
        );

        await InstallAsync();

        Assert.Contains("VersionGreaterThanOrEquals('$(TargetFrameworkVersion)', '8.0')", Read(Packages));
    }

    [Theory]
    [InlineData("public interface IPages { [LendsMemory] byte[] Get(int id); }")]
    [InlineData("namespace Shop { public class LogEntry; public class Log(LogEntry first); }")]
    public void OlderFramework_GetsOnlyTheAnalyzers_AndIsNamed(string source)
    {
        Assert.Equal(
            ["", "The trace needs .NET 11, so these get only the analyzers: App (netstandard2.0)."],
            InstallAdvice.AboutOlderFrameworks(PlanForOlderFramework(source))
        );
        Assert.Empty(InstallAdvice.AboutOlderFrameworks(Plan()));
    }

    [Theory]
    [InlineData("public class Log(MemoryTrace trace);")]
    [InlineData("public class Log { object _pool = typeof(MemTrace.TracedArrayPool<byte>); }")]
    [InlineData("public class Log { object _trace = MemoryTrace.Default; }")]
    public void OlderFramework_ThatCallsTheRuntime_IsRefused(string source) =>
        Assert.Contains(
            "These use its types on an older framework: App (netstandard2.0).",
            Assert.Throws<BadInputException>(() => PlanForOlderFramework(source)).Message
        );

    [Fact]
    public async Task FailedRestore_LeavesEveryFileAsItWas()
    {
        _folder.Write("Shop/App/packages.lock.json", "old");
        var before = Entries();

        var problems = await Plan()
            .ApplyAsync(() =>
            {
                Assert.NotEqual(before, Entries());
                _folder.Write("Shop/App/packages.lock.json", "new");
                return Task.FromResult<List<ProjectProblem>>([new("'dotnet restore' fails", [])]);
            });

        Assert.Single(problems);
        Assert.Equal(before, Entries());
    }

    [Fact]
    public async Task FileThatCannotBeWritten_LeavesEveryFileAsItWas()
    {
        Directory.CreateDirectory(PathOf("Shop/nuget.config"));
        var before = Entries();

        Assert.Contains("It is a folder", (await Assert.ThrowsAsync<BadInputException>(InstallAsync)).Message);
        Assert.Equal(before, Entries());
    }

    [Theory]
    [InlineData("nuget.config", true)]
    [InlineData("Shop/nuget.config", false)]
    public async Task MappingOutsideTheRepository_IsCopiedBesideOurs(string mapped, bool isCopied)
    {
        _folder.Write(mapped, Mapping);
        _folder.Write("Shop/App/NuGet.Config", "<configuration />");

        await InstallAsync();

        var config = Read("Shop/App/NuGet.Config");
        Assert.Matches(@"(?s)value=""\.\./memtrace-feed"".*pattern=""MemTrace\.\*""", config);
        Assert.Equal(isCopied, config.Contains("company", StringComparison.Ordinal));
        Assert.Empty(Plan().Changes);
    }

    [Theory]
    [InlineData("Shop/nuget.config", "<configuration", "nuget.config")]
    [InlineData("Shop/Directory.Build.targets", "<Project", "Cannot read")]
    [InlineData("Shop/MemTrace.Packages.targets", "<Project />", "does not set MemTracePackageVersion")]
    [InlineData("Other/Other.csproj", "<Project />", "Other.csproj' is outside")]
    [InlineData("Shop/Runtime/MemTrace.csproj", "<Project />", "would add it twice")]
    [InlineData(
        "Shop/nuget.config",
        "<configuration><packageSources><add key='memtrace-feed' value='other' /></packageSources></configuration>",
        "another source with the name"
    )]
    public void FileThatPreventsIt_IsNamed(string file, string content, string message)
    {
        _folder.Write(file, content);

        Assert.Contains(message, Assert.Throws<BadInputException>(() => Plan()).Message);
    }

    [Fact]
    public void Root_IsAboveTheSolution_OnlyInAGitRepository()
    {
        string[] projects = [PathOf("Shop/Core/Core.csproj")];
        Assert.Equal(PathOf("Shop"), InstallLayout.Of(PathOf("Shop/App"), projects).Root);

        Directory.Delete(PathOf("Shop/.git"), recursive: true);
        Assert.Throws<BadInputException>(() => InstallLayout.Of(PathOf("Shop/App"), projects));
    }

    private InstallPlan Plan(string source = PageCache)
    {
        var core = Load(source, "Core") with { Path = PathOf("Shop/Core/Core.csproj") };
        var lines = FileAddition.ReadExisting(core);
        core = core with
        {
            Options = AddedSettings.AddFile(core.Options, PathOf($"Shop/Core/{FileAddition.FileName}"), lines),
        };
        LoadedProject[] targets = [core, Load("", "App", core) with { Path = PathOf("Shop/App/App.csproj") }];
        var projects = Directory.GetFiles(_folder.Path, "*.csproj", SearchOption.AllDirectories);
        return new(
            InstallLayout.Of(PathOf("Shop"), projects),
            targets,
            new(targets),
            FeedFolder.From(PathOf("packed"))
        );
    }

    /// <summary>The project has the runtime from an earlier release.</summary>
    private InstallPlan PlanForOlderFramework(string source)
    {
        var library = Path.Combine(
            Repository.PackageCache,
            "netstandard.library/2.0.3/build/netstandard2.0/ref/netstandard.dll"
        );
        var code = UserProgram
            .Compile(source)
            .WithReferences(MetadataReference.CreateFromFile(library), ContractCompilation.Runtime);
        LoadedProject[] targets =
        [
            new("App", PathOf("Shop/App/App.csproj"), code, new([])) { Framework = "netstandard2.0" },
        ];
        return new(InstallLayout.Of(PathOf("Shop"), [targets[0].Path]), targets, new(targets), null);
    }

    private Task InstallAsync() => Plan().ApplyAsync(() => Task.FromResult<List<ProjectProblem>>([]));

    private List<string> Entries() =>
        [
            .. Directory
                .GetFileSystemEntries(_folder.Path, "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(path => File.Exists(path) ? $"{path}: {File.ReadAllText(path)}" : path),
        ];

    private string PathOf(string path) => Path.GetFullPath(path, _folder.Path);

    private string Read(string path) => File.ReadAllText(PathOf(path));
}
