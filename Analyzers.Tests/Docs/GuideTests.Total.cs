using System.Text.Json.Nodes;
using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Tools;

namespace MemTrace.Analyzers.Tests.Docs;

/// <content>The page and the limit.</content>
public sealed partial class GuideTests
{
    private const string AddingPage = "Add the page";
    private const string Limiting = "Set a limit";

    [Fact]
    public async Task Total_NeedsNoOtherStep()
    {
        await StartWithAsync("WatchedServer");

        await AddPageAsync();
        await RunAsync(0, "dotnet build");

        await ServeAsync(SeeTotalAsync);
    }

    [Fact]
    public async Task ProgramWithoutAHost_PrintsWhatTheGuideShows()
    {
        const string Heading = "Without a web host";
        Folder = "Console";
        tool.WriteProject(Folder, "<OutputType>Exe</OutputType>", InstalledTool.Runtime);
        Write("Program.cs", Block(Heading));

        Assert.Equal(Block(Heading, 1).Trim(), (await RunAsync(0, "dotnet run")).Trim());
    }

    private async Task AddPageAsync()
    {
        await RunAsync(0, Block(AddingPage));
        Patch("Server/Program.cs", Block(AddingPage, 1));
    }

    private static async Task SeeTotalAsync(TileClient client)
    {
        var guide = File.ReadAllText(Path.Combine(Repository.Folder, Guide));
        Assert.Equal([200], await client.CurlAsync(Block("Open the page", 1)));

        await UntilAsync(async () =>
            (await ReadLargestAsync()).Count(row => guide.Contains(row, StringComparison.Ordinal)) == 3
        );
        Assert.InRange(await ReadShareOfHeapAsync(client), 0.93, 1);

        async Task<IEnumerable<string>> ReadLargestAsync() =>
            (JsonNode.Parse(await client.GetAsync("/debug/memory/json"))!["recount"]?["holders"]!.AsArray() ?? [])
                .Take(3)
                .Select(row => $"| `{row!["name"]}` | {Math.Round((long)row["bytes"]! / 1e6)} |");
    }

    private static async Task ReachLimitAsync(TileClient client)
    {
        var command = Block(Limiting, 1);

        // The first tile is served before any reading, and the others may be too.
        Assert.Contains(200, await client.CurlAsync(command));
        await UntilAsync(async () =>
            (await client.CurlAsync(command)).Contains(503) && await NumberAsync(client, "/trace") > 62_000_000
        );

        // About 3 MB are outside the services, whatever the load. So the share is highest in a full server.
        Assert.InRange(await ReadShareOfHeapAsync(client), 0.95, 1);
    }
}
