using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>Builds App, which references Storage, which references Queues. No project has a whole chain in its own source.</summary>
[Collection(PackageCollection.Name), ReleaseTest]
public sealed class FollowReferencesTests(Consumers consumers)
{
    private const string OutboxFile = "Queues/Out; box.cs";
    private const string Keeps = "_pending.Enqueue(bytes);";

    private const string Cache = """
        public sealed class Cache
        {
            private readonly Dictionary<int, byte[]> _entries = new();

            public byte[] Get(int key) => _entries[key];

            public void Send(int key, IOutbox outbox) => outbox.Send(Get(key));
        }
        """;

    [Fact]
    public async Task Body_EditedInTheLowestProject_FailsTheNextBuild()
    {
        string solution = Create("Follower's edit", Outbox(""));
        Assert.Empty(await BuildAsync(solution));

        Write(solution, OutboxFile, Outbox(Keeps));

        BuildMessage finding = Assert.Single(await BuildAsync(solution, "--no-restore"));
        Assert.Equal(("Storage", "error MT1010"), (finding.Project, finding.Code));
        Assert.Contains("_pending", finding.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChainThroughLibraries_FailsTheGate_WithNoExecutable()
    {
        string solution = Create("FollowerLibrary", Outbox(Keeps));
        Write(solution, "App/App.csproj", ConsumerSources.Project(Consumers.AnalyzersReference + Reference("Storage")));
        Write(
            solution,
            "App/Program.cs",
            "public class Top { public void Run(Cache cache) => cache.Send(1, new Outbox()); }"
        );

        BuildMessage finding = Assert.Single(await BuildAsync(solution));

        Assert.Equal("error MT1010", finding.Code);
    }

    [Fact]
    public async Task Severity_SetInTheLowestProject_AppliesAndNothingCompilesAgain()
    {
        string solution = Create("FollowerSeverity", Outbox(Keeps));
        Write(solution, "Queues/.editorconfig", "[*.cs]\ndotnet_diagnostic.MT1010.severity = warning");

        Assert.Equal("warning MT1010", Assert.Single(await BuildAsync(solution)).Code);
        Assert.Empty(await BuildAsync(solution));
    }

    [Fact]
    public async Task AnnotationFile_WithAWrongLine_IsReportedOnlyByItsProject()
    {
        string solution = Create("FollowerTypo", Outbox(""));
        Write(solution, "Storage/MemTrace.Annotations.Wrong.txt", "no attribute at all");

        BuildMessage finding = Assert.Single(await BuildAsync(solution, "-p:MemTraceAnalysisMode=All"));

        Assert.Equal(("Storage", "warning MT4001"), (finding.Project, finding.Code));
    }

    [Fact]
    public async Task GeneratedFile_IsListedUntilItIsStale()
    {
        const string Generated = "RegexGenerator.g.cs";
        string solution = Create("FollowerGenerated", Outbox(""));
        string list = consumers.Folder(solution + "/Storage/obj/Debug/net11.0/memtrace/Storage.list");
        Write(
            solution,
            "Storage/Keys.cs",
            """
            using System.Text.RegularExpressions;
            partial class Keys { [GeneratedRegex("a+")] public static partial Regex Valid(); }
            """
        );
        Assert.Empty(await BuildAsync(solution));
        Assert.Contains(Generated, File.ReadAllText(list), StringComparison.Ordinal);

        Write(solution, "Storage/Keys.cs", "");

        Assert.Empty(await BuildAsync(solution, "--no-restore"));
        Assert.DoesNotContain(Generated, File.ReadAllText(list), StringComparison.Ordinal);
    }

    private static string Outbox(string body) =>
        $$"""
            public interface IOutbox
            {
                void Send(byte[] bytes);
            }

            public sealed class Outbox : IOutbox
            {
                private readonly Queue<byte[]> _pending = new();

                public void Send(byte[] bytes) { {{body}} }
            }
            """;

    private string Create(string solution, string outbox)
    {
        AddProject("Queues", "");
        AddProject("Storage", Reference("Queues"));
        AddProject("App", Reference("Storage") + "<PropertyGroup><OutputType>Exe</OutputType></PropertyGroup>");
        Write(solution, OutboxFile, outbox);
        Write(solution, "Storage/Cache.cs", Cache);
        Write(solution, "Storage/MemTrace.Annotations.txt", "LendsMemory ; Cache.Get");
        Write(solution, "App/Program.cs", "new Cache().Send(1, new Outbox());");
        return solution;

        void AddProject(string name, string content) =>
            Write(solution, $"{name}/{name}.csproj", ConsumerSources.Project(Consumers.AnalyzersReference + content));
    }

    private static string Reference(string name) =>
        $"""<ItemGroup><ProjectReference Include="../{name}/{name}.csproj" /></ItemGroup>""";

    private void Write(string solution, string file, string content)
    {
        string path = Path.Combine(consumers.Folder(solution), file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, content);
    }

    private async Task<BuildMessage[]> BuildAsync(string solution, params string[] options)
    {
        DotNetResult build = await consumers.RunAsync(
            solution,
            ["build", "App", "-tl:off", "-m:1", "-p:MemTraceAnalysisMode=Enforce", .. options]
        );
        BuildMessage[] messages = [.. BuildMessage.Parse(build).Distinct()];
        build.EndedWith(messages.Any(message => message.Code.StartsWith("error", StringComparison.Ordinal)) ? 1 : 0);
        return messages;
    }
}
