namespace EndsBeforeTheSend.Faulty
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, Budget budget, Stream peer)
    {
        public async Task SendAsync(int id)
        {
            byte[] copy = pages.Get(id).ToArray();
            using (budget.Reserve(copy.Length))
                peer.Write(copy);
            await peer.WriteAsync(copy); // uncounted
        }

        public async Task SendByHandAsync(int id, MemoryTrace trace)
        {
            byte[] copy = pages.Get(id).ToArray();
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

namespace EndsWhileTheCopyIsStored.Faulty
{
    public sealed class Budget(MemoryTrace trace)
    {
        public Lease Reserve([ReportsMemory] long bytes)
        {
            trace.Add(bytes);
            return new Lease(trace, bytes);
        }
    }

    public sealed class Lease(MemoryTrace trace, long bytes) : IDisposable
    {
        public void Dispose() => trace.Subtract(Interlocked.Exchange(ref bytes, 0));
    }

    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Sender(IPages pages, Budget budget, Stream peer)
    {
        private readonly List<byte[]> _sent = []; // uncounted

        public async Task SendAsync(int id)
        {
            byte[] copy = pages.Get(id).ToArray();
            using var lease = budget.Reserve(copy.Length);
            await peer.WriteAsync(copy);
            _sent.Add(copy);
        }
    }
}
