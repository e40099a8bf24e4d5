using System.Collections.Concurrent;
using PuppeteerSharp;

namespace MemTrace.Hosting.Tests;

public sealed class BrowserTests : HostTest
{
    private const int PhoneWidth = 360;

    [Fact]
    public async Task Page_OnAPhone_ShowsNamesAsText_AndFollowsTheTrace()
    {
        await using IBrowser browser = await Chromium.LaunchAsync(PhoneWidth);
        await StartAsync("Name=<b>store</b> LimitBytes=20000 StallAge=00:00:00.1");
        MemoryTrace odd = Root.Child("<b>a/b</b> & #?% 日志" + new string('x', 200));
        using EntryCache cache = CacheWithOneEntry(odd);
        using CachedEntries copy = cache.CopyRange(1, 2, filePath: "<b>Apply.cs", lineNumber: 7);
        IPage page = await browser.NewPageAsync();
        page.DefaultTimeout = Chromium.DeadlineMilliseconds;
        ConcurrentQueue<string> errors = [];
        page.PageError += (_, error) => errors.Enqueue(error.Message);
        page.Console += (_, line) => errors.Enqueue(line.Message.Text);

        await page.GoToAsync($"{Http.BaseAddress}debug/memory");
        await ShowsAsync("#tree", odd.Name);
        await ShowsAsync("#copies", "<b>Apply.cs:7");
        MemoryReservation held = await odd.ReserveAsync(1000, Token, "<b>Held.cs", 8);
        Task<MemoryReservation> blocked = odd.ReserveAsync(12_000, Token, "<b>Blocked.cs", 9).AsTask();
        await ShowsAsync("#stall:not([hidden])", "stalled at the limit of <b>store</b>");
        await ShowsAsync("#caches", "Not registered");
        await ShowsAsync("#waiting", "held up by the limit of <b>store</b>");
        await ShowsAsync("#reservations", "<b>Held.cs:8");
        Assert.Single(await page.QuerySelectorAllAsync("#parts line.limit"));
        Assert.Empty(await page.QuerySelectorAllAsync("#heap .limit"));
        Assert.Empty(await page.QuerySelectorAllAsync("b"));
        Assert.Equal(PhoneWidth, await page.EvaluateExpressionAsync<int>("document.documentElement.scrollWidth"));
        Assert.True(
            await page.EvaluateExpressionAsync<bool>(
                "document.querySelector('polygon.resident').getBBox().height > 0.4"
            )
        );

        await page.EvaluateExpressionAsync("document.querySelector('#largest a').click()");
        await ShowsAsync("#tree > li > .row", odd.Name);
        odd.Add(2048);
        await ShowsAsync("#parts", "added 2.0 KiB");
        using (odd.Watch(this, _ => new byte[1000]))
        using (odd.Gauge(this, _ => -1))
        {
            odd.Measure();
            await ShowsAsync("#tree", "measured 1.0 KiB");
            await ShowsAsync("#tree", "Incomplete");
        }

        Assert.Empty(errors);

        App.Services.GetRequiredService<MemoryPressure>().Register(cache);
        await ShowsAsync("#caches", "Evicted 1 time for requests");

        (await blocked).Dispose();
        held.Dispose();
        copy.Dispose();
        cache.Dispose();
        odd.Subtract(2048);
        Root.Remove(odd.Name);
        await ShowsAsync("#error:not([hidden])", $"has no child '{odd.Name}'");

        Task ShowsAsync(string selector, string text) =>
            UntilAsync(() =>
                page.EvaluateFunctionAsync<bool>(
                    "(selector, text) => !!document.querySelector(selector)?.textContent.includes(text)",
                    selector,
                    text
                )
            );
    }
}
