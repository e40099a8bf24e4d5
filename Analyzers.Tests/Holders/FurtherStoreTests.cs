using MemTrace.Analyzers.Holders.States;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>Seeded programs keep a copy without a count. One more uncounted store of that copy must not end their warning.</summary>
[LongTest]
public sealed class FurtherStoreTests
{
    /// <summary>Each has its copy in <c>copy</c>, and a <c>@</c> wherever a statement can be added.</summary>
    private static readonly string[] Holders =
    [
        "@ _ = Task.Run(async () => { @ await peer.WriteAsync(copy); @ }); @",
        "@ _ = Task.Run(() => { @ peer.Write(copy); @ });",
        "@ await peer.WriteAsync(copy); @",
        "@ await gate.WaitAsync(); @ peer.Write(copy); @",
        "@ _ = SendAsync(copy); @ async Task SendAsync(byte[] copy) { @ await peer.WriteAsync(copy); @ }",
        "@ await SendAsync(copy); @ async Task SendAsync(byte[] copy) { @ await peer.WriteAsync(copy); @ }",
        "@ _queue.Enqueue(copy); @",
        "@ _retries.Add(() => { @ peer.Write(copy); }); @",
    ];

    private static readonly string[] Stores =
    [
        "_last = copy;",
        "s_last = copy;",
        "Remember(copy);",
        "_note = new(copy);",
        "_note.Body = copy;",
        "_view = copy.AsMemory();",
        "_retry = () => peer.Write(copy);",
        "_queue.Enqueue(copy);",
        "if (peer.CanSeek) _last = copy;",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 40)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void OneMoreUncountedStore_NeverEndsAWarning(int seed)
    {
        var random = new Random(seed);
        var body = Holders[seed % Holders.Length];
        for (var stores = 0; stores <= 3; stores++)
        {
            Assert.True(WorstStateIn(Program(body)) == HolderState.Uncounted, body);

            var places = body.Index().Where(one => one.Item == '@').Select(one => one.Index).ToArray();
            body = body.Insert(random.GetItems(places, 1)[0], random.GetItems(Stores, 1)[0] + " ");
        }
    }

    private static string Program(string body) =>
        $$"""
            public interface IPages { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
            public class Note(byte[] body) { public byte[] Body = body; }
            public class Sender(IPages pages, Stream peer, SemaphoreSlim gate)
            {
                static byte[]? s_last;
                byte[]? _last;
                Note _note = new([]);
                Memory<byte> _view;
                Action? _retry;
                readonly Queue<byte[]> _queue = [];
                readonly List<Action> _retries = [];
                void Remember(byte[] bytes) => _last = bytes;
                public async Task RunAsync() { var copy = pages.Get(1).ToArray(); {{body.Replace("@", "")}} }
            }
            """;
}
