using System.Reflection;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Classes that a careless fix would break. Each is refused, or behaves as before and counts what it holds.</summary>
[LongTest]
public sealed class HarmlessFixTests
{
    private const string Library = """
        using System.Reflection;

        public sealed record Page(byte[] Data);

        public sealed class Cache
        {
            [LendsMemory(GrowingOnly = true)]
            public Page Get(int id) => new(new byte[id * 100_000]);
        }

        public static class Scene
        {
            private const BindingFlags All = BindingFlags.NonPublic | BindingFlags.Public | BindingFlags.Instance;

            public static readonly MemoryTrace Default = new("own");

            /// <summary>The object or the static class that has the field '_held'.</summary>
            public static object? Holder { get; set; }

            /// <summary>What an object keeps after 'Dispose' has ended its registration is not counted.</summary>
            public static bool IsDisposed { get; set; }

            public static MemoryTrace Node(string name) => Default.Child(name);

            public static T Keep<T>(T holder) => (T)(Holder = holder!);

            public static (string Result, long Held, long Counted) Play()
            {
                var result = Scenario.Run(new Cache());
                Default.Measure();
                var field = (Holder as Type ?? Holder!.GetType()).GetField("_held", All | BindingFlags.Static)!;
                return (result, IsDisposed ? 0 : Recount(field.GetValue(Holder)), Default.TotalBytes);
            }

            private static long Recount(object? value) => value switch
            {
                byte[] bytes => bytes.Length,
                ReadOnlyMemory<byte> bytes => bytes.Length,
                System.Threading.Channels.Channel<byte[]> channel => channel.Reader.TryRead(out var next) ? next.Length + Recount(channel) : 0,
                System.Collections.IDictionary map => Recount(map.Values),
                System.Collections.IEnumerable items => items.Cast<object>().Sum(Recount),
                _ when value?.GetType().Assembly == typeof(Scene).Assembly => value!.GetType().GetFields(All).Sum(field => Recount(field.GetValue(value))),
                _ => 0,
            };
        }
        """;

    public static TheoryData<FixCase> Cases => FixCases.Of("Harmless");

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task FixedClass_BehavesAsBefore_AndCountsWhatItHolds(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([.. item.Sources, Library]);
        workspace.ForbidWatches();
        Assert.Contains(await workspace.FindingsAsync(), finding => finding.Id == "MT1010");

        await workspace.FormatAllAsync();

        string text = await workspace.TextAsync();
        TestContext.Current.TestOutputHelper!.WriteLine(text);
        var (before, after) = (await PlayAsync(item.Sources[0], item), await PlayAsync(text, item));
        Assert.Equal(before.Result, after.Result);
        Assert.Equal(text == item.Sources[0] ? 0 : after.Held, after.Counted);
    }

    /// <summary>All tests share the default trace, so each program gets a root of its own.</summary>
    private static async Task<(string Result, long Held, long Counted)> PlayAsync(string holder, FixCase item)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            holder.Replace("MemoryTrace.Default", "Scene.Default"),
            item.Sources[1],
            Library,
        ]);
        MethodInfo play = (await workspace.LoadAsync()).GetType("Scene")!.GetMethod("Play")!;
        return play.CreateDelegate<Func<(string, long, long)>>()();
    }
}
