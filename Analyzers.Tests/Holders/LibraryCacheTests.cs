using System.Runtime.InteropServices;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

[LongTest]
public sealed class LibraryCacheTests
{
    private const string Prelude = """
        using BitFaster.Caching;
        using BitFaster.Caching.Lfu;
        using BitFaster.Caching.Lru;
        using EasyCaching.Core;
        using LazyCache;
        using Microsoft.AspNetCore.OutputCaching;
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
            typeof(LazyCache.IAppCache),
            typeof(EasyCaching.Core.IEasyCachingProvider),
            typeof(System.Runtime.Caching.ObjectCache),
        }.Select(type => MetadataReference.CreateFromFile(type.Assembly.Location)),
        MetadataReference.CreateFromFile(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "netstandard.dll")),
        MetadataReference.CreateFromFile(
            Directory.GetFiles(
                Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", "Microsoft.AspNetCore.App"),
                "Microsoft.AspNetCore.OutputCaching.dll",
                SearchOption.AllDirectories
            )[0]
        ),
    ];

    [Theory]
    [InlineData("IMemoryCache", "cache.Get<Photo>(key)")]
    [InlineData("IMemoryCache", "((Photo)cache.Get(key)).Data.ToArray()")]
    [InlineData("IMemoryCache", "cache.TryGetValue(key, out var found) ? (byte[])found : null")]
    [InlineData("IMemoryCache", "await cache.GetOrCreateAsync(key, _ => Task.FromResult(made))")]
    [InlineData("MemoryCache", "cache.TryGetValue(key, out Photo found) ? found.Data : null")]
    [InlineData("IDistributedCache", "await cache.GetAsync(key)")]
    [InlineData("HybridCache", "await cache.GetOrCreateAsync(key, _ => new ValueTask<Photo>(made))")]
    [InlineData("HybridCache", "await cache.GetOrCreateAsync(key, made, (state, _) => new ValueTask<Photo>(state))")]
    [InlineData("IFusionCache", "cache.GetOrSet<Photo>(key, _ => made, TimeSpan.Zero).Data")]
    [InlineData("IFusionCache", "(await cache.TryGetAsync<byte[]>(key)).Value")]
    [InlineData("FusionCache", "cache.GetOrDefault<Photo>(key)")]
    [InlineData("ConcurrentLru<string, Photo>", "cache.GetOrAdd(key, _ => made)")]
    [InlineData("ConcurrentLfu<string, byte[]>", "cache.TryGet(key, out var found) ? found : null")]
    [InlineData("IAsyncCache<string, Photo>", "await cache.GetOrAddAsync(key, _ => Task.FromResult(made))")]
    [InlineData("IScopedCache<string, System.IO.MemoryStream>", "cache.ScopedGetOrAdd(key, _ => null).Value.ToArray()")]
    [InlineData("IMemoryCache", "cache.Set(key, made)")]
    [InlineData("ConcurrentLru<string, byte[]>", "cache.First().Value")]
    [InlineData("ICache<string, Photo>", "cache.Select(pair => pair.Value.Data).ToList()")]
    [InlineData("IAppCache", "cache.GetOrAdd(key, () => made)")]
    [InlineData("IAppCache", "await cache.GetAsync<byte[]>(key)")]
    [InlineData("IEasyCachingProvider", "(await cache.GetAsync<byte[]>(key)).Value")]
    [InlineData("System.Runtime.Caching.MemoryCache", "(byte[])cache.Get(key)")]
    [InlineData("System.Runtime.Caching.ObjectCache", "cache[key] as Photo")]
    [InlineData("IOutputCacheStore", "await cache.GetAsync(key, default)")]
    [InlineData("IBufferDistributedCache", "cache.Get(key)")]
    [InlineData(
        "IBufferDistributedCache",
        "new System.Buffers.ArrayBufferWriter<byte>() is var to && cache.TryGet(key, to) ? to : null"
    )]
    public async Task KeptPayload_IsUncounted(string cache, string value) =>
        Assert.Equal(["MT1010"], await CheckAsync(Viewer(cache, $"_kept.Add({value});")));

    [Theory]
    [InlineData("IMemoryCache", "_kept.Add(cache.Get<User>(key));")]
    [InlineData("IMemoryCache", "_kept.Add(cache.Get<string>(key));")]
    [InlineData("IMemoryCache", "_kept.Add(cache.Get<(byte[], int[])>(key).Item2);")]
    [InlineData("IDistributedCache", "_kept.Add(cache.GetString(key));")]
    [InlineData("IMemoryCache", "_kept.Add(((User)cache.Get(key)).Name);")]
    [InlineData("IMemoryCache", "_kept.Add(cache.Get<Photo>(key).Name);")]
    [InlineData("IMemoryCache", "cache.Set(key + 1, cache.Get<byte[]>(key).ToArray());")]
    [InlineData("IMemoryCache", "var data = cache.Get<byte[]>(key); await Task.Yield(); Console.Write(data[0]);")]
    [InlineData("IFusionCache", "_kept.Add(cache.TryGet<User>(key).Value);")]
    [InlineData("ConcurrentLru<string, byte[]>", "cache.AddOrUpdate(key + 1, cache.GetOrAdd(key, _ => []));")]
    [InlineData("ConcurrentLru<string, byte[]>", "foreach (var pair in cache) _kept.Add(pair.Key);")]
    [InlineData("IMemoryCache", "_kept.Add(cache.Set(key, made.Name));")]
    [InlineData("IAppCache", "_kept.Add(cache.Get<User>(key));")]
    [InlineData("IEasyCachingProvider", "_kept.Add(cache.Get<string>(key).Value);")]
    [InlineData("System.Runtime.Caching.ObjectCache", "_kept.Add((User)cache.Get(key));")]
    public async Task SmallObjectOrUseWithoutHolder_GetsNoFinding(string cache, string body) =>
        Assert.Empty(await CheckAsync(Viewer(cache, body)));

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(500))];

    /// <summary>Puts a value into collections and classes, and gets it from the cache in one of several ways.</summary>
    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task CachedValue_IsPayload_OnlyWithBytesWithinTwoLevels(int seed)
    {
        var random = new Random(seed);
        string[] bytes = ["byte[]", "ReadOnlyMemory<byte>", "List<byte>", "Stream", "ArraySegment<byte>"];
        string[] others =
        [
            "string",
            "char[]",
            "int[]",
            "List<long>",
            "float[]",
            "Guid[]",
            "Version",
            "HashSet<string>",
        ];
        string[] collections = ["#", "#", "List<#>", "Dictionary<string, #>", "(int, #)"];
        string[] reads =
        [
            "cache.Get<#>(key)",
            "(#)cache.Get(key)",
            "Find<#>(key)",
            "cache.TryGetValue(key, out # found) ? found : default",
        ];
        var (isBytes, levels) = (random.Next(2) == 0, random.Next(4));
        var (type, classes) = (Pick(collections).Replace("#", Pick(isBytes ? bytes : others)), "");
        for (var level = 0; level < levels; level++)
        {
            classes += $"public sealed record Level{level}(string Name, int[] Ids, {type} Content);";
            type = Pick(collections).Replace("#", $"Level{level}");
        }

        var body = $"_kept.Add({Pick(reads).Replace("#", type)}); T Find<T>(string name) => cache.Get<T>(name);";

        Assert.Equal(isBytes && levels <= 2 ? ["MT1010"] : [], await CheckAsync(Viewer("IMemoryCache", body, classes)));

        string Pick(string[] choices) => choices[random.Next(choices.Length)];
    }

    [Fact]
    public async Task CachedString_IsPayloadBehindAnAnnotatedWrapper()
    {
        const string Wrapper =
            "public static class Pages { [LendsMemory] public static string Html(IMemoryCache cache) => cache.Get<string>(1); }";

        Assert.Equal(["MT1010"], await CheckAsync(Viewer("IMemoryCache", "_kept.Add(Pages.Html(cache));", Wrapper)));
    }

    [Theory]
    [InlineData("Console.Write(cache.GetString(key));", false)]
    [InlineData("Ids.All.TryGetValue(key, out _);", false)]
    [InlineData("_kept.Add(cache.Get(key));", true)]
    public async Task MemberThatIsTooLarge_IsNamedOnlyIfItMayGetBytes(string statement, bool isNamed)
    {
        var nesting = $"{new string('{', MemberSize.MaxDepth)}{new string('}', MemberSize.MaxDepth)}";

        var rules = await CheckAsync(
            Viewer(
                "IDistributedCache",
                statement + nesting,
                "static class Ids { public static Dictionary<string, int> All = []; }"
            )
        );

        Assert.Equal(isNamed, rules.Contains("MT5002"));
    }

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

    private static Compilation Viewer(string cache, string body, string classes = "") =>
        HolderRun
            .Project(
                "App",
                $$"""
                {{Prelude}}{{classes}}
                public class Viewer({{cache}} cache)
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
