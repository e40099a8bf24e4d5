using FakeItEasy;
using MemTrace.Tests.Subject;
using NSubstitute;

namespace MemTrace.Tests.Recounting;

/// <summary>Each kind of test double, as a function that makes it keep a buffer. Only that function leads to it.</summary>
internal static class Doubles
{
    /// <summary>By the name that a message gives them.</summary>
    public static Dictionary<string, Func<Action<byte[]>>> ByName { get; } =
        new()
        {
            [nameof(FakeStore)] = () => new FakeStore().Keep,
            [nameof(FakeConnection)] = () => new FakeConnection().Write,
            [nameof(FakeStream)] = () => new FakeStream().Keep,
            [nameof(Recorder)] = () => new Recorder().CapturingOnlyThis(),
            [nameof(Doubles)] = Closure,
            ["Moq"] = () => new Moq.Mock<Connection>().Object.Write,
            ["NSubstitute"] = () => Substitute.For<Connection>().Write,
            ["FakeItEasy"] = () => A.Fake<Connection>().Write,
        };

    public static Func<Action<byte[]>>[] All { get; } = [.. ByName.Values];

    private static Action<byte[]> Closure()
    {
        List<byte[]> received = [];
        return body => received.Add(body);
    }
}

internal sealed class FakeStore : IMessageStore
{
    private readonly TaskCompletionSource _flushed = new();

    public Dictionary<int, Message> Rows { get; } = [];

    public List<object> Subscribers { get; } = [];

    public object? Last { get; set; }

    public void Keep(byte[] body) => Save(new Message(body));

    public void Save(Message message) => Rows.Add(Rows.Count, message);

    public Message? Load() => Last as Message;

    public async Task FlushAsync()
    {
        byte[] page = new byte[50_000];
        await _flushed.Task.ConfigureAwait(false);
        Keep(page);
    }
}

internal sealed class FakeConnection : Connection
{
    private readonly List<byte[]> _written = [];

    public override void Write(byte[] frame) => _written.Add(frame);
}

internal sealed class FakeStream : MemoryStream
{
    public override bool CanSeek => false;

    public void Keep(byte[] bytes) => Write(bytes);
}

/// <summary>It replaces nothing, like a test class.</summary>
internal sealed class Recorder
{
    private readonly List<byte[]> _seen = [];

    public Action<byte[]> CapturingOnlyThis() => body => _seen.Add(body);
}
