using System.Net.WebSockets;
using System.Reflection;
using System.Runtime.CompilerServices;
using MemTrace.Tests.Graphs;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Heap;

public sealed class PausedMethodTests : WatchTest
{
    private static readonly Dictionary<string, Func<MethodTables, MethodTables?>> s_otherFormats = new()
    {
        ["no members"] = _ => null,
        ["sizes without a header"] = real => real with { SizeOf = value => real.SizeOf(value) - 16 },
        ["no references"] = real => real with { HasReferences = _ => false },
        ["a negative count"] = real => WithWords(real, (index, word) => index == 1 ? -word : word),
        ["a huge count"] = real => WithWords(real, (index, word) => index == 1 ? word << 20 : word),
        ["one series less"] = real => WithWords(real, (index, word) => index == 1 && word > 1 ? word - 1 : word),
        ["offsets from the first field"] = real => WithWords(real, (index, word) => index % 2 == 0 ? word - 8 : word),
        ["offsets before the object"] = real => WithWords(real, (index, word) => index % 2 == 0 ? -word : word),
        ["offsets with a flag"] = real => WithWords(real, (index, word) => index % 2 == 0 ? word | 1 : word),
        ["longer series"] = real => WithWords(real, (index, word) => index > 1 && index % 2 == 1 ? word + 8 : word),
        ["empty series"] = real => WithWords(real, (index, word) => index > 1 && index % 2 == 1 ? word - 8 : word),
    };

    private readonly TaskCompletionSource _gate = new();

    public static TheoryData<string> OtherFormats => [.. s_otherFormats.Keys];

    [Fact, LongTest, OwnProcess]
    public void Walk_FindsExactlyWhatTheCollectorKeeps_BesideCompactingCollections() =>
        Assert.Empty(PausedSurvey.Run(LongTests.Scale(400)));

    [Fact]
    public void MethodAndItsLambda_NameTheRowAndTheType()
    {
        Func<Task> lambda = [RuntimeAsyncMethodGeneration(true)]
        async () =>
        {
            byte[] bytes = new byte[5000];
            await KeepAsync(_gate.Task, 9000).ConfigureAwait(false);
            GC.KeepAlive(bytes);
        };
        _ = KeepAsync(_gate.Task, 9000);
        _ = lambda();

        MemoryRecount recount = Root.Recount(_gate);

        const string Row = "await in PausedMethodTests.KeepAsync";
        Assert.Equal((Row, 18_000), (recount.Holders[0].Name, recount.Holders[0].BufferBytes));
        Assert.Contains(recount.Holders[0].Types, type => type is { Name: Row, Count: 2 });
        Assert.Equal(
            $"await in PausedMethodTests.{nameof(MethodAndItsLambda_NameTheRowAndTheType)}",
            recount.Holders[1].Name
        );
    }

    [Fact]
    public void BytesThatOnlyAMethodOfALibraryKeeps_AreFound()
    {
        using var socket = WebSocket.CreateFromStream(new UnreadStream(_gate.Task), new() { IsServer = true });
        foreach (int length in new[] { 1, 50_000, 50_000 })
            _ = socket.SendAsync(new byte[length], WebSocketMessageType.Binary, true, CancellationToken.None);

        Assert.InRange(Root.Recount(socket).Holders.Sum(row => row.BufferBytes), 100_000, 101_000);
    }

    [Theory, MemberData(nameof(OtherFormats))]
    public void OtherFormat_FailsTheCheck_SoTheMethodsAreSkippedWithoutAnException(string format)
    {
        PausedMethods? paused = PausedMethods.Find(real => s_otherFormats[format](real!));
        Root.EnsureTree().WalkOptions = new() { FindPausedMethods = () => paused };
        _ = KeepAsync(_gate.Task, 9000);

        (MemoryRecount recount, int exceptions) = CountExceptions(() => Root.Recount(_gate));

        Assert.Equal((true, 1, 0), (recount.IsIncomplete, recount.SkippedObjects, exceptions));
        Assert.Equal(0, recount.Holders.Sum(row => row.BufferBytes));
    }

    [Fact]
    public void MethodWhoseSeriesLieOutsideOfIt_IsSkipped_AlthoughTheCheckHasPassed()
    {
        bool isChecked = false;
        PausedMethods? paused = PausedMethods.Find(real =>
            WithWords(real!, (_, word) => isChecked ? word + 4096 : word)
        );
        isChecked = true;
        Root.EnsureTree().WalkOptions = new() { FindPausedMethods = () => paused };
        _ = KeepAsync(_gate.Task, 9000);

        Assert.True(Root.Recount(_gate).IsIncomplete);
    }

    [Fact]
    public void MemberThatIsMissingOrHasAnotherType_IsNotCalled()
    {
        MethodInfo length = typeof(string).GetProperty(nameof(string.Length))!.GetMethod!;

        Assert.Equal(3, RuntimeMembers.Chain<string, int>(length)!("abc"));
        Assert.Null(RuntimeMembers.Chain<string, long>(length));
        Assert.Null(RuntimeMembers.Chain<string, int>(null, length));
    }

    [Fact]
    public void ManyWaiters_CauseNoException()
    {
        using var slots = new SemaphoreSlim(0);
        using var cancellation = new CancellationTokenSource();
        for (int count = 0; count < 1000; count++)
            _ = KeepAsync(slots.WaitAsync(cancellation.Token), 1000);

        (MemoryRecount recount, int exceptions) = CountExceptions(() => Root.Recount(slots));

        Assert.Equal((false, 1_000_000, 0), (recount.IsIncomplete, recount.Holders[0].BufferBytes, exceptions));
    }

    [RuntimeAsyncMethodGeneration(true)]
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task KeepAsync(Task gate, int length)
    {
        byte[] bytes = new byte[length];
        await gate.ConfigureAwait(false);
        GC.KeepAlive(bytes);
    }

    private static MethodTables WithWords(MethodTables real, Func<int, nint, nint> change) =>
        real with
        {
            ReadWordBefore = (value, index) => change(index, real.ReadWordBefore(value, index)),
        };

    private static (T Result, int Exceptions) CountExceptions<T>(Func<T> action)
    {
        (Thread thread, int count) = (Thread.CurrentThread, 0);
        AppDomain.CurrentDomain.FirstChanceException += Count;
        T result = action();
        AppDomain.CurrentDomain.FirstChanceException -= Count;
        return (result, count);

        void Count(object? sender, EventArgs arguments)
        {
            if (Thread.CurrentThread == thread)
                count++;
        }
    }

    private sealed class UnreadStream(Task window) : MemoryStream
    {
        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => new(window);
    }
}
