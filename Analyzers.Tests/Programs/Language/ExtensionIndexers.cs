// An extension indexer returns the cache's buffer to a queue.
namespace IndexerGetterLends.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public static class CacheExtensions
    {
        extension(ICache cache)
        {
            public byte[] this[string key] => cache.Get(key).Data;
        }
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<byte[]> _queue = []; // MT1010

        public void Add(string key) => _queue.Enqueue(cache[key]);
    }
}

// The setter of an extension indexer stores a page in its receiver.
namespace IndexerSetterKeeps.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Session
    {
        public Dictionary<string, Page> Pages { get; } = []; // MT1010
    }

    public static class SessionExtensions
    {
        extension(Session session)
        {
            public Page this[string key]
            {
                get => session.Pages[key];
                set => session.Pages[key] = value;
            }
        }
    }

    public sealed class Loader(ICache cache)
    {
        public void Load(Session session, string key) => session[key] = cache.Get(key);
    }
}

// An extension indexer returns a slice of its receiver.
namespace IndexerSliceKept.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public static class PageExtensions
    {
        extension(Page page)
        {
            public ReadOnlyMemory<byte> this[int start, int length] => page.Data.AsMemory(start, length);
        }
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly List<ReadOnlyMemory<byte>> _parts = []; // MT1010

        public void Add(string key, int length) => _parts.Add(cache.Get(key)[0, length]);
    }
}

// An extension indexer returns only a part of the key.
namespace IndexerReturnsLabel.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public static class PageExtensions
    {
        extension(Page page)
        {
            public string this[int part] => page.Key.Split('/')[part];
        }
    }

    public sealed class Audit(ICache cache)
    {
        private readonly List<string> _tenants = [];

        public void Add(string key) => _tenants.Add(cache.Get(key)[0]);
    }
}

// The copy from a tracked extension indexer is counted and released.
namespace TrackedIndexerCounted.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    public static class BlobExtensions
    {
        extension(IBlobs blobs)
        {
            [TracksMemory]
            public byte[] this[string key] => blobs.Read(key);
        }
    }

    public sealed class Download(IBlobs blobs, MemoryTrace trace)
    {
        public void Send(string key, Stream peer)
        {
            byte[] blob = blobs[key];
            trace.Add(blob.Length);
            try
            {
                peer.Write(blob);
            }
            finally
            {
                trace.Subtract(blob.Length);
            }
        }
    }
}

// The copy from a tracked extension indexer is never counted.
namespace TrackedIndexerNotCounted.Faulty
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    public static class BlobExtensions
    {
        extension(IBlobs blobs)
        {
            [TracksMemory]
            public byte[] this[string key] => blobs.Read(key);
        }
    }

    public sealed class Download(IBlobs blobs)
    {
        public void Send(string key, Stream peer) => peer.Write(blobs[key]); // MT1001
    }
}
