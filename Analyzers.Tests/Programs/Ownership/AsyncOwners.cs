namespace Owner_DisposeAsyncReports.Correct
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IAsyncDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public async ValueTask DisposeAsync()
        {
            await trace.ReportAsync(_batch);
        }
    }
}

namespace Owner_DisposeAsyncReportsUnlessCancelled.Faulty
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch, CancellationToken stop) : IAsyncDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public async ValueTask DisposeAsync() // MT3004
        {
            if (!stop.IsCancellationRequested)
                await trace.ReportAsync(_batch);
        }
    }
}

namespace StopAsyncAwaited.Correct
{
    class Host(Cache cache, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        Batch? _state;

        public async Task StartAsync()
        {
            await StopAsync();
            _state = cache.Take();
        }

        public async Task StopAsync()
        {
            if (_state is null)
                return;
            await trace.ReportAsync(_state);
            _state = null;
        }

        public async ValueTask DisposeAsync() => await StopAsync();
    }
}

namespace StopAsyncNotCalled.Faulty
{
    class Host(Cache cache, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        Batch? _state;

        public async Task StartAsync()
        {
            await Task.Yield();
            _state = cache.Take(); // MT1001
        }

        public async Task StopAsync()
        {
            if (_state is null)
                return;
            await trace.ReportAsync(_state);
            _state = null;
        }

        public async ValueTask DisposeAsync() => await StopAsync();
    }
}

namespace CompletionSource_PassesItOn.Correct
{
    class C
    {
        [OwnsMemory]
        private readonly TaskCompletionSource<Batch> _ready = new();
        private readonly Trace _trace = new();

        public void M(Cache cache)
        {
            var batch = cache.Take();
            if (!_ready.TrySetResult(batch))
                _trace.Report(batch);
        }

        [ReportsMemory]
        public void Close()
        {
            if (_ready.Task.IsCompletedSuccessfully)
                _trace.Report(_ready.Task.Result);
        }
    }
}

namespace CompletionSource_RefusalIgnored.Faulty
{
    class C
    {
        [OwnsMemory]
        private readonly TaskCompletionSource<Batch> _ready = new();
        private readonly Trace _trace = new();

        public void M(Cache cache)
        {
            var batch = cache.Take(); // MT1002
            _ready.TrySetResult(batch);
        }

        [ReportsMemory]
        public void Close()
        {
            if (_ready.Task.IsCompletedSuccessfully)
                _trace.Report(_ready.Task.Result);
        }
    }
}

namespace AsyncDispose_LogsCancellation.Correct
{
    sealed class Follower(Cache cache, Trace trace, CancellationToken stop) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _ahead = cache.Take();
        private readonly SemaphoreSlim _gate = new(1);

        public async ValueTask DisposeAsync()
        {
            await _gate.WaitAsync();
            try
            {
                if (stop.IsCancellationRequested)
                    Console.WriteLine("cancelled");
                if (_ahead != null)
                    trace.Report(_ahead);
                _ahead = null;
            }
            finally
            {
                _gate.Release();
            }
        }
    }
}

namespace AsyncDispose_StopsOnCancellation.Faulty
{
    sealed class Follower(Cache cache, Trace trace, CancellationToken stop) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _ahead = cache.Take();
        private readonly SemaphoreSlim _gate = new(1);

        public async ValueTask DisposeAsync() // MT3004
        {
            await _gate.WaitAsync();
            try
            {
                if (stop.IsCancellationRequested)
                    return;
                if (_ahead != null)
                    trace.Report(_ahead);
                _ahead = null;
            }
            finally
            {
                _gate.Release();
            }
        }
    }
}

namespace Canonical_AsyncAndSyncPattern.Correct
{
    class Conn(Cache cache) : IDisposable, IAsyncDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        Lease? _buffer = cache.RentReported();
        Stream? _socket;

        public void Dispose()
        {
            Dispose(disposing: true);
            GC.SuppressFinalize(this);
        }

        public async ValueTask DisposeAsync()
        {
            await DisposeAsyncCore().ConfigureAwait(false);
            Dispose(disposing: false);
            GC.SuppressFinalize(this);
        }

        protected virtual void Dispose(bool disposing)
        {
            if (!disposing)
                return;
            _socket?.Dispose();
            _buffer?.Dispose();
            _buffer = null;
        }

        protected virtual async ValueTask DisposeAsyncCore()
        {
            if (_socket is not null)
                await _socket.DisposeAsync().ConfigureAwait(false);
            _buffer?.Dispose();
            _buffer = null;
        }
    }
}

namespace Canonical_AsyncCoreForgetsBuffer.Faulty
{
    class Conn(Cache cache) : IDisposable, IAsyncDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        Lease? _buffer = cache.RentReported();
        Stream? _socket;

        public void Dispose()
        {
            Dispose(disposing: true);
            GC.SuppressFinalize(this);
        }

        public async ValueTask DisposeAsync() // MT3004
        {
            await DisposeAsyncCore().ConfigureAwait(false);
            Dispose(disposing: false);
            GC.SuppressFinalize(this);
        }

        protected virtual void Dispose(bool disposing)
        {
            if (!disposing)
                return;
            _socket?.Dispose();
            _buffer?.Dispose();
            _buffer = null;
        }

        protected virtual async ValueTask DisposeAsyncCore()
        {
            if (_socket is not null)
                await _socket.DisposeAsync().ConfigureAwait(false);
        }
    }
}

namespace Task_PrefetchOwned.Correct
{
    class C : IAsyncDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        Task<Batch>? _next;

        public void Prefetch(Cache cache) => _next ??= cache.TakeAsync();

        public async ValueTask DisposeAsync()
        {
            if (_next != null)
                _trace.Report(await _next);
            _next = null;
        }
    }
}

namespace Task_PrefetchTwice.Faulty
{
    class C : IAsyncDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        Task<Batch>? _next;

        public void Prefetch(Cache cache) => _next = cache.TakeAsync(); // MT1001

        public async ValueTask DisposeAsync()
        {
            if (_next != null)
                _trace.Report(await _next);
            _next = null;
        }
    }
}

namespace CompletionSource_RefusedIsCharged.Correct
{
    sealed record Thumbnail(string Path, [property: MemoryBytes] long Bytes);

    interface IThumbnails
    {
        [TracksMemory]
        Thumbnail Render(string path, int size);
    }

    interface IQuota
    {
        void Charge([ReportsMemory] Thumbnail thumbnail);
    }

    sealed class Request(IQuota quota) : IDisposable
    {
        [OwnsMemory]
        private readonly TaskCompletionSource<Thumbnail> _done = new();

        public void Complete(IThumbnails thumbnails, string path)
        {
            var thumbnail = thumbnails.Render(path, 64);
            if (!_done.TrySetResult(thumbnail))
                quota.Charge(thumbnail);
        }

        public void Dispose()
        {
            if (_done.Task.IsCompletedSuccessfully)
                quota.Charge(_done.Task.Result);
        }
    }
}

namespace CompletionSource_RefusedIsDropped.Faulty
{
    sealed record Thumbnail(string Path, [property: MemoryBytes] long Bytes);

    interface IThumbnails
    {
        [TracksMemory]
        Thumbnail Render(string path, int size);
    }

    interface IQuota
    {
        void Charge([ReportsMemory] Thumbnail thumbnail);
    }

    sealed class Request(IQuota quota) : IDisposable
    {
        [OwnsMemory]
        private readonly TaskCompletionSource<Thumbnail> _done = new();

        public void Complete(IThumbnails thumbnails, string path)
        {
            var thumbnail = thumbnails.Render(path, 64); // MT1002
            if (!_done.TrySetResult(thumbnail))
                Console.WriteLine("too late");
        }

        public void Dispose()
        {
            if (_done.Task.IsCompletedSuccessfully)
                quota.Charge(_done.Task.Result);
        }
    }
}

namespace DisposeAsync_ReportsThroughTask.Correct
{
    sealed class AsyncCursor(Cache cache, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? page;

        public void Load(long first)
        {
            if (page is null)
                page = cache.Take(first, first + 128);
        }

        public async ValueTask DisposeAsync()
        {
            if (page is not null)
            {
                await trace.ReportAsync(page).ConfigureAwait(false);
                page = null;
            }
        }
    }
}

namespace DisposeAsync_SkippedWhenCancelled.Faulty
{
    sealed class AsyncCursor(Cache cache, Trace trace, CancellationToken token) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? page;

        public void Load(long first)
        {
            if (page is null)
                page = cache.Take(first, first + 128);
        }

        public async ValueTask DisposeAsync() // MT3004
        {
            if (token.IsCancellationRequested)
                return;
            if (page is not null)
            {
                await trace.ReportAsync(page).ConfigureAwait(false);
                page = null;
            }
        }
    }
}

namespace BothDisposes_BothSettle.Correct
{
    public sealed class Sender2(Cache cache, Trace trace, Stream peer) : IDisposable, IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _tail;

        public void Load()
        {
            Settle();
            _tail = cache.Take();
        }

        private void Settle()
        {
            if (_tail is not null)
            {
                trace.Report(_tail);
                _tail = null;
            }
        }

        public void Dispose()
        {
            Settle();
            peer.Dispose();
        }

        public async ValueTask DisposeAsync()
        {
            Settle();
            await peer.DisposeAsync();
        }
    }
}

namespace BothDisposes_AsyncForgets.Faulty
{
    public sealed class Sender2(Cache cache, Trace trace, Stream peer) : IDisposable, IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _tail;

        public void Load()
        {
            Settle();
            _tail = cache.Take();
        }

        private void Settle()
        {
            if (_tail is not null)
            {
                trace.Report(_tail);
                _tail = null;
            }
        }

        public void Dispose()
        {
            Settle();
            peer.Dispose();
        }

        public async ValueTask DisposeAsync() // MT3004
        {
            await peer.DisposeAsync();
        }
    }
}

namespace Ready_SecondResultReleased.Correct
{
    public sealed class Ready(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly TaskCompletionSource<Lease> _ready = new();

        public void Arrive()
        {
            var l = cache.RentReported();
            if (!_ready.TrySetResult(l))
                l.Dispose();
        }

        public void Dispose()
        {
            if (_ready.Task.IsCompletedSuccessfully)
                _ready.Task.Result.Dispose();
        }
    }
}

namespace Ready_SecondResultDropped.Faulty
{
    public sealed class Ready(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly TaskCompletionSource<Lease> _ready = new();

        public void Arrive()
        {
            var l = cache.RentReported(); // MT2001
            _ready.TrySetResult(l);
        }

        public void Dispose()
        {
            if (_ready.Task.IsCompletedSuccessfully)
                _ready.Task.Result.Dispose();
        }
    }
}

namespace OwnedLazyTask_DisposedReports.Correct
{
    class Late(Cache cache, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Task<Batch>? _load;

        public void Start()
        {
            if (_load == null)
                _load = cache.TakeAsync();
        }

        public async ValueTask DisposeAsync()
        {
            if (_load != null)
                trace.Report(await _load);
            _load = null;
        }
    }
}

namespace OwnedLazyTask_RestartLosesOld.Faulty
{
    class Late(Cache cache, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Task<Batch>? _load;

        public void Start()
        {
            _load = cache.TakeAsync(); // MT1001
        }

        public async ValueTask DisposeAsync()
        {
            if (_load != null)
                trace.Report(await _load);
            _load = null;
        }
    }
}

namespace Turns_LoopOwnerSwapsEachIteration.Correct
{
    class C : IAsyncDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        Batch? _cur;

        public async Task Run(Cache cache, CancellationToken stop)
        {
            while (!stop.IsCancellationRequested)
            {
                var next = await cache.TakeAsync();
                if (_cur != null)
                    _trace.Report(_cur);
                _cur = next;
                await Task.Delay(10, stop);
            }
        }

        public ValueTask DisposeAsync()
        {
            if (_cur != null)
                _trace.Report(_cur);
            _cur = null;
            return default;
        }
    }
}

namespace Turns_LoopOwnerSwapsEachIterationForgets.Faulty
{
    class C : IAsyncDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        Batch? _cur;

        public async Task Run(Cache cache, CancellationToken stop)
        {
            while (!stop.IsCancellationRequested)
            {
                _cur = await cache.TakeAsync(); // MT1001
                await Task.Delay(10, stop);
            }
        }

        public ValueTask DisposeAsync()
        {
            if (_cur != null)
                _trace.Report(_cur);
            _cur = null;
            return default;
        }
    }
}

namespace OwnedCompletion_TrySetFailureReported.Correct
{
    class Race(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly TaskCompletionSource<Batch> _first = new();

        public void Offer()
        {
            var batch = cache.Take();
            if (!_first.TrySetResult(batch))
                trace.Report(batch);
        }

        public void Dispose()
        {
            if (_first.Task.IsCompletedSuccessfully)
                trace.Report(_first.Task.Result);
        }
    }
}

namespace OwnedCompletion_TrySetFails.Faulty
{
    class Race(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly TaskCompletionSource<Batch> _first = new();

        public void Offer() => _first.TrySetResult(cache.Take()); // MT1002

        public void Dispose()
        {
            if (_first.Task.IsCompletedSuccessfully)
                trace.Report(_first.Task.Result);
        }
    }
}

namespace WalTail_FlushHelperSettlesOnClosedFile.Correct
{
    sealed class WalWriter(Stream file, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _tail;

        public void Hold(Cache cache)
        {
            if (_tail is null)
                _tail = cache.Take();
        }

        private async Task SettleAsync()
        {
            if (file.CanWrite)
                await file.FlushAsync();
            if (_tail is not null)
                trace.Report(_tail);
            _tail = null;
        }

        public async ValueTask DisposeAsync()
        {
            await SettleAsync();
            await file.DisposeAsync();
        }
    }
}

namespace WalTail_FlushHelperReturnsEarlyOnClosedFile.Faulty
{
    sealed class WalWriter(Stream file, Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _tail;

        public void Hold(Cache cache)
        {
            if (_tail is null)
                _tail = cache.Take();
        }

        private async Task SettleAsync()
        {
            if (!file.CanWrite)
                return;
            await file.FlushAsync();
            if (_tail is not null)
                trace.Report(_tail);
            _tail = null;
        }

        public async ValueTask DisposeAsync() // MT3004
        {
            await SettleAsync();
            await file.DisposeAsync();
        }
    }
}

namespace SnapshotSender_CancelHasItsOwnFlag.Correct
{
    public sealed class SnapshotSender(Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _chunk;
        private bool _closed,
            _cancelled;

        public void Load(Cache cache)
        {
            if (_closed || _cancelled || _chunk != null)
                return;
            _chunk = cache.Take();
        }

        public void Cancel() => _cancelled = true;

        public ValueTask DisposeAsync()
        {
            if (_closed)
                return default;
            _closed = true;
            if (_chunk != null)
                trace.Report(_chunk);
            _chunk = null;
            return default;
        }
    }
}

namespace SnapshotSender_CancelSetsTheDisposeGuard.Faulty
{
    public sealed class SnapshotSender(Trace trace) : IAsyncDisposable
    {
        [OwnsMemory]
        private Batch? _chunk;
        private bool _closed;

        public void Load(Cache cache)
        {
            if (_closed || _chunk != null)
                return;
            _chunk = cache.Take();
        }

        public void Cancel() => _closed = true;

        public ValueTask DisposeAsync() // MT3004
        {
            if (_closed)
                return default;
            _closed = true;
            if (_chunk != null)
                trace.Report(_chunk);
            _chunk = null;
            return default;
        }
    }
}
