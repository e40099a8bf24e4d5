// The event gets two read-only views, so it cannot copy the block into the kept key.
namespace CallbackGetsReadOnlyViews.Correct
{
    public sealed class BlockCache
    {
        private readonly Dictionary<int, byte[]> _blocks = new();

        public void Put(int id, byte[] block) => _blocks[id] = block;

        [LendsMemory(GrowingOnly = true)]
        public byte[] Get(int id) => _blocks[id];
    }

    public sealed class AuditedReader(BlockCache cache)
    {
        private readonly Queue<byte[]> _recentKeys = new();
        public event Action<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>>? Served;

        public void Serve(int id, string user, Stream output)
        {
            byte[] key = System.Text.Encoding.UTF8.GetBytes($"{user}/{id}");
            byte[] block = cache.Get(id);
            output.Write(block);
            Served?.Invoke(key, block);
            _recentKeys.Enqueue(key);
            if (_recentKeys.Count > 100)
                _recentKeys.Dequeue();
        }
    }
}

// The comparer only reads both buffers, and the list keeps the caller's bytes.
namespace ComparerOnlyReads.Correct
{
    public sealed class BlockCache
    {
        private readonly Dictionary<int, byte[]> _blocks = new();

        public void Put(int id, byte[] block) => _blocks[id] = block;

        [LendsMemory(GrowingOnly = true)]
        public byte[] Get(int id) => _blocks[id];
    }

    public sealed class ChangeDetector(BlockCache cache)
    {
        private static readonly Func<byte[], byte[], bool> Same = (left, right) => left.AsSpan().SequenceEqual(right);
        private readonly List<byte[]> _changed = new();

        public void Offer(int id, byte[] incoming)
        {
            if (!Same(cache.Get(id), incoming))
                _changed.Add(incoming);
        }

        public void Flush(Stream disk)
        {
            foreach (var block in _changed)
                disk.Write(block);
            _changed.Clear();
        }
    }
}

// The delegate reads only the cached block's length, and fills the buffer with random bytes.
namespace FillsFromElsewhere.Correct
{
    public sealed class BlockCache
    {
        private readonly Dictionary<int, byte[]> _blocks = new();

        public void Put(int id, byte[] block) => _blocks[id] = block;

        [LendsMemory(GrowingOnly = true)]
        public byte[] Get(int id) => _blocks[id];
    }

    public sealed class CoverTraffic(BlockCache cache)
    {
        private readonly Action<byte[], byte[]> _fill = (model, target) =>
            Random.Shared.NextBytes(target.AsSpan(0, Math.Min(model.Length, target.Length)));
        private readonly Queue<byte[]> _decoys = new();

        public void Prepare(int id)
        {
            byte[] block = cache.Get(id);
            var decoy = new byte[block.Length];
            _fill(block, decoy);
            _decoys.Enqueue(decoy);
        }

        public void Send(Stream wire) => wire.Write(_decoys.Dequeue());
    }
}

// The delegate writes a digest of 32 bytes, whose size does not depend on the payload.
namespace HasherFillsDigest.Correct
{
    public sealed class BlockCache
    {
        private readonly Dictionary<int, byte[]> _blocks = new();

        public void Put(int id, byte[] block) => _blocks[id] = block;

        [LendsMemory(GrowingOnly = true)]
        public byte[] Get(int id) => _blocks[id];
    }

    public delegate int Hasher(ReadOnlySpan<byte> data, Span<byte> digest);

    public sealed class Manifest(BlockCache cache)
    {
        private readonly Hasher _hash = System.Security.Cryptography.SHA256.HashData;
        private readonly Dictionary<int, byte[]> _digests = new();

        public void Record(int id)
        {
            var digest = new byte[32];
            _hash(cache.Get(id), digest);
            _digests[id] = digest;
        }

        public void Forget(int id) => _digests.Remove(id);
    }
}

// A Comparison only orders two buffers, and the kept bounds come from the caller.
namespace InjectedComparison.Correct
{
    public sealed class BlockCache
    {
        private readonly Dictionary<int, byte[]> _blocks = new();

        public void Put(int id, byte[] block) => _blocks[id] = block;

        [LendsMemory(GrowingOnly = true)]
        public byte[] Get(int id) => _blocks[id];
    }

    public sealed class RangeFilter(BlockCache cache, Comparison<byte[]> order)
    {
        private readonly List<byte[]> _bounds = new();

        public void AddBound(byte[] bound) => _bounds.Add(bound);

        public int Partition(int id)
        {
            byte[] block = cache.Get(id);
            int index = 0;
            while (index < _bounds.Count && order(block, _bounds[index]) > 0)
                index++;
            return index;
        }
    }
}

// The buffer that the delegate fills is counted for as long as it is queued.
namespace TransformIsCounted.Correct
{
    public sealed class BlockCache
    {
        private readonly Dictionary<int, byte[]> _blocks = new();

        public void Put(int id, byte[] block) => _blocks[id] = block;

        [LendsMemory(GrowingOnly = true)]
        public byte[] Get(int id) => _blocks[id];
    }

    public sealed class Encryptor(
        BlockCache cache,
        MemoryTrace trace,
        Action<ReadOnlyMemory<byte>, Memory<byte>> encrypt
    ) : IDisposable
    {
        private readonly Queue<byte[]> _sealed = new();

        public void Seal(int id)
        {
            byte[] block = cache.Get(id);
            var cipher = new byte[block.Length + 16];
            encrypt(block, cipher);
            trace.Add(cipher.Length);
            _sealed.Enqueue(cipher);
        }

        public void Send(Stream wire)
        {
            byte[] cipher = _sealed.Dequeue();
            try
            {
                wire.Write(cipher);
            }
            finally
            {
                trace.Subtract(cipher.Length);
            }
        }

        public void Dispose()
        {
            while (_sealed.TryDequeue(out var cipher))
                trace.Subtract(cipher.Length);
        }
    }
}
