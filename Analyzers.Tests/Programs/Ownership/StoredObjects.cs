namespace LeaseInAnObjectFromGetOrAdd.Correct
{
    interface IScans
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed record Preview(byte[] Scan, MemoryReservation Room) : IDisposable
    {
        public void Dispose() => Room.Dispose();
    }

    sealed class Desk
    {
        private Preview? _preview;

        public void Show(Preview? preview) => Interlocked.Exchange(ref _preview, preview)?.Dispose();
    }

    sealed class Office(IScans scans, MemoryTrace trace)
    {
        private readonly ConcurrentDictionary<string, Desk> _desks = new();

        public void Open(string clerk, int id)
        {
            var desk = _desks.GetOrAdd(clerk, _ => new Desk());
            var scan = scans.Get(id);
            if (trace.TryReserve(scan.Length, out var room))
                desk.Show(new Preview(scan, room));
        }

        public void Close(string clerk)
        {
            if (_desks.TryRemove(clerk, out var desk))
                desk.Show(null);
        }
    }
}

namespace LeaseInAnObjectThatIsStoredFirst.Correct
{
    sealed class Desk
    {
        private MemoryReservation? _room;

        public void Take(MemoryReservation room)
        {
            _room?.Dispose();
            _room = room;
        }

        public void Clear()
        {
            _room?.Dispose();
            _room = null;
        }
    }

    sealed class Office(MemoryTrace trace)
    {
        private readonly Dictionary<string, Desk> _desks = new();

        public void Open(string clerk, int size)
        {
            if (!_desks.TryGetValue(clerk, out var desk))
                _desks[clerk] = desk = new Desk();
            if (trace.TryReserve(size, out var room))
                desk.Take(room);
        }

        public void Close(string clerk)
        {
            if (_desks.Remove(clerk, out var desk))
                desk.Clear();
        }
    }
}

namespace LeaseInAnObjectThatIsNeverStored.Faulty
{
    sealed class Desk
    {
        private MemoryReservation? _room;

        public void Take(MemoryReservation room)
        {
            _room?.Dispose();
            _room = room;
        }
    }

    sealed class Office(MemoryTrace trace)
    {
        public void Open(int size)
        {
            var desk = new Desk();
            if (trace.TryReserve(size, out var room)) // MT2001
                desk.Take(room);
        }
    }
}
