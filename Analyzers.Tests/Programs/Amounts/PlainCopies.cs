namespace CounterBesideATrace.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        [CountsMemory]
        private long _bytes;

        public void Send()
        {
            var copy = store.Read();
            _bytes += copy.Length;
            trace.Add(copy.Length); // MT5001
            _bytes -= copy.Length;
            trace.Subtract(copy.Length);
        }
    }
}

namespace SizeHasALowerBound.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send()
        {
            var copy = store.Read(); // MT5001
            int size = Math.Max(copy.Length, 64);
            trace.Add(size);
            trace.Subtract(size);
        }
    }
}

namespace AcknowledgementSubtracts.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace, Func<byte[], bool> trySend)
    {
        public void Send()
        {
            var copy = store.Read(); // MT5001
            trace.Add(copy.Length);
            if (!trySend(copy))
                trace.Subtract(copy.Length);
        }

        public void Acknowledge(int bytes) => trace.Subtract(bytes);
    }
}

namespace ImplementationSubtracts.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public interface ILink
    {
        bool TrySend(byte[] frame);
    }

    public class Link(MemoryTrace trace) : ILink
    {
        public bool TrySend(byte[] frame)
        {
            trace.Subtract(frame.Length);
            return true;
        }
    }

    public class Sender(IStore store, MemoryTrace trace, ILink link)
    {
        public void Send()
        {
            var copy = store.Read(); // MT5001
            trace.Add(copy.Length);
            if (!link.TrySend(copy))
                trace.Subtract(copy.Length);
        }
    }
}

namespace PagesOfOneSize.Correct
{
    public interface IStore
    {
        [TracksMemory]
        List<byte[]> Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send()
        {
            var pages = store.Read(); // MT5001
            trace.Add(pages.Count * 4096);
            trace.Subtract(pages.Count * 4096);
        }
    }
}

namespace NumberOfArraysIsReported.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        List<byte[]> Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send()
        {
            var rows = store.Read();
            trace.Add(rows.Count); // MT1005
        }
    }
}

namespace OnlyTheKeyIsCounted.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send(string key)
        {
            var copy = store.Read(); // MT1001
            trace.Add(key.Length);
        }
    }
}

namespace EmptyArrayIsNotCounted.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public int Sum()
        {
            var copy = store.Read();
            if (copy.Length == 0)
                return 0;
            trace.Add(copy.Length);
            int sum = 0;
            for (int i = 0; i < copy.Length; i++)
                sum += copy[i];
            foreach (byte value in copy)
                sum ^= value;
            trace.Subtract(copy.Length);
            return sum;
        }
    }
}

namespace StreamGrowsWhileCounted.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        MemoryStream Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send(byte[] trailer)
        {
            using var copy = store.Read();
            trace.Add(copy.Length);
            copy.Write(trailer); // MT5001
            trace.Subtract(copy.Length);
        }
    }
}

namespace OtherMultipleIsSubtracted.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        string Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send()
        {
            var copy = store.Read(); // MT2001
            trace.Add(copy.Length * 2);
            trace.Subtract(copy.Length);
        }
    }
}

namespace RentedArrayIsOnlySubtracted.Faulty
{
    // option: build_property.MemTracePools = true
    public class Frames
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;

        public void Add()
        {
            var frame = System.Buffers.ArrayPool<byte>.Shared.Rent(16);
            _bytes += frame.Length;
            _frames.Enqueue(frame);
        }

        public void Send()
        {
            var frame = _frames.Dequeue();
            _bytes -= frame.Length;
            System.Buffers.ArrayPool<byte>.Shared.Return(frame);
        }

        public void Drop() => _bytes -= _frames.Dequeue().Length; // MT2001
    }
}

namespace CopyAboveTheLimitIsDropped.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, long limit)
    {
        [CountsMemory]
        private long _bytes;

        public void Send(Stream peer)
        {
            var copy = store.Read(); // MT5001
            if (_bytes + copy.Length > limit)
                return;
            _bytes += copy.Length;
            peer.Write(copy);
            _bytes -= copy.Length;
        }
    }
}

namespace CopyWithinTheLimitIsNotCounted.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send(Stream peer)
        {
            var copy = store.Read(); // MT1002
            if (copy.Length > 100)
                trace.Add(copy.Length);
            peer.Write(copy);
            if (copy.Length > 100)
                trace.Subtract(copy.Length);
        }
    }
}

namespace CountedFieldIsReplaced.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Latest(IStore store)
    {
        private byte[]? _last;

        [CountsMemory]
        private long _bytes;

        public void Load()
        {
            _bytes -= _last?.Length ?? 0;
            _last = store.Read();
            _bytes += _last.Length;
        }

        public void Forget()
        {
            _bytes -= _last?.Length ?? 0;
            _last = null;
        }
    }
}

namespace CountedFieldIsReplaced.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Latest(IStore store)
    {
        private byte[]? _last;

        [CountsMemory]
        private long _bytes;

        public void Load()
        {
            _last = store.Read(); // MT2001
            _bytes += _last.Length;
        }

        public void Forget()
        {
            _bytes -= _last?.Length ?? 0;
            _last = null;
        }
    }
}

namespace LengthIsNeverSubtracted.Faulty
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Sender(IStore store, MemoryTrace trace)
    {
        public void Send(Stream peer)
        {
            var copy = store.Read(); // MT2001
            trace.Add(copy.Length);
            peer.Write(copy);
        }
    }
}

namespace CountedInANestedCollection.Correct
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Read();
    }

    public class Mailboxes(IStore store)
    {
        private readonly Dictionary<int, Queue<byte[]>> _boxes = [];

        [CountsMemory]
        private long _bytes;

        public void Post(int box)
        {
            var copy = store.Read();
            _bytes += copy.Length;
            _boxes[box].Enqueue(copy);
        }

        public void Take(int box) => _bytes -= _boxes[box].Dequeue().Length;
    }
}

namespace DecodedTextIsCountedWithItsKey.Correct
{
    public interface IStore
    {
        [LendsMemory]
        byte[] Peek();
    }

    public class Printer(IStore store)
    {
        [CountsMemory]
        private long _bytes;

        public void Print(string key, TextWriter output)
        {
            var text = System.Text.Encoding.UTF8.GetString(store.Peek());
            _bytes += 2L * (key.Length + text.Length);
            output.Write(text[0]);
            _bytes -= 2L * (key.Length + text.Length);
        }
    }
}

namespace DecodedTextIsCountedWithItsKey.Faulty
{
    public interface IStore
    {
        [LendsMemory]
        byte[] Peek();
    }

    public class Printer(IStore store)
    {
        [CountsMemory]
        private long _bytes;

        public void Print(string key, TextWriter output)
        {
            var text = System.Text.Encoding.UTF8.GetString(store.Peek()); // MT2001
            _bytes += 2L * (key.Length + text.Length);
            if (key == "")
                return;
            output.Write(text[0]);
            _bytes -= 2L * (key.Length + text.Length);
        }
    }
}
