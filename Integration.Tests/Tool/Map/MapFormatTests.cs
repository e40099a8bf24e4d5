using System.Collections.Concurrent;
using MemTrace.Hosts.Tests;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Map;

namespace MemTrace.Tool.Tests.Map;

public sealed class MapFormatTests
{
    private const string Markup = "</template><b>\"a|b\"`]";
    private const int HolderCount = 200;

    [Theory]
    [InlineData(0, "memtrace fix --measured.*MemoryTrace.Watch")]
    [InlineData(HolderCount - 1, "memtrace check")]
    public void DetailsOfAHolder_GiveTheNextStep(int holder, string step) =>
        Assert.Matches(
            $@"<template><h2>Queue {holder}</h2>.*\s*<p><strong>Next:.*{step}",
            new HtmlMap(MapWith("Queue")).Render()
        );

    [Theory]
    [InlineData(true, 1, true)]
    [InlineData(false, 1, false)]
    [InlineData(true, 0, false)]
    public void Notes_AreFolded_UnlessHoldersMayBeMissing(bool isComplete, int caches, bool areFolded)
    {
        var map = MapWith("Queue");
        map = map with { Notes = ["Skipped Demo"], IsComplete = isComplete, Caches = [.. map.Caches.Take(caches)] };

        Assert.All([new HtmlMap(map).Render(), new MarkdownMap(map).Render()], page =>
        {
            Assert.Contains("Skipped Demo", page);
            Assert.Equal(areFolded, page.Contains("<details><summary>1 note about", StringComparison.Ordinal));
        });
    }

    [Fact]
    public void Text_HasNoControlCharacterOfTheUser() =>
        Assert.DoesNotContain(new TextMap(MapWith("\e[2J\r"), hasColors: false).Render(), letter =>
            letter is '\e' or '\r'
        );

    [Fact]
    public void Markdown_EscapesNames_AndShortensOnlyTheDiagram()
    {
        var markdown = new MarkdownMap(MapWith(Markup)).Render();

        Assert.DoesNotContain("<b>", markdown);
        Assert.Contains("h0[\"#60;#47;template#62;#60;b#62;#34;a#124;b#34;#96;#93; 0\"]:::uncounted", markdown);
        Assert.Contains("[\"88 more\"]:::uncounted", markdown);
        Assert.Contains("""| counted | \</template\>\<b\>"a\|b"\`\] 199 |""", markdown);
    }

    [Fact, LongTest]
    public async Task Page_ShowsAChainOnAClick_Filters_AndKeepsNamesAsText()
    {
        await using var browser = await Chromium.LaunchAsync(width: 360);
        var page = await browser.NewPageAsync();
        page.DefaultTimeout = Chromium.DeadlineMilliseconds;
        ConcurrentQueue<string> unwanted = [];
        page.PageError += (_, error) => unwanted.Enqueue(error.Message);
        page.Console += (_, line) => unwanted.Enqueue(line.Message.Text);
        page.Request += (_, load) => unwanted.Enqueue(load.Request.Url);

        await page.SetContentAsync(new HtmlMap(MapWith(Markup)).Render());
        Assert.Equal(HolderCount, await VisibleAsync());
        Assert.True(
            await page.EvaluateExpressionAsync<bool>(
                "all('html, main, aside').every(box => box.scrollWidth <= box.clientWidth)"
            )
        );

        await page.ClickAsync("input[value=uncounted]");
        Assert.Equal(HolderCount / 2, await VisibleAsync());
        await page.TypeAsync("input[type=search]", "] 150");
        Assert.Equal(1, await VisibleAsync());
        await page.ClickAsync("button:not([hidden])");

        Assert.Equal(
            $"Keep(150); // {Markup}",
            await page.EvaluateExpressionAsync<string>("all('aside pre')[0].textContent")
        );
        Assert.Empty(await page.QuerySelectorAllAsync("b"));
        Assert.Empty(unwanted);

        Task<int> VisibleAsync() =>
            page.EvaluateExpressionAsync<int>("all('button').filter(holder => holder.checkVisibility()).length");
    }

    /// <summary>The text is in every place that can have a user's text. The first half of the holders is uncounted.</summary>
    private static MemoryMap MapWith(string text)
    {
        var holders =
            from index in Enumerable.Range(0, HolderCount)
            let state = index < HolderCount / 2 ? MapState.Uncounted : MapState.Counted
            select new MapHolder($"{text} {index}", Line(index), [new(state, text, text, [new(Line(index), text)])]);
        return new(
            text,
            CheckedSources.Folder,
            [new(text, Line(0), [text], [.. holders])],
            [new(text, Line(0))],
            [text],
            IsComplete: true
        );

        SourceRange Line(int index) =>
            new(Path.Join(CheckedSources.Folder, text), new(new(index, 0), new(index, 4)), $"Keep({index}); // {text}");
    }
}
