using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

public sealed class LibraryCacheTests
{
    private const string Prelude = """
        using BitFaster.Caching;
        using BitFaster.Caching.Lfu;
        using BitFaster.Caching.Lru;
        using Microsoft.Extensions.Caching.Distributed;
        using Microsoft.Extensions.Caching.Hybrid;
        using Microsoft.Extensions.Caching.Memory;
        using ZiggyCreatures.Caching.Fusion;

        public sealed record Photo(string Name, byte[] Data);
        public sealed record User(string Name, int Age);

        """;

    private static readonly MetadataReference[] Libraries =
    [
        .. new[]
        {
            typeof(Microsoft.Extensions.Caching.Memory.IMemoryCache),
            typeof(Microsoft.Extensions.Caching.Memory.MemoryCache),
            typeof(ZiggyCreatures.Caching.Fusion.IFusionCache),
            typeof(BitFaster.Caching.ICache<,>),
        }.Select(type => MetadataReference.CreateFromFile(type.Assembly.Location)),
    ];

    [Theory]
    [InlineData("IMemoryCache", "cache.Get<Photo>(key)")]
    [InlineData("IMemoryCache", "cache.Get<string>(key)")]
    [InlineData("IMemoryCache", "((Photo)cache.Get(key)).Data.ToArray()")]
    [InlineData("IMemoryCache", "cache.TryGetValue(key, out var found) ? (byte[])found : null")]
    [InlineData("IMemoryCache", "await cache.GetOrCreateAsync(key, _ => Task.FromResult(made))")]
    [InlineData("MemoryCache", "cache.TryGetValue(key, out Photo found) ? found.Data : null")]
    [InlineData("IDistributedCache", "await cache.GetAsync(key)")]
    [InlineData("IDistributedCache", "cache.GetString(key)")]
    [InlineData("HybridCache", "await cache.GetOrCreateAsync(key, _ => new ValueTask<Photo>(made))")]
    [InlineData("HybridCache", "await cache.GetOrCreateAsync(key, made, (state, _) => new ValueTask<Photo>(state))")]
    [InlineData("IFusionCache", "cache.GetOrSet<Photo>(key, _ => made, TimeSpan.Zero).Data")]
    [InlineData("IFusionCache", "(await cache.TryGetAsync<byte[]>(key)).Value")]
    [InlineData("FusionCache", "cache.GetOrDefault<Photo>(key)")]
    [InlineData("ConcurrentLru<string, Photo>", "cache.GetOrAdd(key, _ => made)")]
    [InlineData("ConcurrentLfu<string, byte[]>", "cache.TryGet(key, out var found) ? found : null")]
    [InlineData("IAsyncCache<string, Photo>", "await cache.GetOrAddAsync(key, _ => Task.FromResult(made))")]
    [InlineData("IScopedCache<string, System.IO.MemoryStream>", "cache.ScopedGetOrAdd(key, _ => null).Value.ToArray()")]
    public async Task KeptPayload_IsUncounted(string cache, string value) =>
        Assert.Equal(["MT1010"], await CheckAsync(Viewer(cache, $"_kept.Add({value});")));

    [Theory]
    [InlineData("IMemoryCache", "_kept.Add(cache.Get<User>(key));")]
    [InlineData("IMemoryCache", "_kept.Add(((User)cache.Get(key)).Name);")]
    [InlineData("IMemoryCache", "_kept.Add(cache.Get<Photo>(key).Name);")]
    [InlineData("IMemoryCache", "cache.Set(key + 1, cache.Get<byte[]>(key).ToArray());")]
    [InlineData("IMemoryCache", "var data = cache.Get<byte[]>(key); await Task.Yield(); Console.Write(data[0]);")]
    [InlineData("IFusionCache", "_kept.Add(cache.TryGet<User>(key).Value);")]
    [InlineData("ConcurrentLru<string, byte[]>", "cache.AddOrUpdate(key + 1, cache.GetOrAdd(key, _ => []));")]
    public async Task SmallObjectOrUseWithoutHolder_GetsNoFinding(string cache, string body) =>
        Assert.Empty(await CheckAsync(Viewer(cache, body)));

    [Fact]
    public async Task TurnedOff_NothingIsFollowed() =>
        Assert.Empty(await CheckAsync(Viewer("IMemoryCache", "_kept.Add(cache.Get<Photo>(key));"), isOn: false));

    [Fact]
    public async Task CacheInAFollowedProject_IsChecked()
    {
        var below = HolderRun
            .Project(
                "Store",
                Prelude
                    + "public class Store(IMemoryCache cache) { public Photo Find(string key) => cache.Get<Photo>(key); }"
            )
            .AddReferences(Libraries);
        var host = HolderRun.Project(
            "Host",
            "public class Host(Store store) { readonly List<Photo> _kept = []; public void Show(string key) => _kept.Add(store.Find(key)); }",
            below
        );

        Assert.Equal(["MT1010"], await CheckAsync(host.AddReferences(Libraries)));
    }

    [Fact]
    public async Task CacheThatAReferenceExposes_IsChecked_AlthoughNoFileNamesItsLibrary()
    {
        var shop = HolderRun
            .Project("Shop", "public class Shop { public BitFaster.Caching.ICache<int, byte[]> Pages = null!; }")
            .AddReferences(Libraries);
        var viewer = HolderRun.Project(
            "App",
            "public class Viewer(Shop shop) { readonly List<byte[]> _kept = []; public void Show(int id) => _kept.Add(shop.Pages.GetOrAdd(id, _ => [])); }",
            shop
        );

        Assert.Equal(["MT1010"], await CheckAsync(viewer.AddReferences(Libraries)));
    }

    [Fact]
    public void ReferenceThatNamesNoLibrary_ExposesNoCache()
    {
        var library = MetadataReference.CreateFromFile(
            typeof(Microsoft.Extensions.Caching.Memory.IMemoryCache).Assembly.Location
        );
        var shop = HolderRun.Project("Shop", "public class Shop;").AddReferences(library);
        var viewer = HolderRun.Project("App", "public class Viewer;", shop).AddReferences(library);

        Assert.False(CacheLibraries.MayBeUsedIn(viewer));
    }

    private static Compilation Viewer(string cache, string body) =>
        HolderRun
            .Project(
                "App",
                $$"""
                {{Prelude}}public class Viewer({{cache}} cache)
                {
                    private readonly List<object> _kept = [];
                    public async Task ShowAsync(string key, Photo made) { {{body}} }
                }
                """
            )
            .AddReferences(Libraries);

    private static async Task<IEnumerable<string>> CheckAsync(Compilation project, bool isOn = true)
    {
        Assert.DoesNotContain(project.GetDiagnostics(HolderRun.Token), one => one.Severity == DiagnosticSeverity.Error);
        var options = new Dictionary<string, string> { [BuildProperties.FollowReferences] = "true" };
        if (!isOn)
            options[BuildProperties.LibraryCaches] = "false";
        return (await AllAnalyzers.RunAsync(project, new([], new TestOptions(options)))).Select(finding => finding.Id);
    }
}
