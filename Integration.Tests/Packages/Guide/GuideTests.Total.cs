using System.Text.Json.Nodes;
using MemTrace.Manual.Tests;
using MemTrace.Packages.Tests.Installed;

namespace MemTrace.Packages.Tests.Guide;

/// <content>The guard, the page, and the reference's total with a limit.</content>
public sealed partial class GuideTests
{
    private const string Guarding = "Add two lines";
    private const string Seeing = "See what holds the memory";
    private const string Filling = "Fill the heap";
    private const string RecountingPage = "docs/reference/runtime/recounting.md";

    [Fact, ReleaseTest]
    public async Task Host_NeedsNoOtherStep_AndTakesALimit()
    {
        await StartWithAsync("WatchedServer");

        await AddGuardAndPageAsync();
        await RunAsync(0, "dotnet build");
        await ServeAsync(async client =>
        {
            await SeeHoldersAsync(client);
            await FillHeapAsync(client);
        });

        Patch("Server/Program.cs", CodeBlock.Under(RecountingPage, "In a host")[0]);
        await RunAsync(0, "dotnet build");
        await ServeAsync(async client =>
        {
            await SeeHoldersAsync(client);
            await AssertTraceHasTheHeapAsync(client);
        });
        await ServeAsync(ReachLimitAsync);
    }

    [Fact, ReleaseTest]
    public async Task ProgramWithoutAHost_PrintsWhatTheReferenceShows()
    {
        var blocks = CodeBlock.Under(RecountingPage, "Without a web host");
        Folder = "Console";
        tool.WriteProject(Folder, "<OutputType>Exe</OutputType>", InstalledTool.Runtime);
        Write("Program.cs", blocks[0]);

        Assert.Equal(blocks[1].Trim(), (await RunAsync(0, "dotnet run")).Trim());
    }

    private async Task AddGuardAndPageAsync()
    {
        await RunAsync(0, Block(Guarding));
        Patch("Server/Program.cs", Block(Guarding, 1));
        Patch("Server/Program.cs", Block(Seeing));
    }

    /// <summary>A full heap without the guard would answer 500.</summary>
    private async Task FillHeapAsync(TileClient client)
    {
        Assert.Equal([200, 503], await client.CurlAsync(Block(Filling)));

        Assert.Contains("Holders", await client.GetAsync("/debug/memory"));
        await UntilAsync(() =>
            Task.FromResult(
                _serverLog.Any(line => line.Contains("holders are Mirror._outbox", StringComparison.Ordinal))
            )
        );
    }

    private static async Task SeeHoldersAsync(TileClient client)
    {
        var guide = File.ReadAllText(Path.Combine(Repository.Folder, Guide));
        Assert.Equal([200], await client.CurlAsync(Block(Seeing, 2)));

        await UntilAsync(async () =>
            (await ReadLargestAsync()).Count(row => guide.Contains(row, StringComparison.Ordinal)) == 3
        );

        async Task<IEnumerable<string>> ReadLargestAsync() =>
            (JsonNode.Parse(await client.GetAsync("/debug/memory/json"))!["recount"]?["holders"]!.AsArray() ?? [])
                .Take(3)
                .Select(row => $"| `{row!["name"]}` | {Math.Round((long)row["bytes"]! / 1e6)} |");
    }

    private static async Task ReachLimitAsync(TileClient client)
    {
        var command = Block(Filling);

        // The first tile is served before any reading, and the others may be too.
        Assert.Contains(200, await client.CurlAsync(command));
        await UntilAsync(async () =>
            (await client.CurlAsync(command)).Contains(503) && await NumberAsync(client, "/trace") > 62_000_000
        );

        await AssertTraceHasTheHeapAsync(client);
    }

    /// <summary>The framework, the page and the last reading keep about 4 MB outside the services, whatever the load.</summary>
    private static async Task AssertTraceHasTheHeapAsync(TileClient client)
    {
        var (trace, live) = (await NumberAsync(client, "/trace"), await NumberAsync(client, "/live"));
        Assert.InRange(live - trace, 0, 5_000_000);
    }
}
