namespace CallbackSubtracts.Correct
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        readonly Action<byte[]> _dropped;

        public Store() => _dropped = item => _bytes -= item.Length;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop() => _dropped(_items.Dequeue()); // MT5001
    }
}

namespace EventHandlerSubtracts.Correct
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public event Action<byte[]>? Dropped;

        public Store() => Dropped += item => _bytes -= item.Length;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop()
        {
            var item = _items.Dequeue(); // MT5001
            Dropped?.Invoke(item);
        }
    }
}

namespace CallbackCannotSubtract.Faulty
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop(Action<byte[]> dropped) => dropped(_items.Dequeue()); // MT2008
    }
}

namespace ReturnedDelegateSubtracts.Correct
{
    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public Action Take(out byte[] taken)
        {
            var item = taken = _items.Dequeue(); // MT5001
            return () => _bytes -= item.Length;
        }
    }
}

namespace CounterIsPassedByReference.Correct
{
    public static class Sums
    {
        public static void Lower(ref long sum, int by) => sum -= by;
    }

    public class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Drop() => Sums.Lower(ref _bytes, _items.Dequeue().Length); // MT5001
    }
}

namespace ReplacedByResultOfCall.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Mask(int at, Func<byte[], byte[]> sameLength) => _items[at] = sameLength(_items[at]); // MT5001
    }
}

namespace ReplacedByChangedRecord.Correct
{
    public record Note(byte[] Body, bool IsShared);

    public class Store
    {
        readonly List<Note> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(Note note)
        {
            _items.Add(note);
            _bytes += note.Body.Length;
        }

        public void Share(int at) => _items[at] = _items[at] with { IsShared = true }; // MT5001
    }
}

namespace ReplacedByArgument.Faulty
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Set(int at, byte[] item) => _items[at] = item; // MT2008
    }
}

namespace ReplacedByEqualBytes.Correct
{
    public class Store
    {
        readonly Dictionary<int, byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key, byte[] item)
        {
            _items.Add(key, item);
            _bytes += item.Length;
        }

        public void Intern(int key, byte[] item)
        {
            if (_items.TryGetValue(key, out var old) && old.AsSpan().SequenceEqual(item))
                _items[key] = item; // MT5001
        }
    }
}

namespace ElementsAreSwapped.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Swap(int i, int j) => (_items[i], _items[j]) = (_items[j], _items[i]);
    }
}

namespace LastElementFillsTheGap.Correct
{
    public class Store
    {
        readonly List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Drop(int at)
        {
            _bytes -= _items[at].Length;
            _items[at] = _items[^1];
            _items.RemoveAt(_items.Count - 1);
        }
    }
}

namespace ListIsReplacedBySortedCopy.Correct
{
    public class Store
    {
        List<byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Add(item);
            _bytes += item.Length;
        }

        public void Sort() => _items = _items.OrderBy(item => item.Length).ToList(); // MT5001
    }
}

namespace DictionaryIsReplacedByItsCopy.Correct
{
    public class Store
    {
        Dictionary<int, byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key, byte[] item)
        {
            _items.Add(key, item);
            _bytes += item.Length;
        }

        public void Shrink() => _items = new(_items); // MT5001
    }
}

namespace EmptyMarkerIsNotCounted.Correct
{
    public class Store
    {
        static readonly byte[] End = [];
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _items.Enqueue(End); // MT5001
    }
}

namespace FlagOfElementDecides.Correct
{
    public record Note(byte[] Body, bool IsShared);

    public class Store
    {
        readonly Queue<Note> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(Note note)
        {
            _items.Enqueue(note); // MT5001
            if (!note.IsShared)
                _bytes += note.Body.Length;
        }

        public void Drop()
        {
            var note = _items.Dequeue();
            if (!note.IsShared)
                _bytes -= note.Body.Length;
        }
    }
}

namespace FlagDecidesOnlyTheSubtraction.Faulty
{
    public record Note(byte[] Body, bool IsShared);

    public class Store
    {
        readonly Queue<Note> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(Note item)
        {
            _items.Enqueue(item);
            _bytes += item.Body.Length;
        }

        public void Drop()
        {
            var item = _items.Dequeue(); // MT2008
            if (!item.IsShared)
                _bytes -= item.Body.Length;
        }
    }
}

namespace TypeOfElementDecides.Correct
{
    public class Store
    {
        readonly Queue<object> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(object item)
        {
            _items.Enqueue(item); // MT5001
            if (item is string text)
                _bytes += text.Length;
        }

        public void Drop()
        {
            if (_items.Dequeue() is string text)
                _bytes -= text.Length;
        }
    }
}

namespace SideTableHasNoSize.Correct
{
    public class Store(bool keepsItems)
    {
        readonly Dictionary<int, long> _times = [];
        readonly Dictionary<int, byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key, byte[] item, long now)
        {
            _times.Add(key, now);
            if (keepsItems)
            {
                _items.Add(key, item);
                _bytes += item.Length;
            }
            else
                _bytes++; // MT5001
        }
    }
}

namespace OnlyTheConstructorFillsAMiss.Correct
{
    public class Store
    {
        readonly ConcurrentDictionary<int, byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public Store(int key, Task<byte[]> load) => _ = FillAsync(key, load);

        async Task FillAsync(int key, Task<byte[]> load)
        {
            if (_items.ContainsKey(key))
                return;
            var item = await load;
            _items[key] = item; // MT5001
            _bytes += item.Length;
        }
    }
}

namespace PublicMemberFillsAMissThroughHelper.Faulty
{
    public class Store
    {
        readonly ConcurrentDictionary<int, byte[]> _items = [];

        [CountsMemory]
        long _bytes;

        public Task GetAsync(int key, Task<byte[]> load) => FillAsync(key, load);

        async Task FillAsync(int key, Task<byte[]> load)
        {
            if (_items.ContainsKey(key))
                return;
            var item = await load;
            _items[key] = item; // MT2008
            _bytes += item.Length;
        }
    }
}

namespace NodeLeavesThroughItsListProperty.Correct
{
    public class Store
    {
        readonly Dictionary<int, LinkedListNode<byte[]>> _items = [];

        [CountsMemory]
        long _bytes;

        readonly LinkedList<byte[]> _order = [];

        public void Add(int key, byte[] item)
        {
            _items.Add(key, _order.AddLast(item));
            _bytes += item.Length; // MT5001
        }

        public void Drop(int key)
        {
            if (_items.Remove(key, out var node))
            {
                _bytes -= node.Value.Length;
                node.List!.Remove(node);
            }
        }
    }
}

namespace CallerWithACopyLeavesTheCounterUnchecked.Correct
{
    public class Store
    {
        [CountsMemory]
        long _bytes; // MT5001

        public void Grow() => _bytes += 16;
    }

    public class User
    {
        public void Run(Cache cache, Store store)
        {
            using var lease = cache.RentReported();
            store.Grow();
        }
    }
}

namespace RemovalRoundsTheOtherWay.Faulty
{
    class Store
    {
        readonly Queue<byte[]> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] item)
        {
            _items.Enqueue(item);
            _bytes += (item.Length + 7 & -8);
        }

        public void Drop()
        {
            var item = _items.Dequeue(); // MT2008
            _bytes -= 8 * (item.Length / 8);
        }
    }
}

namespace ElementOfAnyClassIsDropped.Faulty
{
    abstract record Item;

    sealed record Put(byte[] Data) : Item;

    class Store
    {
        readonly Queue<Item> _items = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] data)
        {
            var item = new Put(data);
            _items.Enqueue(item);
            _bytes += item.Data.Length;
        }

        public void Drop() => _items.Dequeue(); // MT2008
    }
}

namespace StreamHasAdvancedByTheClearedBytes.Correct
{
    class Batch(Stream file)
    {
        readonly List<byte[]> _rows = [];

        [CountsMemory]
        long _bytes;

        public void Add(byte[] row)
        {
            _rows.Add(row);
            _bytes += row.Length;
        }

        public void Write()
        {
            var before = file.Length;
            foreach (var row in _rows)
                file.Write(row);
            _rows.Clear();
            _bytes -= file.Length - before; // MT5001
        }
    }
}

namespace ElementWithoutBytesWasSubtractedEarlier.Correct
{
    class Run
    {
        public byte[]? Rows;
        public int Size;
    }

    class Sorter
    {
        readonly Queue<Run> _runs = new();

        [CountsMemory]
        long _bytes;

        public void Add(byte[] rows)
        {
            _runs.Enqueue(new Run { Rows = rows, Size = rows.Length });
            _bytes += rows.Length;
        }

        public void Spill()
        {
            foreach (var run in _runs)
            {
                if (run.Rows is null)
                    continue;
                run.Rows = null;
                _bytes -= run.Size; // MT5001
            }
        }

        public void Drop()
        {
            var run = _runs.Dequeue();
            if (run.Rows is not null)
                _bytes -= run.Size;
        }
    }
}
