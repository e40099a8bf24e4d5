using System.Collections;
using System.Collections.Concurrent;
using System.Threading.Channels;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Heap;

/// <summary>The writer runs inside the walk, so its pace does not depend on the machine.</summary>
/// <remarks>The walk knows these queues by internal names. This fails if one changes.</remarks>
[LongTest]
public sealed class BusyQueueTests : WatchTest
{
    private const int Messages = 3000;

    private static readonly Dictionary<string, Func<Subject>> s_queues = new()
    {
        ["Queue<T>"] = () => Of(new Queue<Message>(), queue => (queue.Enqueue, () => queue.Dequeue())),
        ["Queue"] = () => Of(new Queue(), queue => (queue.Enqueue, () => queue.Dequeue())),
        ["ConcurrentQueue"] = () =>
            Of(new ConcurrentQueue<Message>(), queue => (queue.Enqueue, () => queue.TryDequeue(out _))),
        ["Unbounded"] = () => OfChannel(Channel.CreateUnbounded<Message>()),
        ["SingleReader"] = () => OfChannel(Channel.CreateUnbounded<Message>(new() { SingleReader = true })),
        ["Bounded"] = () => OfChannel(Channel.CreateBounded<Message>(2 * Messages)),
    };

    public static TheoryData<string> Queues => [.. s_queues.Keys];

    /// <summary>A new concurrent queue has many segments, and the writer soon leaves them all behind.</summary>
    [Theory, MemberData(nameof(Queues))]
    public void QueueThatTurnsOver_IsReadWithinAQuarterOfItsSize(string kind)
    {
        (int EachObjects, int Turnover)[] paces = [(7, 1), (4, 1), (1, 1), (1, 3), (500, 2500), (1500, 10_007)];
        Assert.All(paces, pace =>
        {
            Subject queue = Fill(kind);
            long atRest = Root.Recount(queue.Value).HeldBytes;
            MemoryTrace trace = Timers.NewRoot();
            int objects = 0;
            trace.EnsureTree().WalkOptions = new() { ReadType = TurnOver };

            Assert.InRange(trace.Recount(queue.Value).HeldBytes, 0.75 * atRest, 1.25 * atRest);

            Type TurnOver(object value)
            {
                int count = value is Message or byte[] && ++objects % pace.EachObjects == 0 ? pace.Turnover : 0;
                for (int at = 0; at < count; at++)
                {
                    queue.Add(new(Block()));
                    queue.Remove();
                }

                return value.GetType();
            }
        });
    }

    [Theory, MemberData(nameof(Queues))]
    public void QuietQueue_IsReadExactly_WhereverItsHeadIs(string kind)
    {
        Subject queue = Fill(kind);
        for (int left = Messages; left >= 0; left -= 500)
        {
            Assert.Equal(left * 1000, Root.Recount(queue.Value).Holders.Sum(row => row.BufferBytes));
            for (int at = 0; at < 1700 && left > 0; at++)
            {
                if (at < 1200)
                    queue.Add(new(Block()));
                queue.Remove();
            }
        }
    }

    [Fact]
    public void ItemsThatAPeekHasPreserved_StillCount()
    {
        ConcurrentQueue<byte[]> queue = new([Block(), Block(), Block()]);
        queue.TryPeek(out _);
        queue.TryDequeue(out _);

        Assert.Equal(3000, Root.Recount(queue).Holders.Sum(row => row.BufferBytes));
    }

    private static Subject Fill(string kind)
    {
        Subject queue = s_queues[kind]();
        for (int at = 0; at < Messages; at++)
            queue.Add(new(Block()));
        return queue;
    }

    private static Subject OfChannel(Channel<Message> channel) =>
        new(channel, item => channel.Writer.TryWrite(item), () => channel.Reader.TryRead(out _));

    private static Subject Of<T>(T queue, Func<T, (Action<Message> Add, Action Remove)> bind)
        where T : class => new(queue, bind(queue).Add, bind(queue).Remove);

    private sealed record Subject(object Value, Action<Message> Add, Action Remove);

    private sealed record Message(byte[] Body);
}
