using System.Collections.Concurrent;
using PuppeteerSharp;

namespace MemTrace.Hosts.Tests;

/// <summary>The memory page in a browser whose clock and timers only the test advances.</summary>
internal sealed class DrivenPage(IPage page)
{
    private const string ManualTimers = """
        let now = Date.now();
        Date.now = () => now;
        let polled = Promise.withResolvers();
        const intervals = [];
        setTimeout = (poll) => polled.resolve({ poll });
        setInterval = (tick) => intervals.push(tick);
        AbortSignal.timeout = () => new AbortController().signal;
        window.advance = (seconds) => {
            now += 1000 * seconds;
            intervals.forEach((tick) => tick());
        };
        window.settled = async () => void (await polled.promise);
        window.startPoll = async () => {
            const { poll } = await polled.promise;
            polled = Promise.withResolvers();
            poll();
        };
        """;

    public ConcurrentQueue<string> Errors { get; } = [];

    public static async Task<DrivenPage> OpenAsync(IBrowser browser, Uri server, string selection = "")
    {
        IPage page = await browser.NewPageAsync();
        var driven = new DrivenPage(page);
        page.DefaultTimeout = Chromium.DeadlineMilliseconds;
        page.PageError += (_, error) => driven.Errors.Enqueue(error.Message);
        await page.EvaluateExpressionOnNewDocumentAsync($"{{ {ManualTimers} }}");
        await page.GoToAsync($"{server}debug/memory{selection}");
        await page.EvaluateExpressionAsync("settled()");
        return driven;
    }

    /// <summary>Returns when the page has handled its next request.</summary>
    public Task PollAsync() => page.EvaluateExpressionAsync("startPoll().then(settled)");

    public Task<T> EvaluateAsync<T>(string script) => page.EvaluateExpressionAsync<T>(script);

    public Task RunAsync(string script) => page.EvaluateExpressionAsync(script);

    /// <summary>The text of all visible matches.</summary>
    public Task<string> TextAsync(string selector) =>
        page.EvaluateFunctionAsync<string>(
            "selector => [...document.querySelectorAll(selector)].filter(one => one.checkVisibility()).map(one => one.textContent).join('|')",
            selector
        );
}
