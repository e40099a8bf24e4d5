namespace ArgumentAwaitsUploadFirst.Correct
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
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            await Task.WhenAny(Confirm(await Upload(copy, peer)), Task.Delay(100));
        }

        private static async Task<int> Upload(byte[] data, Stream peer)
        {
            await peer.WriteAsync(data);
            return data.Length;
        }

        private static Task Confirm(int size) => Console.Out.WriteLineAsync($"sent {size}");
    }
}

namespace AssignedRacerIsJoined.Correct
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
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            Task write;
            await Task.WhenAny(write = peer.WriteAsync(copy).AsTask(), Task.Delay(100));
            await write;
        }
    }
}

namespace ContinuationEndsTheCount.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public Task Send(int id, string path)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            int size = copy.Length;
            trace.Add(size);
            return Task.WhenAny(
                File.WriteAllBytesAsync(path, copy).ContinueWith(_ => trace.Subtract(size)),
                Task.Delay(100)
            );
        }
    }
}

namespace HedgedLoserOutlivesFinally.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream a, Stream b)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            trace.Add(copy.Length);
            try
            {
                await Task.WhenAny(a.WriteAsync(copy, 0, copy.Length), b.WriteAsync(copy, 0, copy.Length)); // uncounted
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

namespace RacerCountsForItself.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream a, Stream b)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            await Task.WhenAny(Push(copy, a), Push(copy, b));
        }

        private async Task Push(byte[] data, Stream peer)
        {
            trace.Add(data.Length);
            try
            {
                await peer.WriteAsync(data);
            }
            finally
            {
                trace.Subtract(data.Length);
            }
        }
    }
}

namespace RacerGetsOnlyTheLength.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream peer, TextWriter log)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            await Task.WhenAny(log.WriteLineAsync($"sending {copy.Length}"), Task.Delay(100));
            await peer.WriteAsync(copy);
        }
    }
}

namespace RacerOwnsTheReservation.Correct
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
            if (!trace.TryReserve(copy.Length, out var held))
                return;
            await Task.WhenAny(Push(copy, peer, held), Task.Delay(100));
        }

        private static async Task Push(byte[] data, Stream peer, IDisposable held)
        {
            using (held)
                await peer.WriteAsync(data);
        }
    }
}

namespace RacerWritesBeforeItReturns.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, FileStream file, Task ack)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            await Task.WhenAny(Write(copy, file, ack), Task.Delay(100));
        }

        private static Task Write(byte[] data, FileStream file, Task ack)
        {
            file.Write(data);
            return ack;
        }
    }
}

namespace ScopeLiesInsideTheRacer.Correct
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
            await Task.WhenAny(
                Task.Delay(100),
                Task.Run(async () =>
                {
                    byte[] copy = cache.Get(id).Data.ToArray();
                    if (!trace.TryReserve(copy.Length, out var room))
                        return;
                    using var held = room;
                    await peer.WriteAsync(copy);
                })
            );
        }
    }
}

namespace SingleRacerOnlyHidesErrors.Correct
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
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            await Task.WhenAny(peer.WriteAsync(copy, 0, copy.Length));
        }
    }
}

namespace TimeoutAbandonsTheWrite.Faulty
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
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            await Task.WhenAny(peer.WriteAsync(copy).AsTask(), Task.Delay(100)); // uncounted
        }
    }
}

namespace TrackedRacersAreDrained.Undecided
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        public async Task Send(int id, Stream a, Stream b)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!trace.TryReserve(copy.Length, out var room))
                return;
            using var held = room;
            var running = new List<Task>();
            Task Track(Task task)
            {
                running.Add(task);
                return task;
            }
            try
            {
                await Task.WhenAny(Track(a.WriteAsync(copy).AsTask()), Track(b.WriteAsync(copy).AsTask())); // undecided
            }
            finally
            {
                await Task.WhenAll(running);
            }
        }
    }
}
