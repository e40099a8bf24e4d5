namespace AsyncVoidCountsForItself.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public void Send(int id, Stream peer) => Push(cache.Get(id).Data.ToArray(), peer);

        private async void Push(byte[] copy, Stream peer)
        {
            trace.Add(copy.Length);
            try
            {
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace ClosureCountsOnlyOnceItRuns.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Func<Stream, Task>> _work = new(); // uncounted

        public void Post(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _work.Enqueue(async peer =>
            {
                using var held = await trace.ReserveAsync(copy.Length);
                await peer.WriteAsync(copy);
            });
        }

        public Task Run(Stream peer) => _work.Dequeue()(peer);
    }
}

namespace EachBranchHasItsOwnScope.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer, bool urgent)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (urgent)
            {
                trace.Add(copy.Length);
                try
                {
                    await peer.WriteAsync(copy);
                }
                finally
                {
                    trace.Subtract(copy.Length);
                }
            }
            else if (trace.TryReserve(copy.Length, out var held))
            {
                using (held)
                    await peer.WriteAsync(copy);
            }
        }
    }
}

namespace HelperReleasesBeforeCallerWaits.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer)
        {
            byte[] copy = Prepare(id);
            await peer.WriteAsync(copy); // uncounted
        }

        private byte[] Prepare(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            trace.Add(copy.Length);
            try
            {
                Array.Reverse(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
            return copy;
        }
    }
}

namespace HelperReturnsOpenReservation.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            using IDisposable held = Hold(copy);
            await peer.WriteAsync(copy);
        }

        private IDisposable Hold(byte[] data) =>
            trace.TryReserve(data.Length, out var held) ? held : throw new InvalidOperationException();
    }
}

namespace HelperRunsCallbackInsideCount.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            await Counted(copy.Length, async () => await peer.WriteAsync(copy));
        }

        private async Task Counted(long size, Func<Task> work)
        {
            trace.Add(size);
            try
            {
                await work();
            }
            finally
            {
                trace.Subtract(size);
            }
        }
    }
}

namespace LaterAwaitUsesOnlyTheLength.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer, Func<int, Task> log)
        {
            int length;
            {
                byte[] copy = cache.Get(id).Data.ToArray();
                using var held = await trace.ReserveAsync(copy.Length);
                length = copy.Length;
                await peer.WriteAsync(copy);
            }
            await log(length);
        }
    }
}

namespace MirrorWriteFollowsTheScope.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer, Stream mirror)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!trace.TryReserve(copy.Length, out var held))
                return;
            using (held)
                await peer.WriteAsync(copy);
            await mirror.WriteAsync(copy); // uncounted
        }
    }
}

namespace OuterCountOutlastsInnerScope.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            trace.Add(copy.Length);
            try
            {
                using (await trace.ReserveAsync(copy.Length))
                    await peer.WriteAsync(copy.ToArray());
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace QueuedClosureFetchesWhenRun.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Func<Stream, Task>> _work = new();

        public void Post(int id) =>
            _work.Enqueue(async peer =>
            {
                byte[] copy = cache.Get(id).Data.ToArray();
                if (!trace.TryReserve(copy.Length, out var held))
                    return;
                using (held)
                    await peer.WriteAsync(copy);
            });

        public Task Run(Stream peer) => _work.Dequeue()(peer);
    }
}

namespace QueuedClosureOnlyReleases.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Func<Stream, Task>> _work = new();

        public void Post(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            trace.Add(copy.Length);
            _work.Enqueue(async peer =>
            {
                try
                {
                    await peer.WriteAsync(copy);
                }
                finally
                {
                    trace.Subtract(copy.Length);
                }
            });
        }

        public Task Run(Stream peer) => _work.Dequeue()(peer);
    }
}

namespace RetryInCatchPrecedesFinally.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer, Stream spare)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            MemoryReservation? held = null;
            try
            {
                if (copy.Length > 0 && !trace.TryReserve(copy.Length, out held))
                    return;
                await peer.WriteAsync(copy);
            }
            catch (IOException)
            {
                await spare.WriteAsync(copy);
            }
            finally
            {
                held?.Dispose();
            }
        }
    }
}

namespace SameFlagGuardsCountAndStore.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _later = new();

        public void Send(int id, FileStream file, bool defer)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (defer)
                trace.Add(copy.Length);
            if (!defer)
                file.Write(copy);
            else
                _later.Enqueue(copy);
        }

        public void Drop() => trace.Subtract(_later.Dequeue().Length);
    }
}

namespace CountBeginsAfterTheWait.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Sender(ICache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Task turn, Stream peer)
        {
            var copy = cache.Get(1).Data.ToArray();
            await turn; // uncounted
            using var room = await trace.ReserveAsync(copy.Length);
            await peer.WriteAsync(copy);
        }
    }
}

// The list has another copy than the one that is sent.
namespace HelperMakesACopyForEachCaller.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache, MemoryTrace trace)
    {
        private readonly List<byte[]> _kept = [];

        public void Keep()
        {
            var copy = Load();
            trace.Add(copy.Length);
            _kept.Add(copy);
        }

        public async Task SendAsync(Stream peer) => await peer.WriteAsync(Load()); // uncounted

        private byte[] Load() => Clone(cache.Get(1));

        private static byte[] Clone(Page page) => page.Data.ToArray();
    }
}

// The list has all copies during the wait. The lazy query has made none.
namespace CopiesAreMadeInALambda.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        public async Task<int> EagerAsync(int[] ids)
        {
            var copies = ids.Select(id => cache.Get(id).Data.ToArray()).ToList();
            await Task.Delay(100); // uncounted
            return copies.Count;
        }

        public async Task<int> LazyAsync(int[] ids)
        {
            var copies = ids.Select(id => cache.Get(id).Data.ToArray());
            await Task.Delay(100);
            return copies.Count();
        }
    }
}

// A temporary image of counted state is minor.
namespace CountedStateIsSerialized.Undecided
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class State(ICache cache, MemoryTrace trace)
    {
        private readonly List<Page> _pages = [];

        public void Add()
        {
            var page = cache.Get(1);
            trace.Add(page.Data.Length);
            _pages.Add(page);
        }

        public async Task SaveAsync(Stream file)
        {
            var image = System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(_pages);
            await file.WriteAsync(image); // undecided
        }
    }
}
