namespace SlotOfAnArrayIsOverwritten.Faulty
{
    public sealed class Store
    {
        private readonly byte[][] _slots = new byte[8][];

        [CountsMemory]
        private long _bytes;

        public void Put(int slot, byte[] item)
        {
            _slots[slot] = item; // MT5001
            _bytes += item.Length;
        }
    }
}

namespace LocalCopyBesideAnArray.Correct
{
    public sealed class Store
    {
        private readonly byte[][] _slots = new byte[8][];

        [CountsMemory]
        private long _bytes;

        [TracksMemory]
        public byte[] Read(int slot) => _slots[slot].ToArray();

        public void Send(int slot, Stream[] peers)
        {
            var copy = Read(slot);
            _bytes += copy.Length;
            try
            {
                _slots[slot] = [];
                foreach (var peer in peers)
                    peer.Write(copy);
            }
            finally
            {
                _bytes -= copy.Length;
            }
        }
    }
}

namespace OwnedCopyBesideAnArray.Correct
{
    public sealed class Store
    {
        private readonly byte[][] _slots = new byte[8][];

        [OwnsMemory(MemoryPortion.None)]
        private byte[] _current = [];

        [CountsMemory]
        private long _bytes;

        [TracksMemory]
        public byte[] Read(int slot) => _slots[slot].ToArray();

        public void Load(int slot)
        {
            _bytes -= _current.Length;
            _current = Read(slot);
            _bytes += _current.Length;
            _slots[slot] = [];
        }
    }
}
