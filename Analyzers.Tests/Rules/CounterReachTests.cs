using MemTrace.Analyzers.Tests.Holders;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A counter is compared with its collection wherever that changes, and only if it does change.</summary>
[LongTest]
public sealed class CounterReachTests
{
    private const string Field = "private readonly Queue<byte[]> _mails = new();";

    private const string Helpers = """
        public interface ITrimmer { void Trim(Queue<byte[]> queue); void Log(IEnumerable<byte[]> queue); }

        public static class Queues
        {
            public static void KeepLast<T>(this Queue<T> queue, int count) { while (queue.Count > count) queue.Dequeue(); }
            public static T Take<T>(Queue<T> queue) => queue.Dequeue();
            public static bool IsLong<T>(this Queue<T> queue) => queue.Count > 9;
        }
        """;

    [Theory]
    [InlineData("_mails.KeepLast(10);", "MT2008")]
    [InlineData("Queues.Take(_mails);", "MT2008")]
    [InlineData("trimmer.Trim(_mails);", "MT5001")]
    [InlineData("_bytes -= Queues.Take(_mails).Length;", "")]
    [InlineData("if (_mails.IsLong()) Send();", "")]
    [InlineData("trimmer.Log(_mails);", "")]
    public async Task A_helper_of_another_class_is_checked(string shed, string expected) =>
        Assert.Equal(expected, await HolderRun.RulesInAsync(Helpers + Outbox(Field, "_mails", shed)));

    [Theory]
    [InlineData("private Queue<byte[]> Mails => field ??= new();", "Mails")]
    [InlineData("private Queue<byte[]> _mails; private Queue<byte[]> Mails => _mails ??= new();", "Mails")]
    [InlineData(Field + "private Queue<byte[]> Mails { get { return _mails; } }", "Mails")]
    [InlineData(Field + "private Queue<byte[]> Inner => _mails; private Queue<byte[]> Mails => Inner;", "Mails")]
    [InlineData(Field + "private Queue<byte[]> Mails() => _mails;", "Mails()")]
    public async Task A_collection_behind_a_getter_is_checked(string members, string mails)
    {
        Assert.Equal("MT2008", await HolderRun.RulesInAsync(Helpers + Outbox(members, mails, $"{mails}.Dequeue();")));
        Assert.Equal(
            "",
            await HolderRun.RulesInAsync(Helpers + Outbox(members, mails, $"{mails}.Clear(); _bytes = 0;"))
        );
    }

    [Fact]
    public async Task A_copy_of_the_collection_is_not_counted() =>
        Assert.Equal(
            "",
            await HolderRun.RulesInAsync(
                Helpers
                    + Outbox(Field + "public Queue<byte[]> Copy() => new(_mails);", "_mails", "Copy().Dequeue();")
                    + "class Other { void Run(Outbox box) => box.Copy().Dequeue(); }"
            )
        );

    [Theory]
    [InlineData("public readonly Queue<byte[]> Mails = new();", "box.Mails.Dequeue();", "MT5001")]
    [InlineData(Field + "public Queue<byte[]> Mails => _mails;", "var all = box.Mails; all.Clear();", "MT5001")]
    [InlineData(Field + "public Queue<byte[]> Mails => _mails;", "box.Mails.KeepLast(1);", "MT5001")]
    [InlineData(Field + "public Queue<byte[]> Mails => _mails;", "box.Mails.Peek();", "")]
    public async Task A_change_by_another_class_is_undecided(string members, string use, string expected) =>
        Assert.Equal(
            expected,
            await HolderRun.RulesInAsync(
                Helpers + Outbox(members, "Mails", "") + $"class Other {{ void Run(Outbox box) {{ {use} }} }}"
            )
        );

    [Theory]
    [InlineData("Channel.CreateBounded<byte[]>(4)", "OFFER; COUNT;", "MT2008")]
    [InlineData("Channel.CreateBounded<byte[]>(4)", "COUNT; _ = OFFER;", "MT2008")]
    [InlineData("Channel.CreateBounded<byte[]>(4)", "if (OFFER) COUNT;", "")]
    [InlineData("Channel.CreateBounded<byte[]>(4)", "COUNT; if (!OFFER) _bytes -= mail.Length;", "")]
    [InlineData("Channel.CreateBounded<byte[]>(4)", "if (_mails.Reader.Count < 4) { OFFER; COUNT; }", "MT5001")]
    [InlineData("Channel.CreateBounded<byte[]>(4)", "room.Wait(); OFFER; COUNT;", "MT5001")]
    [InlineData("Channel.CreateUnbounded<byte[]>()", "OFFER; COUNT;", "MT5001")]
    [InlineData("given", "OFFER; COUNT;", "MT5001")]
    [InlineData("given", "if (OFFER) COUNT;", "")]
    [InlineData("new(4)", "OFFER; COUNT;", "MT2008")]
    [InlineData("new(4)", "if (OFFER) COUNT;", "")]
    [InlineData("new()", "OFFER; COUNT;", "")]
    public async Task An_insertion_that_may_be_refused_needs_a_test(string creation, string add, string expected)
    {
        var (type, offer, take) = creation.StartsWith("new", StringComparison.Ordinal)
            ? ("System.Collections.Concurrent.BlockingCollection", "TryAdd", "TryTake")
            : ("Channel", "Writer.TryWrite", "Reader.TryRead");
        var statements = add.Replace("OFFER", $"_mails.{offer}(mail)", StringComparison.Ordinal)
            .Replace("COUNT", "_bytes += mail.Length", StringComparison.Ordinal);
        var source = $$"""
            using System.Threading.Channels;

            public sealed class Outbox(Channel<byte[]> given, SemaphoreSlim room)
            {
                private readonly {{type}}<byte[]> _mails = {{creation}};
                [CountsMemory] private long _bytes;

                public void Add(byte[] mail) { {{statements}} }
                public void Send() { if (_mails.{{take}}(out var mail)) _bytes -= mail.Length; }
            }
            """;

        Assert.Equal(expected, await HolderRun.RulesInAsync(source));
    }

    private static string Outbox(string members, string mails, string shed) =>
        $$"""
            public sealed class Outbox(ITrimmer trimmer)
            {
                {{members}}
                [CountsMemory] private long _bytes;

                public void Add(byte[] mail) { {{mails}}.Enqueue(mail); _bytes += mail.Length; }
                public void Send() => _bytes -= {{mails}}.Dequeue().Length;
                public void Shed() { {{shed}} }
            }
            """;
}
