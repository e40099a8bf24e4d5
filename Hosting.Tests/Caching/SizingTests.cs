using System.Buffers;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class SizingTests : CacheTest
{
    // None of these makes garbage, so what it allocates is what it keeps.
    private static readonly Dictionary<string, Func<object>> s_values = new()
    {
        ["number"] = () => 1.5m,
        ["string"] = NewText,
        ["array of structs"] = () => new Guid[100],
        ["structs with references"] = () => new (int, (string, byte))[] { (1, (NewText(), 2)), (3, (NewText(), 4)) },
        ["boxed struct"] = () => KeyValuePair.Create(NewText(), new int[7]),
        ["nullable struct"] = () => new StrongBox<(int, string)?>((1, NewText())),
        ["inherited fields"] = () => new Names { NewText() },
        ["dictionary"] = () => new Dictionary<int, string>(10) { [1] = NewText() },
        ["cycle"] = () => new LinkedList<string>().AddLast(NewText()),
        ["delegate"] = () => new Func<string>(NewText().Trim),
        ["memory"] = () => new byte[1000].AsMemory(1, 2),
        ["read-only memory"] = () => new ReadOnlyMemory<byte>(new byte[1000], 1, 2),
        ["segment"] = () => new ArraySegment<byte>(new byte[1000], 1, 2),
        ["part of a string"] = () => NewText().AsMemory(1, 2),
        ["memory of characters"] = () => new char[1000].AsMemory(1, 2),
        ["segment of characters"] = () => new ArraySegment<char>(new char[1000], 1, 2),
        ["memory of numbers"] = () => new float[1000].AsMemory(1, 2),
        ["inline array"] = () =>
        {
            InlineArray3<string> texts = default;
            texts[2] = NewText();
            return texts;
        },
    };

    private static bool s_hasRunInitializer;

    public static TheoryData<string> Kinds => [.. s_values.Keys];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Value_CostsWhatItHasAllocated(string kind)
    {
        s_values[kind]();
        long before = GC.GetAllocatedBytesForCurrentThread();
        object value = s_values[kind]();
        long allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal(allocated, BytesOf(value));
    }

    [Fact]
    public void ObjectsOfTheProcess_CostNothing_AsInAWatch()
    {
        object[] stops =
        [
            System.Diagnostics.Tracing.EventSource.GetSources().First(),
            typeof(string).GetMethod(nameof(string.Insert))!.GetParameters()[0],
            Thread.CurrentThread,
            System.Globalization.CultureInfo.InvariantCulture,
            Root,
        ];

        Assert.All(stops, stop => Assert.Equal(BytesOf(new object?[1]), BytesOf(new[] { stop })));
    }

    [Fact]
    public void Matrix_CountsItsElements() =>
        Assert.InRange(
            BytesOf(
                new byte[]?[,]
                {
                    { null, null },
                    { null, new byte[5000] },
                }
            ),
            5000,
            5200
        );

    [Fact]
    public void SizeOf_ReplacesTheValue_ButNotTheKey()
    {
        Services.AddTracedMemoryCache(options => options.SizeOf = (_, _) => 10_000);

        Cache.Set((1, new string('k', 1000)), new byte[50_000]);

        Assert.InRange(Root.TotalBytes, 12_400, 12_600);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(0)]
    public void SizeOf_IsAskedAgainForALateResult(int? bytesBefore)
    {
        Services.AddTracedMemoryCache(options =>
            options.SizeOf = (_, value) => value is Lazy<int> { IsValueCreated: true } lazy ? lazy.Value : bytesBefore
        );
        _ = Cache.Set("key", new Lazy<int>(() => 50_000)).Value;

        ((TracedMemoryCache)Cache).CountChanges();

        Assert.InRange(Root.TotalBytes, 50_000, 51_000);
    }

    [Fact]
    public void SizeOfThatFailsForALateResult_FailsNoOtherWrite()
    {
        Services.AddTracedMemoryCache(options =>
            options.SizeOf = (_, value) => value is Lazy<byte[]> { IsValueCreated: true } ? -1 : null
        );
        _ = Cache.Set("key", new Lazy<byte[]>(() => new byte[50_000])).Value;

        Cache.Set("other", new Lazy<int>());

        Assert.InRange(Root.TotalBytes, 50_000, 52_000);
        Assert.Equal(["SizeOfFailed"], LoggedEvents);
    }

    [Fact]
    public void HugeDeclaredSize_IsRefused()
    {
        Services.AddTracedMemoryCache(options => options.SizeOf = (_, _) => long.MaxValue);
        Root.LimitBytes = 1000;

        Cache.Set("key", "value");

        Assert.Equal((0, 0), (Cache.Count, Root.TotalBytes));
    }

    [Fact]
    public void NoCodeOfTheValueRuns_AndNativeMemoryCountsByLength()
    {
        Assert.InRange(BytesOf(new Untouchable().Slice(5000)), 4900, 5100);
        Assert.False(s_hasRunInitializer);
    }

    [Fact]
    public void Services_AreNotCounted_ButOtherListsAre()
    {
        var service = new Names { new('x', 10_000) };
        Services.AddSingleton(_ => service).AddSingleton(_ => new List<int>());

        Assert.InRange(
            BytesOf((Provider.GetRequiredService<Names>(), Cache, typeof(string), new List<int>(1000))),
            4000,
            4200
        );
    }

    [Fact]
    public void RegisteredInstance_IsNotCounted_ButOthersOfItsTypeAre()
    {
        var defaults = new Names { new('x', 10_000) };
        int[] table = new int[10_000];
        Services.AddSingleton(defaults).AddKeyedSingleton("table", table);

        Assert.InRange(BytesOf((defaults, table, new Names { new('y', 2000) })), 4000, 4200);
    }

    [Fact]
    public void LargeArrayOfStructs_CountsWhatItsElementsShareOnce()
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        byte[] common = new byte[5_000_000];
        var rows = new (byte[], byte[])[60_000];
        for (int row = 0; row < rows.Length; row++)
            rows[row] = (common, new byte[row / 1000]);
        double allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.InRange(BytesOf(rows) / allocated, 0.97, 1.03);
        Assert.Empty(LoggedEvents);
    }

    [Fact]
    public void EndlessChain_IsCutOff_AndLogged()
    {
        object[] chain = [];
        for (int link = 0; link < 1_010_000; link++)
            chain = [chain];

        Cache.Set("key", chain);

        Assert.InRange(Root.TotalBytes, 32_000_000, 32_001_000);
        Assert.Equal(["SizeUnknown"], LoggedEvents);
    }

    [Fact]
    public void LazyValues_AreCountedOnceTheyExist_WhileOthersNeverDo()
    {
        Root.LimitBytes = 1_000_000;

        for (int key = 1; key <= 100; key++)
        {
            Cache.Set(-key, new Lazy<int>());
            _ = Cache.Set(key, new Lazy<byte[]>(() => new byte[100_000])).Value;
        }

        Assert.Equal(10, Cache.Keys.Count(key => (int)key > 0));
    }

    private static string NewText() => new('x', 101);

    private sealed class Names : List<string>;

    private sealed class Untouchable : MemoryManager<byte>
    {
        public WithInitializer Content { get; set; }

        public Memory<byte> Slice(int length) => CreateMemory(length);

        public override int GetHashCode() => throw new NotSupportedException();

        public override Span<byte> GetSpan() => throw new NotSupportedException();

        public override MemoryHandle Pin(int elementIndex) => throw new NotSupportedException();

        public override void Unpin() => throw new NotSupportedException();

        protected override bool TryGetArray(out ArraySegment<byte> segment) => throw new NotSupportedException();

        protected override void Dispose(bool disposing) { }
    }

    private readonly record struct WithInitializer(string Text)
    {
        static WithInitializer() => s_hasRunInitializer = true;
    }
}
