namespace MemTrace.Tests.Subject;

/// <summary>A program under test. It is in this assembly because that references no test framework.</summary>
public sealed class Broker(object? outside = null)
{
    public Queue<byte[]> Ready { get; } = [];

    public List<byte[]> InFlight { get; } = [];

    public Dictionary<int, byte[]> Retained { get; } = [];

    public Queue<byte[]> Poisoned { get; } = [];

    /// <summary>What the test has given it.</summary>
    public object? Outside => outside;

    public static async Task SendAsync(IMessageStore store, byte[] body)
    {
        await store.FlushAsync().ConfigureAwait(false);
        GC.KeepAlive(body);
    }

    public void Poison(byte[] body) => Poisoned.Enqueue(body);
}

public interface IMessageStore
{
    void Save(Message message);

    Message? Load();

    Task FlushAsync();
}

public interface IListener
{
    void Notify();
}

/// <summary>A service without a collection.</summary>
public class Decoder
{
    private readonly byte[] _window = new byte[30_000];

    public void Notify() => _window[0]++;

    public Action Repeating(int times) => () => _window[times]++;
}

public sealed class ListeningDecoder : Decoder, IListener;

public sealed record Message(byte[] Body);

public abstract class Connection
{
    public Queue<byte[]> Unsent { get; } = [];

    public abstract void Write(byte[] frame);
}
