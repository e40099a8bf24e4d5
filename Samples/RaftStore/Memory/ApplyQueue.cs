using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using DotNext.Threading;
using MemTrace;

namespace RaftStore;

/// <summary>Applies reported copies in order on a worker, and releases them. It has one producer.</summary>
internal sealed class ApplyQueue : IAsyncDisposable
{
    [OwnsMemory(MemoryPortion.None)]
    private readonly Channel<CachedEntries> _copies = Channel.CreateUnbounded<CachedEntries>();
    private readonly AsyncTrigger _progress = new();
    private readonly int _capacity;
    private readonly Task _worker;
    private long _enqueued;
    private long _applied;

    public ApplyQueue(KeyValueTable table, int capacity) => (_capacity, _worker) = (capacity, RunAsync(table));

    public void Enqueue([OwnsMemory(MemoryPortion.None)] CachedEntries copy)
    {
        Interlocked.Increment(ref _enqueued);
        if (_copies.Writer.TryWrite(copy))
            return;

        throw new ObjectDisposedException(nameof(ApplyQueue));
    }

    public Task WaitForRoomAsync(CancellationToken token) => WaitForBacklogAsync(_capacity - 1, token);

    public Task DrainAsync(CancellationToken token) => WaitForBacklogAsync(0, token);

    [SuppressMessage("MemTrace", "MT5001", Justification = "The worker releases every queued copy before it ends.")]
    public async ValueTask DisposeAsync()
    {
        _copies.Writer.TryComplete();
        await _worker;
    }

    private Task WaitForBacklogAsync(int backlog, CancellationToken token)
    {
        long target = Volatile.Read(ref _enqueued) - backlog;
        var isReached = new DotNext.DelegatingSupplier<bool>(() => Volatile.Read(ref _applied) >= target);
        return _progress.SpinWaitAsync(isReached, token).AsTask();
    }

    [SuppressMessage("MemTrace", "MT5001", Justification = "The table counts each key that it decodes and keeps.")]
    private async Task RunAsync(KeyValueTable table)
    {
        try
        {
            await foreach (CachedEntries copy in _copies.Reader.ReadAllAsync())
            {
                using (copy)
                    table.Apply(copy[0].Data.Span);
                Interlocked.Increment(ref _applied);
                _progress.Signal(resumeAll: true);
            }
        }
        catch (Exception exception)
        {
            // A replica that skipped a committed entry would differ from the others.
            Environment.FailFast("A committed entry could not be applied.", exception);
        }
    }
}
