using System.IO.Pipelines;
using System.Text.Json;
using System.Threading.Channels;
using Xunit;

namespace MemTrace.Tests.Recounting;

/// <summary>The libraries of .NET 11 use runtime async. A method that waits for one of their methods names its row.</summary>
public sealed class LibraryWaitTests
{
    private const int Size = 100_000;

    [Theory]
    [InlineData("semaphore")]
    [InlineData("channel")]
    [InlineData("copy")]
    [InlineData("text")]
    [InlineData("json")]
    public void BytesThatWaitForALibrary_HaveTheRowOfTheirMethod(string kind)
    {
        using var waiter = new Waiter();
        Task waiting = waiter.WaitAsync(kind, new byte[Size]);

        MemoryRecount recount = new MemoryTrace("root").Recount(waiter);

        Assert.False(waiting.IsCompleted);
        Assert.False(recount.IsIncomplete);
        Assert.Equal(("await in Waiter.WaitAsync", Size), (recount.Holders[0].Name, recount.Holders[0].BufferBytes));
    }

    private sealed class Waiter : IDisposable
    {
        private readonly SemaphoreSlim _gate = new(0);
        private readonly Channel<int> _numbers = Channel.CreateUnbounded<int>();
        private readonly Stream _input = new Pipe().Reader.AsStream();

        public async Task WaitAsync(string kind, byte[] bytes)
        {
            await (
                kind switch
                {
                    "semaphore" => _gate.WaitAsync(TimeSpan.FromHours(1)),
                    "channel" => _numbers.Reader.ReadAllAsync().CountAsync().AsTask(),
                    "copy" => _input.CopyToAsync(Stream.Null),
                    "text" => new StreamReader(_input).ReadToEndAsync(),
                    _ => JsonSerializer.DeserializeAsync<int>(_input).AsTask(),
                }
            );
            GC.KeepAlive(bytes);
        }

        public void Dispose() => _gate.Dispose();
    }
}
