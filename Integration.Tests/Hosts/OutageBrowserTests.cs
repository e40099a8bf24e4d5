using MemTrace.Hosting;
using MemTrace.Hosting.Tests;
using PuppeteerSharp;

namespace MemTrace.Hosts.Tests;

[LongTest]
public sealed class OutageBrowserTests : SimulatedHostTest
{
    private const int PhoneWidth = 360;

    [Theory]
    [InlineData("", "managed heap, which has 1.9 GB of 2.0 GB", 2)]
    [InlineData("TraceLimit=100B", "trace, which has 101 B of 100 B", 60)]
    public async Task Refusals_HaveABannerWithTheirLimit_WhileTheyGoOn(string settings, string limit, int seconds)
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartGuardedAsync(settings: settings);
        using MemoryReservation held = await Root.ReserveAsync(1, Token);
        Root.Add(100);
        Fill(percent: settings is "" ? 93 : 10);
        await FloodAsync();
        for (int request = 1; request < 30; request++)
            await StatusAsync("/keep");
        Time.Advance(seconds);

        DrivenPage page = await OpenAsync(browser);

        Assert.Equal(
            $"Requests are refused at the limit of the {limit}. 30 refusals so far, the last {seconds} s ago.",
            await page.TextAsync("#refusals")
        );
        Assert.DoesNotContain("0 refused", await page.TextAsync("#figures"), StringComparison.Ordinal);
        Root.Subtract(100);
        Time.Advance(60 - seconds);
        await page.PollAsync();
        Assert.Equal("", await page.TextAsync("#refusals"));
        Assert.Contains("Refused30last 60 s ago", await page.TextAsync("#figures"), StringComparison.Ordinal);
    }

    [Theory, OwnProcess]
    [InlineData(true)]
    [InlineData(false)]
    public async Task DrainedBytes_AreNotOutsideTheRoots(bool isOpenBefore)
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        Builder.Services.AddSingleton<Backlog>();
        await StartGuardedAsync();
        Backlog backlog = App.Services.GetRequiredService<Backlog>();
        backlog.Fill();
        GC.Collect();
        DrivenPage? page = isOpenBefore ? await OpenAsync(browser) : null;

        backlog.Drain();
        Time.Advance(seconds: 3600);
        page ??= await OpenAsync(browser);
        await page.PollAsync();

        Assert.DoesNotMatch(@"Outside the roots\d{3}\.\d MB|Backlog", await page.TextAsync("#holders .row"));
        Assert.DoesNotMatch(@"live heap\d{3}\.\d MB", await page.TextAsync("#process .row"));
        if (isOpenBefore)
            Assert.Matches(@"Garbage\d{3}\.\d MB", await page.TextAsync("#process .row"));
    }

    [Theory]
    [InlineData(true, "The figures could not be updated.")]
    [InlineData(false, "The server has not answered since.")]
    public async Task StoppedOrSuspendedServer_MarksTheFiguresAsOld_WhereverThePageIsScrolled(
        bool isStopped,
        string reason
    )
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        var running = Task.CompletedTask;
        await StartGuardedAsync(app =>
            app.Use(
                async (context, next) =>
                {
                    await running.WaitAsync(context.RequestAborted);
                    await next(context);
                }
            )
        );
        Root.Child("queue").Add(1000);
        DrivenPage page = await OpenAsync(browser);
        Assert.Equal("", await page.TextAsync("#old"));

        running = new TaskCompletionSource().Task;
        if (isStopped)
            await App.StopAsync(Token);
        await (isStopped ? page.PollAsync() : page.RunAsync("startPoll()"));
        await page.RunAsync("advance(45); scrollTo(0, document.body.scrollHeight)");

        Assert.StartsWith(
            $"These figures are 45 s old. {reason}",
            await page.TextAsync("#old"),
            StringComparison.Ordinal
        );
        Assert.DoesNotMatch(@"read \d s ago", await page.TextAsync("#read-at"));
        Assert.True(
            await page.EvaluateAsync<bool>(
                "scrollY > 300 && document.querySelector('#old').getBoundingClientRect().top >= 0"
            )
        );
    }

    [Fact]
    public async Task ExpiredSessionOrFailingProxy_GetsOneShortLine_AboveReadableFigures()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        IResult? answer = null;
        await StartGuardedAsync(app => app.Use((context, next) => answer?.ExecuteAsync(context) ?? next(context)));
        DrivenPage page = await OpenAsync(browser);
        (IResult Answer, string Line)[] failures =
        [
            (Results.Redirect("/login"), "Sign in again: reload this page."),
            (Results.Unauthorized(), "Sign in again: reload this page."),
            (Results.Text("<h1>Bad gateway</h1>", "text/html", statusCode: 502), "HTTP 502."),
            (Results.Text("<h1>Welcome</h1>", "text/html"), "The answer is not from MemTrace."),
        ];

        foreach ((IResult failure, string line) in failures)
        {
            answer = failure;
            await page.PollAsync();

            Assert.EndsWith($"could not be updated. {line}", await page.TextAsync("#old"), StringComparison.Ordinal);
        }

        Assert.Equal("1", await page.EvaluateAsync<string>("getComputedStyle(document.querySelector('dl')).opacity"));
        Assert.Empty(page.Errors);
    }

    [Fact]
    public async Task StalledNode_IsMarkedAndNeverFolded_AndHasItsOwnChart()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartGuardedAsync(settings: "StallAge=00:00:00.001");
        foreach (int other in Enumerable.Range(0, 20))
            Root.Child($"large{other}").Add(1_000_000);
        MemoryTrace small = Root.Child("a").Child("b").Child("c");
        small.LimitBytes = 1000;
        small.Add(900);
        Task<MemoryReservation> waiting = small.ReserveAsync(500, Token).AsTask();
        await UntilAsync(() => App.Services.GetRequiredService<StallMonitor>().Find() is [_]);
        App.Services.GetRequiredService<MemoryHistory>().Record();
        small.Subtract(100);

        DrivenPage page = await OpenAsync(browser);
        Assert.Equal("c800 B of 1.0 KB", await page.TextAsync("#tree li:has(> .stalled) > .row"));
        await page.RunAsync("document.querySelector('#stall a').click()");
        await UntilAsync(() => page.EvaluateAsync<bool>("scrollY > 0"));

        Assert.True(
            await page.EvaluateAsync<bool>(
                "{ const { top, bottom } = document.querySelector('#nodes svg').getBoundingClientRect(); top >= 0 && bottom <= innerHeight }"
            )
        );
        Assert.Equal(
            "Trace of a › b › c|c 800 B|limit 1.0 KB",
            await page.TextAsync("#nodes-title, #nodes .legend > *")
        );
        Assert.Contains("Highest: 900 B", await page.TextAsync("#nodes"), StringComparison.Ordinal);
        Assert.True(await page.EvaluateAsync<bool>("!!document.querySelector('#nodes line.limit')"));
        small.Subtract(800);
        (await waiting).Dispose();
    }

    [Fact]
    public async Task SelectedNode_IsNamedInTheLists_AndLeavesANoteWhenItIsRemoved()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartGuardedAsync();
        Root.Child("groups").Child("7");
        using MemoryReservation elsewhere = await Root.ReserveAsync(1, Token);
        DrivenPage page = await OpenAsync(browser, "#node=groups&node=7");
        Assert.Equal(" in groups › 7|None in groups › 7", await page.TextAsync("#reservations-scope, #reservations"));

        Root.Child("groups").Remove("7");
        Root.Child("groups").Add(999_960);
        await page.PollAsync();

        Assert.Equal("The node groups › 7 does not exist now.", await page.TextAsync("#gone, #old"));
        Assert.Equal("groups1.0 MB", await page.TextAsync("#tree .row"));
        Assert.Empty(page.Errors);
    }

    [Fact]
    public async Task SelectionAndFocus_SurviveEachRefresh_AlsoIfTheirRowsMove()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartGuardedAsync();
        string[] names = ["a", "b", "c", "d", "e"];
        Array.ForEach(names, name => Root.Child(name).Add(1 + name[0] - 'a'));
        DrivenPage page = await OpenAsync(browser);
        await page.RunAsync(
            "const c = document.querySelector('#tree a[href$=c]'); c.focus(); getSelection().selectAllChildren(c)"
        );

        var random = new Random(1);
        for (int refresh = 0; refresh < 20; refresh++)
        {
            Root.Child(names[random.Next(names.Length)]).Add(10 * random.Next(1, 30));
            await page.PollAsync();

            Assert.Equal(
                string.Join('|', names.OrderByDescending(name => Root.Child(name).TotalBytes)),
                await page.TextAsync("#tree ul a")
            );
            Assert.Equal(
                "c c",
                await page.EvaluateAsync<string>("`${getSelection()} ${document.activeElement.textContent}`")
            );
        }

        Assert.Empty(page.Errors);
    }

    [Fact, OwnProcess]
    public async Task SelectedNameOfAType_SurvivesItsNewCount()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        Builder.Services.AddSingleton<Backlog>();
        await StartGuardedAsync();
        App.Services.GetRequiredService<Backlog>().Fill();
        DrivenPage page = await OpenAsync(browser);
        await page.RunAsync("getSelection().selectAllChildren(document.querySelector('#holders .name'))");

        App.Services.GetRequiredService<Backlog>().Fill();
        Time.Advance(seconds: 3600);
        await page.PollAsync();

        Assert.StartsWith("200 × Byte[]", await page.TextAsync("#holders .types"), StringComparison.Ordinal);
        Assert.Equal("Byte[]", await page.EvaluateAsync<string>("`${getSelection()}`"));
    }

    [Fact, OwnProcess]
    public async Task AlmostExhaustedHeap_IsNotReadForThePage_WhichGets200Or503()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        var process = new FailingProbe();
        Builder.Services.AddSingleton<Backlog>().AddMemTrace().AddSingleton<ProcessProbe>(process);
        await StartGuardedAsync();
        DrivenPage page = await OpenAsync(browser);
        App.Services.GetRequiredService<Backlog>().Fill();
        Heap.WorkingBytes = LimitBytes / 10;
        Time.Advance(seconds: 3600);

        Fill(percent: 95);
        await page.PollAsync();
        Assert.DoesNotContain("Backlog", await page.TextAsync("#holders, #old"), StringComparison.Ordinal);
        process.Fails = true;
        await page.PollAsync();
        Assert.Contains("HTTP 503", await page.TextAsync("#old"), StringComparison.Ordinal);

        process.Fails = false;
        Fill(percent: 90);
        await page.PollAsync();
        Assert.StartsWith("Backlog._jobs", await page.TextAsync("#old, #holders"), StringComparison.Ordinal);
        Assert.Contains(
            "Heap: 1.8 GB of 2.0 GB, after the last collection",
            await page.TextAsync("#figures"),
            StringComparison.Ordinal
        );
    }

    private Task<DrivenPage> OpenAsync(IBrowser browser, string selection = "") =>
        DrivenPage.OpenAsync(browser, Http.BaseAddress!, selection);

    private sealed class FailingProbe : ProcessProbe
    {
        public bool Fails { get; set; }

        public override ProcessFigures Read() => Fails ? throw new InsufficientMemoryException() : base.Read();
    }

    private sealed class Backlog
    {
        private readonly List<byte[]> _jobs = [];

        public void Fill() => _jobs.AddRange(Enumerable.Range(0, 100).Select(_ => new byte[1_500_000]));

        public void Drain() => _jobs.Clear();
    }
}
