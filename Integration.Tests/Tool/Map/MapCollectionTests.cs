using MemTrace.Tool.Map;

namespace MemTrace.Tool.Tests.Map;

public sealed class MapCollectionTests
{
    [Fact]
    public void MapWithoutACache_ShowsTheCollectionsInEachFormat()
    {
        var map = CacheSources.MapOf(CacheSources.Load("public class Inbox { public Queue<byte[]> Frames = []; }"));

        Assert.EndsWith("1 collection of buffers: 1 uncounted.", map.Summary);
        Assert.Contains(
            "only with 'check --buffer-collections' or MemTraceBufferCollections.\n└─ uncounted  Inbox.Frames",
            new TextMap(map, hasColors: false).Render()
        );
        Assert.Contains(
            @"| uncounted | Inbox.Frames | Queue\<byte\[\]\>: nothing counts its bytes.",
            new MarkdownMap(map).Render()
        );
        Assert.Contains("Queue&lt;byte[]&gt;: nothing counts its bytes.", new HtmlMap(map).Render());
    }

    [Fact]
    public void Collections_HaveTheirStates_TheWorstFirst()
    {
        var map = CacheSources.MapOf(
            CacheSources.Load(
                """
public class C
{
    private readonly List<byte[]> _pages = [], _queue = [], _log = [];
    [System.Diagnostics.CodeAnalysis.SuppressMessage("MemTrace.Reporting", "MT1011")]
    private readonly List<byte[]> _keys = [];
    [CountsMemory] private long _bytes;
    [LendsMemory] public byte[] Get(int id) => _pages[id];
    public void Add(byte[] frame) { _queue.Add(frame); _bytes += frame.Length; }
}
"""
            )
        );

        Assert.Equal(
            ["C._log uncounted", "C._keys accepted", "C._queue counted", "C._pages cache"],
            map.Collections.Select(place => $"{place.Name} {place.State.Name}")
        );
    }
}
