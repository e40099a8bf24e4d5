using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using MemTrace.Hosting;
using MemTrace.Hosting.Tests;
using PuppeteerSharp;

namespace MemTrace.Hosts.Tests;

[LongTest]
public sealed class BrowserTests : HostTest
{
    private const int PhoneWidth = 360;
    private const int DesktopWidth = 1100;

    private readonly ConcurrentQueue<string> _errors = [];

    [Fact]
    public async Task Page_OnAPhone_ShowsNamesAsText_AndFollowsTheTrace()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartAsync("Name=<b>store</b> LimitBytes=20000 StallAge=00:00:00.1 CheckInterval=01:00:00");
        MemoryTrace odd = Root.Child("<b>a/b</b> & #?% 日志" + new string('x', 200));
        using EntryCache cache = CacheWithOneEntry(odd);
        using CachedEntries copy = cache.CopyRange(1, 2, filePath: "<b>Apply.cs", lineNumber: 7);

        IPage page = await OpenAsync(browser);
        await ShowsAsync(page, "#tree", odd.Name);
        await ShowsAsync(page, "#nodes", odd.Name);
        await ShowsAsync(page, "#copies", "<b>Apply.cs:7");
        MemoryReservation held = await odd.ReserveAsync(1000, Token, "<b>Held.cs", 8);
        Task<MemoryReservation> blocked = odd.ReserveAsync(12_000, Token, "<b>Blocked.cs", 9).AsTask();
        await ShowsAsync(page, "#stall:not([hidden])", "stalled at the limit of <b>store</b>");
        await ShowsAsync(page, "#caches", "Not registered");
        await ShowsAsync(page, "#waiting", "held up by the limit of <b>store</b>");
        await ShowsAsync(page, "#reservations", "<b>Held.cs:8");
        Assert.Single(await page.QuerySelectorAllAsync("#parts line.limit"));
        Assert.Empty(await page.QuerySelectorAllAsync("#heap .limit"));
        Assert.Empty(await page.QuerySelectorAllAsync("b"));
        Assert.Equal(PhoneWidth, await page.EvaluateExpressionAsync<int>("document.documentElement.scrollWidth"));
        Assert.True(
            await page.EvaluateExpressionAsync<bool>(
                "document.querySelector('polygon.resident').getBBox().height > 0.4"
            )
        );

        await page.EvaluateExpressionAsync("document.querySelector('#caches a').click()");
        await ShowsAsync(page, "#tree > li > .row", odd.Name);
        odd.Add(2048);
        await ShowsAsync(page, "#parts", "added 2.0 KB");
        using (odd.Watch(this, _ => new byte[1000]))
        using (odd.Gauge(this, _ => -1))
        {
            odd.Measure();
            await ShowsAsync(page, "#tree", "measured 1.0 KB");
            await ShowsAsync(page, "#tree", "Incomplete");
        }

        Assert.Empty(_errors);

        MemoryPressure pressure = App.Services.GetRequiredService<MemoryPressure>();
        pressure.Register(cache);
        pressure.Check();
        await ShowsAsync(page, "#caches", "Evicted 1 time for requests");

        (await blocked).Dispose();
        held.Dispose();
        copy.Dispose();
        cache.Dispose();
        odd.Subtract(2048);
        Root.Remove(odd.Name);
        await ShowsAsync(page, "#gone", odd.Name);
    }

    [Theory, OwnProcess]
    [InlineData(PhoneWidth)]
    [InlineData(DesktopWidth)]
    public async Task Page_WithDefaultOptions_AccountsForTheProcess_AndHasNoEmptyPanel(int width)
    {
        await using IBrowser browser = await Chromium.LaunchAsync(width);
        Builder.Services.AddSingleton<Outbox>();
        await StartAsync();
        App.Services.GetRequiredService<Outbox>().Add(20_000_000);
        GC.Collect();

        IPage page = await OpenAsync(browser);

        await ShowsAsync(page, "#holders", "Outbox._unsent");
        await ShowsAsync(page, "#process", "Rest of the live heap");
        await ShowsAsync(page, "#process", "Holders20.");
        await ShowsAsync(page, "#roots", "only while this page is open");
        Assert.Equal(["Process", "Holders", "Managed heap"], await VisibleAsync(page, "h2"));
        Assert.Equal(["Managed heap", "Holders", "Growing most", "Pressure"], await VisibleAsync(page, "dt"));
        Assert.True(await page.EvaluateExpressionAsync<bool>("document.documentElement.scrollWidth <= innerWidth"));
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task Page_WithOnlyGauges_HasTheTree_AndNothingAboutCachesOrCopies()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(DesktopWidth);
        await StartAsync();
        using IDisposable outbox = Root.Child("Mirror._outbox").Gauge(this, static _ => 2_500_000);
        using IDisposable history = Root.Child("History._seen").Gauge(this, static _ => 1024);
        Root.Measure();

        IPage page = await OpenAsync(browser);

        Assert.Equal(
            ["Process", "Holders", "Trace tree", "Trace by node", "Trace and managed heap"],
            await VisibleAsync(page, "h2")
        );
        Assert.Equal(["Trace", "Managed heap", "Holders", "Growing most", "Pressure"], await VisibleAsync(page, "dt"));
        Assert.Equal(["Mirror._outbox 2.5 MB", "History._seen 1.0 KB"], await VisibleAsync(page, "#nodes .legend > *"));
        Assert.Empty(_errors);
    }

    [Fact, OwnProcess]
    public async Task Page_WithWatchedRoots_HasTheirHoldersAsBars_AndNamesStayText()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartAsync("SampleInterval=01:00:00");
        var outbox = new Outbox();
        Type odd = TypeWithAStaticBuffer("x<b>y</b>" + new string('z', 100));
        var tiny = new Configured(null!, null!, new System.ComponentModel.Design.ServiceContainer());
        IDisposable watch = Root.WatchAll(outbox, odd, tiny);
        Root.Measure();
        App.Services.GetRequiredService<MemoryHistory>().Record();
        outbox.Add(40_000_000);
        GC.Collect();
        Root.Measure();

        IPage page = await OpenAsync(browser);

        await ShowsAsync(page, "#holders", "Outbox._unsent+40.0 MB");
        await ShowsAsync(page, "#holders", "1 × Byte[] (40.0 MB)");
        await ShowsAsync(page, "#figures", "Growing most+40.0 MBOutbox._unsent");
        await ShowsAsync(page, "#figures", "of the live heap");
        await ShowsAsync(page, "#read-at", "s ago");
        await ShowsAsync(page, "#holders", "smaller holders");
        await ShowsAsync(page, "#holders", "x<b>y</b>");
        await ShowsAsync(page, "#roots", "3 roots are left");
        await ShowsAsync(page, "#holders", "Run memtrace measure to see what keeps it.");
        Assert.Null(await page.QuerySelectorAsync("section:not([hidden]) #tree"));
        Assert.True(
            await page.EvaluateExpressionAsync<bool>("document.querySelector('#holders .growth').offsetWidth > 0")
        );
        Assert.Empty(await page.QuerySelectorAllAsync("b"));
        Assert.Equal(PhoneWidth, await page.EvaluateExpressionAsync<int>("document.documentElement.scrollWidth"));

        watch.Dispose();
        await ShowsAsync(page, "#roots", "No root is left");
        Assert.Empty(_errors);
        GC.KeepAlive((outbox, tiny));
    }

    [Fact]
    public async Task Page_WithAnEntryCache_NamesOnlyThePartsInUse()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(DesktopWidth);
        await StartAsync();
        using EntryCache cache = CacheWithOneEntry(Root.Child("groups").Child("1"));

        IPage page = await OpenAsync(browser);

        Assert.Equal(
            [
                "Process",
                "Holders",
                "Trace tree",
                "Trace by node",
                "Trace and managed heap",
                "Trace by part",
                "Caches",
                "Largest nodes",
            ],
            await VisibleAsync(page, "h2")
        );
        string[] keys = await VisibleAsync(page, "#parts .legend > *");
        Assert.Equal(["resident", "storage"], keys.Select(key => key.Split(' ')[0]));
    }

    [Fact]
    public async Task Panel_AppearsAtItsFirstUse_AndStays()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(DesktopWidth);
        await StartAsync("SampleInterval=01:00:00");
        IPage page = await OpenAsync(browser);
        Assert.DoesNotContain("Reservations", await VisibleAsync(page, "h2"));

        using (await Root.ReserveAsync(1000, Token, "Held.cs", 8))
            await ShowsAsync(page, "#reservations", "Held.cs:8");

        await ShowsAsync(page, "#reservations", "None");
    }

    [Fact]
    public async Task Chart_WithManyNodes_SumsTheSmallOnes_AndKeepsEachColor()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(DesktopWidth);
        await StartAsync("SampleInterval=01:00:00");
        foreach (int bytes in Enumerable.Range(1, 20))
            Root.Child($"n{bytes}").Add(bytes);
        IPage page = await OpenAsync(browser);
        await ShowsAsync(page, "#nodes", "n13 13 B" + "other 78 B");

        Root.Child("__proto__").Add(100);

        await ShowsAsync(page, "#nodes", "n14 14 B" + "other 91 B");
        Assert.Equal(["n20 20 B"], await VisibleAsync(page, "#nodes .legend > :has(.node1)"));
        Assert.Equal(["__proto__ 100 B"], await VisibleAsync(page, "#nodes .legend > :has(.node8)"));
        Assert.Equal(["n20"], await VisibleAsync(page, "#tree ul li:has(.node1) a"));
    }

    private static Type TypeWithAStaticBuffer(string name)
    {
        TypeBuilder builder = AssemblyBuilder
            .DefineDynamicAssembly(new("Odd"), AssemblyBuilderAccess.Run)
            .DefineDynamicModule("Odd")
            .DefineType(name);
        builder.DefineField("Bytes", typeof(byte[]), FieldAttributes.Public | FieldAttributes.Static);
        Type type = builder.CreateType();
        type.GetField("Bytes")!.SetValue(null, new byte[20_000_000]);
        return type;
    }

    private static Task ShowsAsync(IPage page, string selector, string text) =>
        UntilAsync(() =>
            page.EvaluateFunctionAsync<bool>(
                """
                (selector, text) => {
                    const found = document.querySelector(selector);
                    return !!found?.checkVisibility() && found.textContent.includes(text);
                }
                """,
                selector,
                text
            )
        );

    /// <summary>The text of each visible match, without that of its child elements.</summary>
    private static Task<string[]> VisibleAsync(IPage page, string selector) =>
        page.EvaluateFunctionAsync<string[]>(
            """
            selector => [...document.querySelectorAll(selector)]
                .filter(found => found.checkVisibility())
                .map(found => [...found.childNodes].find(node => node instanceof Text).data.trim())
            """,
            selector
        );

    /// <summary>Returns when the page shows its first report.</summary>
    private async Task<IPage> OpenAsync(IBrowser browser)
    {
        IPage page = await browser.NewPageAsync();
        page.DefaultTimeout = Chromium.DeadlineMilliseconds;
        page.PageError += (_, error) => _errors.Enqueue(error.Message);
        page.Console += (_, line) => _errors.Enqueue(line.Message.Text);
        await page.GoToAsync($"{Http.BaseAddress}debug/memory");
        await ShowsAsync(page, "#title", Root.Name);
        return page;
    }
}
