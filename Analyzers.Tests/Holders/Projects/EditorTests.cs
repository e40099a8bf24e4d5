using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using static MemTrace.Analyzers.Tests.Support.TestSolution;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

/// <summary>What an open file shows of the holders in a solution, and what its light bulb does.</summary>
[LongTest]
public sealed class EditorTests : IDisposable
{
    private const string Accept = "Accept this holder";

    private readonly TestSolution _solution = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _solution.Dispose();

    [Fact]
    public async Task HolderOfAReferencedProject_IsShownAtTheCall()
    {
        _solution.AddThreeProjects();

        var finding = Assert.Single(await FindingsAsync("App"));

        Assert.Equal(("MT1010", "outbox.Add(copy)"), (finding.Id, finding.Code()));
        Assert.StartsWith("'Outbox._items'", finding.GetMessage(null));
        Assert.Empty(await FindingsAsync("Queues"));
    }

    [Theory]
    [InlineData("Setup.Create(), typeof(Outbox)", "Outbox")]
    [InlineData("Setup.Create()", "Setup")]
    public async Task FlowBetweenSiblings_IsShownOnlyInTheProjectThatJoinsThem(string services, string shownAt)
    {
        const string Setup = "public static class Setup { public static IOutbox Create() => new Outbox(); }";
        _solution.Add("Storage", Cache + "public interface IOutbox { void Add(byte[] bytes); }");
        _solution.Add("Queues", Outbox.Replace("class Outbox", "class Outbox : IOutbox") + Setup, "Storage");
        _solution.Add("Senders", Sender.Replace("Outbox", "IOutbox"), "Storage");
        var host = $"class Host {{ object[] _services = [typeof(Sender), {services}]; }}";
        _solution.Add("App", host, "Storage", "Queues", "Senders");
        _solution.Add("Above", host, "Storage", "Queues", "Senders", "App");

        Assert.Equal(shownAt, Assert.Single(await FindingsAsync("App")).Code());
        Assert.Empty(await FindingsAsync("Above"));
    }

    [Theory]
    [InlineData("", 0, 1)]
    [InlineData("true", 0, 1)]
    [InlineData("false", 0, 0)]
    [InlineData("", ReferenceFollowing.EditorLimit, 0)]
    [InlineData("true", ReferenceFollowing.EditorLimit, 1)]
    public async Task Setting_WinsOverTheLimit_AndNoFindingIsRepeated(string setting, int padding, int findings)
    {
        _solution.AddThreeProjects(Outbox + new string(' ', padding));
        _solution.Configure("App", $"{BuildProperties.FollowReferences} = {setting}");
        var project = _solution.DocumentOf("App").Project;

        var all = await AllAnalyzers.RunAsync((await project.GetCompilationAsync(Token))!, project.AnalyzerOptions);

        Assert.Equal(findings, all.Count(finding => finding.Id == "MT1010"));
    }

    [Theory]
    [InlineData("none")]
    [InlineData("error", DiagnosticSeverity.Error)]
    public async Task Severity_InTheHoldersProject_AppliesAtTheCall(string severity, params DiagnosticSeverity[] shown)
    {
        _solution.AddThreeProjects();
        _solution.Configure("Queues", $"dotnet_diagnostic.MT1010.severity = {severity}");

        Assert.Equal(shown, (await FindingsAsync("App")).Select(finding => finding.Severity));
    }

    [Theory]
    [InlineData("Count the bytes in '_items' with a new field, which nothing reads yet", "CountsMemory")]
    [InlineData(Accept, "SuppressMessage")]
    public async Task Action_AtTheCall_EditsTheHolder(string title, string attribute)
    {
        _solution.AddThreeProjects();

        await ApplyAsync(title, Assert.Single(await FindingsAsync("App")));

        Assert.Contains(attribute, await _solution.DocumentOf("Queues").TextAsync());
        Assert.Equal(Sender, await _solution.DocumentOf("App").TextAsync());
        Assert.Empty(await FindingsAsync("App"));
        Assert.Empty(await FindingsAsync("Queues"));
    }

    [Fact]
    public async Task CallThatFeedsTwoHolders_HasTheActionsOfEach()
    {
        _solution.AddThreeProjects(
            OutboxWith("private readonly List<byte[]> _log = [];")
                .Replace("=> _items.Enqueue(bytes);", "{ _items.Enqueue(bytes); _log.Add(bytes); }")
        );

        await ApplyAsync(
            Accept,
            Assert.Single(await FindingsAsync("App"), finding => finding.GetMessage(null).Contains("._log'"))
        );

        Assert.Contains("._items'", Assert.Single(await FindingsAsync("App")).GetMessage(null));
    }

    [Fact]
    public async Task FindingAtACall_GivesFixAllNoEditAndNoKey()
    {
        _solution.AddThreeProjects();
        var finding = Assert.Single(await FindingsAsync("App"));
        var file = await AnalyzedDocument.OfAsync(_solution.DocumentOf("App"), Token);

        Assert.Empty(FixWorkspace.FixOf(finding.Id)!.ProposalsFor(file!, finding, Token));
        Assert.Null((await ActionsAsync(finding))[0].EquivalenceKey);
    }

    [Fact]
    public async Task FixThatFailsItsCheck_IsNotOffered()
    {
        _solution.AddThreeProjects(Outbox + ObsoleteCounterAttribute);

        var actions = await ActionsAsync(Assert.Single(await FindingsAsync("App")));

        Assert.Equal(Accept, Assert.Single(actions).Title);
    }

    [Theory]
    [InlineData("var copy = Pages.Read();\n_ = Task.Run(() => Console.Write(copy[0])); // Later\n")]
    [InlineData("var copy = Pages.Read(); _ = Task.Run(() => Console.Write(copy[0])); Console.Beep();")]
    public async Task HolderInTopLevelCode_IsAcceptedWithAPragma(string program)
    {
        _solution.Add(
            "Storage",
            Cache + "public static class Pages { public static byte[] Read() => new Cache().Get(1).ToArray(); }"
        );
        _solution.Add("App", program, "Storage");
        var app = _solution.DocumentOf("App").Project;
        _solution.Solution = app.WithCompilationOptions(
            app.CompilationOptions!.WithOutputKind(OutputKind.ConsoleApplication)
        ).Solution;

        await ApplyAsync(Accept, Assert.Single(await FindingsAsync("App")));

        Assert.Matches(
            "\n#pragma warning disable MT1010 // <Pending>\r?\n_ = Task.Run.*\n#pragma warning restore MT1010",
            await _solution.DocumentOf("App").TextAsync()
        );
        Assert.Empty(await FindingsAsync("App"));
    }

    private async Task<ImmutableArray<Diagnostic>> FindingsAsync(string project) =>
        (await _solution.DocumentOf(project).FindingsAsync(AllRules.Reading(analysis: null))).RemoveAll(finding =>
            finding.Severity < DiagnosticSeverity.Warning
        );

    private Task<List<CodeAction>> ActionsAsync(Diagnostic finding) =>
        _solution.DocumentOf("App").ActionsAsync(FixWorkspace.FixOf(finding.Id)!, finding);

    private async Task ApplyAsync(string title, Diagnostic finding) =>
        _solution.Solution = await Assert
            .Single(await ActionsAsync(finding), action => action.Title == title)
            .ApplyAsync();
}
