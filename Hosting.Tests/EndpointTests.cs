using System.Net;
using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting.Tests;

[LongTest]
public sealed class EndpointTests : HostTest
{
    [Fact]
    public async Task Json_HasThePartsTheLimitAndTheCopies()
    {
        await StartAsync("LimitBytes=50000");
        using EntryCache cache = CacheWithOneEntry(Root.Child("log"));
        using CachedEntries copy = cache.CopyRange(1, 2, filePath: "Apply.cs");
        Root.Child("apply").Report(copy);
        cache.Evict(EvictionScope.All);

        JsonNode report = await ReportAsync();

        Assert.Equal(50_000, (long?)report["limitBytes"]);
        Assert.Equal(Root.TotalBytes, (long?)report["tree"]?["totalBytes"]);
        Assert.Equal(copy.DanglingBytes, (long?)report["current"]?["trace"]?["parts"]?["dangling"]);
        Assert.Equal("Apply.cs", (string?)report["copies"]?[0]?["filePath"]);
    }

    [Fact]
    public async Task Json_HasTheBytesOfEachPlace_LargestFirst()
    {
        await StartAsync();
        using EntryCache small = CacheWithOneEntry(Root.Child("small"), bytes: 10);
        using EntryCache large = CacheWithOneEntry(Root.Child("large"));
        using CachedEntries first = small.CopyRange(1, 2, filePath: "Small.cs", lineNumber: 1);
        using CachedEntries second = small.CopyRange(1, 2, filePath: "Both.cs", lineNumber: 1);
        using CachedEntries third = large.CopyRange(1, 2, filePath: "Both.cs", lineNumber: 1);
        await UntilAsync(async () => (double?)(await ReportAsync())["copies"]?[0]?["ageSeconds"] > 0);

        JsonArray sites = (await ReportAsync())["copies"]!.AsArray();

        Assert.Equal(
            [("Both.cs", second.TotalBytes + third.TotalBytes), ("Small.cs", first.TotalBytes)],
            sites.Select(site => ((string)site!["filePath"]!, (long)site["bytes"]!))
        );
    }

    [Fact]
    public async Task Json_HasTheMeasuredUsage_TheLargestReservations_AndWhoWaits()
    {
        await StartAsync("TraceLimit=100B ProcessLimit=1TB");
        foreach (int bytes in Enumerable.Range(1, 12))
            await Root.Child($"{bytes}").ReserveAsync(bytes, Token, lineNumber: bytes);
        _ = Root.Child("writer").ReserveAsync(50, Token).AsTask();

        JsonNode report = await ReportAsync();

        Assert.Equal(("Process", 100), ((string?)report["source"], (long?)report["traceLimitBytes"]));
        Assert.InRange((long)report["current"]!["usedBytes"]!, 1 << 20, (long)report["limitBytes"]!);
        JsonNode reservations = report["reservations"]!;
        Assert.Equal("""["12"]""", reservations["items"]?[0]?["path"]?.ToJsonString());
        Assert.Equal((2, 3), ((int?)reservations["omittedCount"], (int?)reservations["omittedBytes"]));
        JsonNode waiter = Assert.Single(report["waiting"]!["items"]!.AsArray())!;
        Assert.Equal((50, "[]"), ((int?)waiter["bytes"], waiter["limitedBy"]?.ToJsonString()));
    }

    [Theory]
    [InlineData("reservations", 20 * 10)]
    [InlineData("rented", 20 * 16)]
    [InlineData("waiting", 20 * 100)]
    public async Task Json_SumsOneLineOverAllNodes(string list, int bytes)
    {
        await StartAsync();
        List<IDisposable> held = [];
        foreach (MemoryTrace group in Enumerable.Range(0, 20).Select(number => Root.Child($"{number}")))
        {
            group.LimitBytes = 100;
            held.AddRange(await group.ReserveAsync(10, Token), new TracedMemoryPool<byte>(group).Rent(16));
            _ = group.ReserveAsync(100, Token).AsTask();
        }

        JsonNode site = Assert.Single((await ReportAsync())[list]!["items"]!.AsArray())!;

        Assert.Equal((20, 20, bytes), ((int?)site["nodes"], (int?)site["count"], (int?)site["bytes"]));
        held.ForEach(one => one.Dispose());
    }

    [Fact]
    public async Task ManyGroups_GiveASmallAnswerThatAddsUp()
    {
        await StartAsync("SampleInterval=01:00:00");
        MemoryTrace groups = Root.Child("groups");
        foreach (int group in Enumerable.Range(1, 100_000).Shuffle())
            groups.Child($"{group}").Add(group);

        JsonNode report = await ReportAsync("?node=groups");

        int[] shown = [.. report["tree"]!["children"]!.AsArray().Select(child => (int)child!["totalBytes"]!)];
        Assert.Equal(Enumerable.Range(99_991, 10).Reverse(), shown);
        Assert.Equal(99_990, (int?)report["tree"]?["omittedChildren"]);
        Assert.Equal(Root.TotalBytes - shown.Sum(), (long?)report["tree"]?["omittedBytes"]);
        Assert.Equal("""["groups","100000"]""", report["largest"]?[0]?["path"]?.ToJsonString());
        Assert.InRange(report.ToJsonString().Length, 1, 20_000);
    }

    [Fact]
    public async Task Sample_HasTheLargestChildrenOfTheRoot_AndTheSumOfTheRest()
    {
        await StartAsync();
        Root.Add(100);
        foreach (int bytes in Enumerable.Range(1, 12).Shuffle())
            Root.Child($"n{bytes}").Child("below").Add(bytes);

        JsonNode nodes = (await ReportAsync("?node=n1"))["current"]!["nodes"]!;

        Assert.Equal(
            Enumerable.Range(3, 10).Reverse().Select(bytes => ($"n{bytes}", bytes)),
            nodes["items"]!.AsArray().Select(node => ((string)node!["name"]!, (int)node["totalBytes"]!))
        );
        Assert.Equal(100 + 1 + 2, (int?)nodes["otherBytes"]);
    }

    [Fact]
    public async Task History_KeepsTheBytesOfANodeThatWasEmptied()
    {
        await StartAsync("SampleInterval=00:00:00.25");
        Root.Child("outbox").Add(7);
        await UntilAsync(async () => HasOutbox(await ReportAsync()));

        Root.Child("outbox").Subtract(7);
        JsonNode report = await ReportAsync();

        Assert.True(HasOutbox(report));
        Assert.Empty(report["current"]!["nodes"]!["items"]!.AsArray());

        static bool HasOutbox(JsonNode report) =>
            report["history"]!
                .AsArray()
                .Any(sample => sample!["nodes"]!["items"]!.ToJsonString() == """[{"name":"outbox","totalBytes":7}]""");
    }

    [Fact]
    public async Task DeepestTree_WithTheLargestNumbers_IsServed()
    {
        await StartAsync();
        Root.Add(1);
        Enumerable.Range(0, MemoryTrace.MaxDepth).Aggregate(Root, (node, _) => node.Child("n")).Add(long.MaxValue);

        JsonNode report = await ReportAsync();

        Assert.Equal(long.MaxValue, (long?)report["tree"]?["totalBytes"]);
        Assert.Equal(MemoryTrace.MaxDepth, report["largest"]?[0]?["path"]?.AsArray().Count);
    }

    [Fact]
    public async Task History_DropsItsOldestSamples()
    {
        await StartAsync("SampleInterval=00:00:00.001");
        await UntilAsync(async () => (await HistoryAsync()).Count > 0);

        Root.Add(7);
        await UntilAsync(async () => (long?)(await HistoryAsync())[0]?["trace"]?["addedBytes"] == 7);

        Assert.InRange((await HistoryAsync()).Count, 299, 300);

        async Task<JsonArray> HistoryAsync() => (await ReportAsync())["history"]!.AsArray();
    }

    [Fact]
    public async Task UnknownNode_IsNamed_AndNotCreated()
    {
        await StartAsync();

        using HttpResponseMessage response = await Http.GetAsync("/debug/memory/json?node=<b>", Token);

        Assert.Equal(
            (HttpStatusCode.NotFound, "text/plain"),
            (response.StatusCode, response.Content.Headers.ContentType?.MediaType)
        );
        Assert.Equal("'app' has no child '<b>'.", await response.Content.ReadAsStringAsync(Token));
        Assert.Empty(Root.GetChildren());
    }

    [Theory]
    [InlineData("GET", "/open", HttpStatusCode.OK)]
    [InlineData("GET", "/open/json", HttpStatusCode.OK)]
    [InlineData("POST", "/open/json", HttpStatusCode.MethodNotAllowed)]
    [InlineData("GET", "/closed", HttpStatusCode.Unauthorized)]
    [InlineData("GET", "/closed/json", HttpStatusCode.Unauthorized)]
    [InlineData("GET", "/debug/memory", HttpStatusCode.NotFound)]
    public async Task Endpoints_AreOptInAndReadOnly_AndObeyAuthorization(
        string method,
        string path,
        HttpStatusCode expected
    )
    {
        Builder
            .Services.AddAuthorization()
            .AddAuthenticationCore(options => options.AddScheme<NobodyIsSignedIn>("test", null));
        await StartAsync(map: app =>
        {
            app.MapMemTrace("/open");
            app.MapMemTrace("/closed").RequireAuthorization();
        });

        using HttpResponseMessage response = await Http.SendAsync(new(new HttpMethod(method), path), Token);

        Assert.Equal(expected, response.StatusCode);
    }

    [Fact]
    public async Task MapMemTrace_WithoutAddMemTrace_SaysWhatIsMissing()
    {
        Builder.WebHost.UseKestrelCore();
        await using WebApplication app = Builder.Build();

        Assert.Contains("AddMemTrace", Assert.Throws<InvalidOperationException>(() => app.MapMemTrace()).Message);
    }

    private sealed class NobodyIsSignedIn(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory loggers)
        : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, UrlEncoder.Default)
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync() =>
            Task.FromResult(AuthenticateResult.NoResult());
    }
}
