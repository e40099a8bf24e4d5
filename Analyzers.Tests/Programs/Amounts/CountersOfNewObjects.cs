namespace LastSubtraction_LeavesZero.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get(int key);
    }

    sealed class Outbox(IPages pages)
    {
        readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key)
        {
            var item = pages.Get(key).ToArray();
            _frames.Enqueue(item);
            _bytes += item.Length + 8;
        }

        public void Send()
        {
            if (_frames.TryDequeue(out var item))
                _bytes -= item.Length + 8;
        }
    }

    public class Driver
    {
        public void Run(IPages pages)
        {
            System.Console.WriteLine(pages.Get(1).Length);
            var outbox = new Outbox(pages);
            outbox.Add(1);
            outbox.Send();
        }
    }
}

namespace Reset_WithItsElements.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get(int key);
    }

    sealed class Outbox(IPages pages)
    {
        readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key)
        {
            var item = pages.Get(key).ToArray();
            _frames.Enqueue(item);
            _bytes += item.Length + 8;
        }

        public void Send()
        {
            if (_frames.TryDequeue(out var item))
                _bytes -= item.Length + 8;
        }

        public void Clear()
        {
            _frames.Clear();
            _bytes = 0;
        }
    }

    public class Driver
    {
        public void Run(IPages pages)
        {
            System.Console.WriteLine(pages.Get(1).Length);
            var outbox = new Outbox(pages);
            outbox.Add(1);
            outbox.Clear();
        }
    }
}

namespace Object_DroppedWithItsCounter.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get(int key);
    }

    sealed class Outbox(IPages pages)
    {
        readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key)
        {
            var item = pages.Get(key).ToArray();
            _frames.Enqueue(item);
            _bytes += item.Length + 8;
        }

        public void Send()
        {
            if (_frames.TryDequeue(out var item))
                _bytes -= item.Length + 8;
        }
    }

    public class Driver
    {
        public void Run(IPages pages)
        {
            System.Console.WriteLine(pages.Get(1).Length);
            var outbox = new Outbox(pages);
            outbox.Add(1);
        }
    }
}

namespace Element_DroppedWithoutSubtraction.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get(int key);
    }

    sealed class Outbox(IPages pages)
    {
        readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        long _bytes;

        public void Add(int key)
        {
            var item = pages.Get(key).ToArray();
            _frames.Enqueue(item);
            _bytes += item.Length + 8;
        }

        public void Send()
        {
            if (_frames.TryDequeue(out var item))
                _bytes -= item.Length + 8;
        }

        public void Skip() => _frames.Dequeue(); // MT2008
    }

    public class Driver
    {
        public void Run(IPages pages)
        {
            System.Console.WriteLine(pages.Get(1).Length);
            var outbox = new Outbox(pages);
            outbox.Add(1); // MT2001
            outbox.Skip();
        }
    }
}
