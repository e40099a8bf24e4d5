namespace SumBeforeRemoveAll.Correct
{
    public sealed class Store
    {
        private readonly List<(long Id, byte[] Body)> _sent = [];

        [CountsMemory]
        private long _bytes;

        public void Put(long id, byte[] body)
        {
            _sent.Add((id, body));
            _bytes += body.Length;
        }

        public void Confirm(long id)
        {
            _bytes -= _sent.Where(item => item.Id <= id).Sum(item => item.Body.Length);
            _sent.RemoveAll(item => item.Id <= id);
        }
    }
}

namespace SubtractionInThePredicate.Correct
{
    public sealed class Store
    {
        private readonly List<(long Id, byte[] Body)> _sent = [];

        [CountsMemory]
        private long _bytes;

        public void Put(long id, byte[] body)
        {
            _sent.Add((id, body));
            _bytes += body.Length;
        }

        public void Confirm(long id)
        {
            _sent.RemoveAll(item =>
            {
                if (item.Id <= id)
                {
                    _bytes -= item.Body.Length;
                    return true;
                }
                return false;
            });
        }
    }
}

namespace TotalComesFromAMirror.Correct
{
    public sealed class Store
    {
        private readonly Dictionary<int, byte[]> _byId = [];
        private readonly List<byte[]> _order = [];

        [CountsMemory]
        private long _bytes;

        public void Put(int id, byte[] item)
        {
            _byId.Add(id, item);
            _order.Add(item);
            _bytes += item.Length;
        }

        public void Restart(int id, byte[] item)
        {
            foreach (var old in _order)
                _bytes -= old.Length;
            _order.Clear();
            _byId.Clear();
            _byId.Add(id, item);
            _order.Add(item);
            _bytes += item.Length;
        }
    }
}

namespace ResetAfterADrainAndAReplacement.Correct
{
    public sealed class Store
    {
        private readonly Queue<byte[]> _ready = new();
        private Queue<byte[]> _held = new();

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Hold(byte[] item)
        {
            _held.Enqueue(item);
            _bytes += item.Length;
        }

        public void Reset(Stream peer)
        {
            while (_ready.TryDequeue(out var item)) // MT2002
                peer.Write(item);
            _held = new();
            _bytes = 0;
        }
    }
}
