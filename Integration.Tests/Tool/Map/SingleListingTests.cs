using MemTrace.Tool.Map;
using static MemTrace.Tool.Tests.CacheSources;

namespace MemTrace.Tool.Tests.Map;

public sealed class SingleListingTests
{
    private const string Caches = """
        public interface IPages { [LendsMemory(GrowingOnly = true)] byte[] Get(); }
        public interface ITiles { [LendsMemory(GrowingOnly = true)] byte[] Get(); }

        """;

    [Fact]
    public void HolderOfTwoCaches_StandsUnderTheOneWithItsWorstState_WithAllItsStores()
    {
        var map = MapOf(
            Load(
                Caches
                    + """
                    public class Sender(IPages pages, ITiles tiles)
                    {
                        [CountsMemory] long _bytes;
                        readonly Queue<byte[]> _sent = [], _lost = [], _late = [];
                        void Count() { var page = pages.Get(); _sent.Enqueue(page); _bytes += page.Length; }
                        void Lose() { _lost.Enqueue(pages.Get()); _late.Enqueue(pages.Get()); }
                        void Forget() => _sent.Enqueue(tiles.Get());
                    }
                    """
            )
        );

        Assert.Equal(["IPages: Sender._lost, Sender._late", "ITiles: Sender._sent"], map.Caches.Select(Describe));
        Assert.Equal(
            [MapState.Uncounted, MapState.Counted],
            map.Caches[1].Holders.Single().Stores.Select(store => store.State)
        );
        Assert.Equal("2 caches, 3 holders: 3 uncounted.", map.Summary);
        Assert.All(
            [new TextMap(map, hasColors: false).Render(), new MarkdownMap(map).Render(), new HtmlMap(map).Render()],
            text => Assert.Matches("See .{1,6}ITiles.{1,6} for 1 holder of these bytes", text)
        );
    }

    [Fact]
    public void CollectionWithOnlyMinorBytes_StandsAmongTheCollections()
    {
        var map = MapOf(
            Load(
                Caches
                    + """
                    public class Index(IPages pages)
                    {
                        readonly List<byte[]> _tags = [];
                        void Add() => _tags.Add(pages.Get().AsSpan(0, 4).ToArray());
                    }
                    """
            )
        );

        Assert.Equal("Index._tags", Assert.Single(map.Collections).Name);
        Assert.Empty(map.Caches.SelectMany(cache => cache.Holders));
        Assert.Equal(
            ["See 'Collections of buffers' for 1 holder of these bytes.", "No holder was found."],
            map.Caches.SelectMany(cache => cache.Remarks)
        );
    }

    private static string Describe(MapCache cache) =>
        $"{cache.Name}: {string.Join(", ", cache.Holders.Select(holder => holder.Name))}";
}
