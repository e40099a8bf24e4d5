using System.Runtime.InteropServices;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>The other end of an engine's writes. It refuses and fails at random, and each of its tasks really waits.</summary>
public class RandomPeer(Random random)
{
    private readonly Queue<(TaskCompletionSource Completion, byte[]? Buffer)> _waits = [];

    /// <summary>The buffers that it has read, in order. A send reads its buffer when it ends.</summary>
    internal List<byte[]> Reads { get; } = [];

    internal bool IsAwaited => _waits.Count > 0;

    internal IEnumerable<byte[]?> Sending => _waits.Select(wait => wait.Buffer);

    public void Write(ReadOnlyMemory<byte> data)
    {
        if (!TryWrite(data))
            throw new IOException();
    }

    public bool TryWrite(ReadOnlyMemory<byte> data)
    {
        Reads.Add(ArrayOf(data));
        return random.Next(3) > 0;
    }

    public Task SendAsync(ReadOnlyMemory<byte> data) => Begin(ArrayOf(data));

    public Task WaitAsync() => Begin(buffer: null);

    /// <summary>Ends the oldest wait. Its caller goes on before this returns.</summary>
    internal void Resume()
    {
        var (completion, buffer) = _waits.Dequeue();
        if (buffer is not null)
            Reads.Add(buffer);
        if (random.Next(3) > 0)
            completion.SetResult();
        else
            completion.SetException(new IOException());
    }

    private static byte[] ArrayOf(ReadOnlyMemory<byte> data) =>
        MemoryMarshal.TryGetArray(data, out var segment) ? segment.Array! : [];

    private Task Begin(byte[]? buffer)
    {
        var completion = new TaskCompletionSource();
        _waits.Enqueue((completion, buffer));
        return completion.Task;
    }
}
