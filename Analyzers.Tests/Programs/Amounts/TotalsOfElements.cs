namespace AmountBesideAClear.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Abort()
        {
            _bytes -= _ready.Sum(item => item.Length);
            _ready.Clear();
        }
    }
}

namespace AmountBesideAClear.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Abort()
        {
            _bytes -= _ready.Count;
            _ready.Clear(); // MT5001
        }
    }
}

namespace StoredAmountAfterAClear.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly List<byte[]> _batch = [];
        private long _batched;

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Append(byte[] item)
        {
            _batch.Add(item);
            _bytes += item.Length;
            _batched += item.Length;
        }

        public void Abort()
        {
            _batch.Clear();
            _bytes -= _batched;
            _batched = 0;
        }
    }
}

namespace StoredAmountAfterAClear.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly List<byte[]> _batch = [];
        private long _batched;

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Append(byte[] item)
        {
            _batch.Add(item);
            _bytes += item.Length;
            _batched = item.Length;
        }

        public void Abort()
        {
            _batch.Clear(); // MT5001
            _bytes -= _batched;
            _batched = 0;
        }
    }
}

namespace TakenListIsSubtractedBeforeItsSend.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private List<byte[]> _batch = [];
        private long _batched;

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Append(byte[] item)
        {
            _batch.Add(item);
            _bytes += item.Length;
            _batched += item.Length;
        }

        public async Task FlushAsync(Func<List<byte[]>, Task> send)
        {
            var (batch, size) = (_batch, _batched);
            _batch = [];
            _batched = 0;
            try
            {
                await send(batch);
            }
            finally
            {
                _bytes -= size;
            }
        }
    }
}

namespace TakenListIsSubtractedBeforeItsSend.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private List<byte[]> _batch = [];
        private long _batched;

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Append(byte[] item)
        {
            _batch.Add(item);
            _bytes += item.Length;
            _batched += item.Length;
        }

        public async Task FlushAsync(Func<List<byte[]>, Task> send)
        {
            var (batch, size) = (_batch, _batched);
            _batch = [];
            _batched = 0;
            _bytes -= size;
            await send(batch); // MT5001
        }
    }
}

namespace ListElementIsSubtractedDownToZero.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly List<byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            var item = _ready.Dequeue();
            _bytes = Math.Max(0, _bytes - item.Length);
        }

        public void Append(byte[] row)
        {
            _rows.Add(row);
            _bytes += row.Length + 8;
        }

        public void DropRow()
        {
            var row = _rows[0];
            _rows.RemoveAt(0);
            _bytes = Math.Max(0, _bytes - row.Length - 8);
        }
    }
}

namespace ListElementIsSubtractedDownToZero.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly List<byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            var item = _ready.Dequeue(); // MT2008
            _bytes = Math.Max(0, _bytes - 2 * item.Length);
        }

        public void Append(byte[] row)
        {
            _rows.Add(row);
            _bytes += row.Length + 8;
        }

        public void DropRow()
        {
            var row = _rows[0];
            _rows.RemoveAt(0);
            _bytes = Math.Max(0, _bytes - row.Length - 8);
        }
    }
}

namespace CounterIsAssigned.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            _ready.Dequeue();
            _bytes = _ready.Sum(item => item.Length);
        }
    }
}

namespace CounterIsAssigned.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            _bytes = -_ready.Dequeue().Length; // MT5001
        }
    }
}

namespace TraceIsNeverSubtracted.Faulty
{
    public sealed class Outbox(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            trace.Add(item.Length);
        }

        public void Drop() => _ready.Dequeue(); // MT5001
    }
}

namespace TotalComesFromAListOfSizes.Correct
{
    public sealed class Rows(MemoryTrace trace)
    {
        private readonly List<byte[]> _rows = [];
        private readonly List<int> _sizes = [];

        public void Add(byte[] row)
        {
            _rows.Add(row);
            _sizes.Add(row.Length);
            trace.Add(row.Length);
        }

        public void Clear()
        {
            trace.Subtract(_sizes.Sum());
            _rows.Clear();
            _sizes.Clear();
        }
    }
}

namespace OverheadOfTheObjectLeavesWithItsElements.Correct
{
    public sealed class Rows(MemoryTrace trace)
    {
        private readonly List<byte[]> _rows = [];

        public void Open() => trace.Add(512);

        public void Add(byte[] row)
        {
            _rows.Add(row);
            trace.Add(row.Length);
        }

        public void Close()
        {
            trace.Subtract(512 + _rows.Sum(row => row.Length));
            _rows.Clear(); // MT5001
        }
    }
}

namespace TraceIsEmptiedByItsOwnTotal.Correct
{
    public sealed class Outbox(MemoryTrace trace)
    {
        private readonly List<byte[]> _ready = [];

        public void Add(byte[] item)
        {
            _ready.Add(item);
            trace.Add(item.Length);
        }

        public void Flush(Stream file)
        {
            foreach (var item in _ready)
                file.Write(item);
            _ready.Clear();
            trace.Subtract(trace.OwnBytes); // MT5001
        }
    }
}

namespace ElementsAreCopiedWithoutAModel.Correct
{
    public sealed class Jobs
    {
        private readonly PriorityQueue<byte[], int> _jobs = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] job)
        {
            _jobs.Enqueue(job, 0);
            _bytes += job.Length;
        }

        public void Finish() => _bytes -= _jobs.Dequeue().Length;

        public void Abort()
        {
            var all = _jobs.UnorderedItems.Select(pair => pair.Element).ToList();
            _jobs.Clear(); // MT5001
            foreach (var job in all)
                _bytes -= job.Length;
        }
    }
}

namespace MirrorIsClearedBeforeTheSum.Correct
{
    public sealed class Rows(MemoryTrace trace)
    {
        private readonly Dictionary<long, byte[]> _byId = [];
        private readonly List<byte[]> _order = [];

        public void Add(long id, byte[] row)
        {
            _byId.Add(id, row);
            _order.Add(row);
            trace.Add(row.Length);
        }

        public void Clear()
        {
            _byId.Clear(); // MT5001
            foreach (var row in _order)
                trace.Subtract(row.Length);
            _order.Clear();
        }
    }
}

namespace SumOfAnotherCollection.Faulty
{
    public sealed class Rows(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _urgent = [];
        private readonly Queue<byte[]> _normal = [];

        public void Add(byte[] row, bool isUrgent)
        {
            if (isUrgent)
                _urgent.Enqueue(row);
            else
                _normal.Enqueue(row);
            trace.Add(row.Length);
        }

        public void Clear()
        {
            _urgent.Clear(); // MT2008
            trace.Subtract(_normal.Sum(row => row.Length));
            _normal.Clear();
        }
    }
}

namespace NullStandsForAMissingKey.Correct
{
    public sealed record Intent(string Key, byte[]? Value);

    public sealed class Intents
    {
        private readonly Dictionary<string, Intent> _intents = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, Intent intent)
        {
            _intents.TryGetValue(key, out var old);
            _intents[key] = intent; // MT5001
            _bytes += SizeOf(intent) - (old is null ? 0 : SizeOf(old));
        }

        private static long SizeOf(Intent intent) => intent.Value?.Length ?? 0;
    }
}
