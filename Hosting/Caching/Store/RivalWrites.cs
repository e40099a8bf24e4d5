using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Notices writes of one key that overlap. It holds up none of them. Thread-safe.</summary>
internal sealed class RivalWrites
{
    private readonly Lock _lock = new();

    // By the hash of the key, whose Equals is user code. A row lasts until all of its writes have ended.
    private readonly Dictionary<int, (long Begun, long Ended)> _writes = [];

    public void Begin(int keyHash)
    {
        lock (_lock)
            CollectionsMarshal.GetValueRefOrAddDefault(_writes, keyHash, out _).Begun++;
    }

    /// <returns>Whether the write had a rival.</returns>
    public bool End(int keyHash)
    {
        lock (_lock)
        {
            _writes.Remove(keyHash, out (long Begun, long Ended) writes);
            if (++writes.Ended < writes.Begun)
                _writes.Add(keyHash, writes);
            return writes.Begun > 1;
        }
    }
}
