namespace MemTrace.Tool.Tests;

/// <summary>Three projects. Only the middle one has a warning, and only if it follows references: it sees the holder, but not its count.</summary>
internal static class CountedAbove
{
    public const string Core = """
        public interface ICache { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
        public class Outbox
        {
            public readonly Queue<byte[]> Items = [];
            public void Add(byte[] data) => Items.Enqueue(data);
        }
        """;

    public const string Engine = """
        public class Sender(ICache cache, Outbox outbox)
        {
            public int Send()
            {
                var copy = cache.Get(1).ToArray();
                outbox.Add(copy);
                return copy.Length;
            }
        }
        """;

    public const string App = """
        public class Meter(Sender sender, Outbox outbox)
        {
            [MemTrace.CountsMemory] public long Bytes;
            public void Send() => Bytes += sender.Send();
            public void Flush() => Bytes -= outbox.Items.Dequeue().Length;
        }
        """;
}
