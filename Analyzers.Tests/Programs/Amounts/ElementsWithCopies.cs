namespace PeerIsRemovedWithItsWindow.Correct
{
    public sealed class Leader(EntryCache cache, MemoryTrace trace)
    {
        private readonly Dictionary<int, Peer> _peers = [];

        public void Join(int id) => _peers.Add(id, new Peer());

        public void Send(int id)
        {
            var peer = _peers[id];
            if (!cache.TryCopyRange(1, 3, out var batch))
                return;
            trace.Report(batch);
            peer.Window.Enqueue(batch);
        }

        public void Leave(int id)
        {
            if (_peers.Remove(id, out var peer))
                peer.Reset();
        }

        private sealed class Peer
        {
            [OwnsMemory(MemoryPortion.None)]
            public readonly Queue<CachedEntries> Window = new();

            public void Reset()
            {
                while (Window.TryDequeue(out var batch))
                    batch.Dispose();
            }
        }
    }
}

namespace PeerIsRemovedWithItsWindow.Faulty
{
    public sealed class Leader(EntryCache cache, MemoryTrace trace)
    {
        private readonly Dictionary<int, Peer> _peers = [];

        public void Join(int id) => _peers.Add(id, new Peer());

        public void Send(int id)
        {
            var peer = _peers[id];
            if (!cache.TryCopyRange(1, 3, out var batch))
                return;
            trace.Report(batch);
            peer.Window.Enqueue(batch);
        }

        public void Leave(int id)
        {
            _peers.Remove(id); // MT5001
        }

        private sealed class Peer
        {
            [OwnsMemory(MemoryPortion.None)]
            public readonly Queue<CachedEntries> Window = new();

            public void Reset()
            {
                while (Window.TryDequeue(out var batch))
                    batch.Dispose();
            }
        }
    }
}
