using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>
/// Projects that install the packages from a local feed, with a package cache of their own; laid out, restored and built once a test run.
/// Their findings are read from the compiler's error log. A test that changes a project or builds it again has one of its own.
/// </summary>
public sealed class Consumers : IAsyncLifetime
{
    /// <summary>Installs <c>MemTrace</c> and nothing else.</summary>
    public const string RuntimeOnly = nameof(RuntimeOnly);

    /// <summary>Installs <c>MemTrace.Analyzers</c> with the README's command, for .NET Standard 2.0 and C# 7.3.</summary>
    public const string Library = nameof(Library);

    /// <summary>Installs <c>MemTrace.Analyzers</c> and sees the internals of <see cref="Library"/>.</summary>
    public const string Friend = nameof(Friend);

    /// <summary>Uses a library that installs <c>MemTrace</c>.</summary>
    public const string Transitive = nameof(Transitive);

    /// <summary>Sets <c>MemTraceGenerateAttributes</c> to false.</summary>
    public const string OptedOut = nameof(OptedOut);

    /// <summary>Claims to have the compiler of the .NET SDK 8.0.100.</summary>
    public const string OldCompiler = nameof(OldCompiler);

    /// <summary>Uses the repository with the README's project reference.</summary>
    public const string Clone = nameof(Clone);

    /// <summary>Has annotation files of its own, and some from a package that it uses.</summary>
    public const string Annotated = nameof(Annotated);

    /// <summary>A fault a rule that has a fix, to be fixed all in one run.</summary>
    public const string Faulty = nameof(Faulty);

    /// <summary>Installs <c>MemTrace.Analyzers</c>, sets <c>MemTracePools</c>, and has no attributes.</summary>
    public const string Pools = nameof(Pools);

    /// <summary>The example of <c>README.md</c>. Installs <c>MemTrace</c> with the README's command.</summary>
    public const string Readme = nameof(Readme);

    private const string RuntimeReference = """<ItemGroup><PackageReference Include="MemTrace" Version="*" /></ItemGroup>""";
    internal const string AnalyzersReference = """<ItemGroup><PackageReference Include="MemTrace.Analyzers" Version="*" PrivateAssets="all" /></ItemGroup>""";
    private const string LibraryReference = """<ItemGroup><ProjectReference Include="../Library/Library.csproj" /></ItemGroup>""";

    private static readonly (string, string) s_leak = ("ApplyPath.cs", ConsumerSources.LeakingApply);

    private readonly UserFolder _user = new();
    private readonly List<string> _projects = [];
    private DotNetResult _build = null!;

    public PackageFeed Feed { get; private set; } = null!;

    /// <summary>The consumer that is built in an analysis mode.</summary>
    public static string InMode(string mode) => "Mode" + mode;

    public string Folder(string consumer) => Path.Combine(_user.Path, consumer);

    /// <summary>Adds a consumer of <c>MemTrace.Analyzers</c> that is not part of the shared build.</summary>
    internal void Add(string consumer, string properties, params IEnumerable<(string Name, string Content)> files)
    {
        string project = ConsumerSources.Project($"{AnalyzersReference}<PropertyGroup>{properties}</PropertyGroup>");
        foreach ((string name, string content) in files.Append((consumer + ".csproj", project)))
            _user.Write($"{consumer}/{name}", content);
    }

    /// <summary>Runs the SDK in a consumer's folder.</summary>
    internal Task<DotNetResult> RunAsync(string consumer, params IEnumerable<string> arguments) => _user.RunAsync(consumer, arguments);

    /// <summary>The same with more environment variables.</summary>
    internal Task<DotNetResult> RunAsync(string consumer, Dictionary<string, string> environment, IEnumerable<string> arguments) => _user.RunAsync(consumer, environment, arguments);

    /// <summary>The distinct warnings and errors that the shared build gave a consumer, such as <c>warning MT1001</c>.</summary>
    internal IReadOnlyList<string> Codes(string consumer) => [.. Messages(consumer).Select(message => message.Code).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>All findings of this project's rules in a consumer, as its last build logged them.</summary>
    internal IReadOnlyList<SarifResult> Findings(string consumer, string log = "findings.sarif")
    {
        string path = Path.Combine(Folder(consumer), log);
        Assert.True(File.Exists(path), _build.Output);
        Assert.All(Messages(consumer), message => Assert.Matches(" (MT|MEMTRACE)", message.Code));
        IReadOnlyList<SarifResult> findings = SarifLog.Read(path);
        Assert.DoesNotContain(findings, finding => finding.Message.Contains(Analyzers.Paths.Members.Failures.Prefix, StringComparison.Ordinal));
        return findings;
    }

    public async ValueTask InitializeAsync()
    {
        if (!LongTests.AreEnabled)
            return;
        LayOut();
        Feed = await ReadmeInstall.CreateFeedAsync(_user);
        Feed.AddRestored("netstandard.library");
        Feed.AddRestored("microsoft.netcore.platforms");
        Feed.Add(
            "Vendor",
            ("buildTransitive/Vendor.targets", ConsumerSources.VendorTargets),
            ("buildTransitive/MemTrace.Annotations.Vendor.txt", ConsumerSources.VendorAnnotations));
        DotNetResult[] added = await Task.WhenAll(
            RunAsync(Readme, ReadmeInstall.AddRuntime(_user)), RunAsync(Library, ReadmeInstall.AddAnalyzers(_user)));
        Assert.All(added, result => result.EndedWith(0));

        // Some consumers are meant to fail, so each test checks the messages of its own.
        _build = await RunAsync(".", "build", "Consumers.slnx", "-m:2", "-tl:off", "-p:RestoreRecursive=false");
    }

    public async ValueTask DisposeAsync()
    {
        await CompilerServer.StopAsync(_user);
        _user.Dispose();
    }

    private IEnumerable<BuildMessage> Messages(string consumer) => BuildMessage.Parse(_build).Where(message => message.Project == consumer);

    private void LayOut()
    {
        _user.Write("Directory.Build.props", ConsumerSources.BuildProperties(CompilerServer.IdOf(_user)));
        LayOut(Readme, "", ("ApplyPath.cs", ReadmeTests.BranchingApply), ("Applier.cs", ReadmeTests.Example("Applier")));
        LayOut(RuntimeOnly, RuntimeReference, s_leak);
        LayOut(Transitive, """<ItemGroup><ProjectReference Include="../Readme/Readme.csproj" /></ItemGroup>""", ("Leak.cs", "namespace Transitive;\n" + ConsumerSources.LeakingApply));
        LayOut(
            Faulty, RuntimeReference + Property("MemTraceBufferCollections", "true"),
            [.. FaultySources.ByRule.Select(fault => (fault.Key + ".cs", fault.Value)), (".editorconfig", FaultySources.EditorConfiguration)]);
        LayOut(OldCompiler, RuntimeReference, s_leak, ("Directory.Build.targets", $"<Project>{Property("CompilerApiVersion", "roslyn4.8")}</Project>"));
        LayOut(OptedOut, AnalyzersReference + Property("MemTraceGenerateAttributes", "false"), ("Uses.cs", ConsumerSources.OwnVocabulary));
        LayOut(Pools, AnalyzersReference + Property("MemTracePools", "True"), ("Client.cs", AdoptionTests.Client), ("Outbox.cs", AdoptionTests.Outbox(annotated: false)));
        foreach (string mode in (string[])["Default", "Enforce"])
            LayOut(Pools + mode, AnalyzersReference + Property("MemTracePools", "True") + Property("MemTraceAnalysisMode", mode), ("Owner.cs", FaultySources.ByRule["MT2007"]));
        LayOutLibrary();
        LayOutAnnotated();
        LayOutModes();
        LayOutClone();
        _user.Write("Consumers.slnx", $"<Solution>{string.Concat(_projects.Select(name => $"<Project Path=\"{name}/{name}.csproj\" />"))}</Solution>");
    }

    private void LayOutLibrary()
    {
        _projects.Add(Library);
        _user.Write("Library/Library.csproj", ConsumerSources.Project("""<ItemGroup><InternalsVisibleTo Include="Friend" /></ItemGroup>""", "netstandard2.0"));
        _user.Write("Library/Uses.cs", ConsumerSources.OwnVocabulary);
        _user.Write("Library/Vendor.cs", ConsumerSources.Vendor);
        LayOut(Friend, AnalyzersReference + LibraryReference, ("Uses.cs", ConsumerSources.FriendUses));
    }

    private void LayOutAnnotated() => LayOut(
        Annotated,
        AnalyzersReference + LibraryReference + """
            <ItemGroup>
              <PackageReference Include="Vendor" Version="*" />
              <AdditionalFiles Include="$(MSBuildProjectDirectory)/./MemTrace.Annotations.Listed.txt" />
            </ItemGroup>
            """,
        ("Uses.cs", ConsumerSources.VendorUses),
        ("MemTrace.Annotations.txt.txt", "TracksMemory ; M:Vendor.Log.Peek(System.Int64)\n"),
        ("MemTrace.Annotation.txt", "This file is not read.\n"),
        ("Deep/memtrace.annotations.deep.TXT", "no attribute at all\n"),
        ("MemTrace.Annotations.Listed.txt", "// The next line is wrong.\nTracksMemory\n"));

    private void LayOutModes()
    {
        string[] classes = ["Unconfigured", "ByCategory", "ForAllAnalyzers", "ByRule"];
        foreach (string mode in (string[])["None", "Default", "Enforce", "Strict", "All"])
        {
            // Directory.Build.targets is imported after the package, so it is the last place where a user can set the mode.
            LayOut(
                InMode(mode),
                RuntimeReference,
                [
                    .. classes.Select(name => (name + ".cs", ConsumerSources.WarningAndSuggestion(name))),
                    ("Undecided.cs", ConsumerSources.Undecided),
                    ("Brief.cs", ConsumerSources.Brief),
                    ("MemTrace.Annotations.ByCategory.txt", "no attribute at all\n"),
                    ("MemTrace.Annotations.ForAllAnalyzers.txt", "no attribute at all\n"),
                    (".editorconfig", ConsumerSources.Severities),
                    ("Directory.Build.targets", $"<Project>{Property("MemTraceAnalysisMode", mode.ToLowerInvariant())}</Project>"),
                ]);
        }
    }

    // The repository is already built, and other tests use its output: it is neither restored nor built again.
    private void LayOutClone() => LayOut(
        Clone,
        ReadmeInstall.ProjectReference + Property("MemTraceAnalysisMode", "Enforce") + Property("BuildProjectReferences", "false") + $"""
            <ItemDefinitionGroup>
              <ProjectReference><SetConfiguration>Configuration={Repository.Configuration}</SetConfiguration></ProjectReference>
            </ItemDefinitionGroup>
            <Target Name="ListAnalyzers" BeforeTargets="CoreCompile">
              <WriteLinesToFile File="analyzers.txt" Lines="@(Analyzer->'%(Filename)')" />
            </Target>
            """ + Property("ShouldUnsetParentConfigurationAndPlatform", "false"),
        s_leak,
        ("MemTrace.Annotations.txt", "no attribute at all\n"));

    private void LayOut(string consumer, string project, params IEnumerable<(string Name, string Content)> files)
    {
        _projects.Add(consumer);
        _user.Write($"{consumer}/{consumer}.csproj", ConsumerSources.Project(project));
        foreach ((string name, string content) in files)
        {
            _user.Write($"{consumer}/{name}", content);
        }
    }

    private static string Property(string name, string value) => $"<PropertyGroup><{name}>{value}</{name}></PropertyGroup>";
}
