namespace ConstantIsOnlyAdded.Faulty
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    public sealed class Reader(IValues values, MemoryTrace trace)
    {
        public void Send(string key, Stream peer)
        {
            byte[] value = values.Get(key); // MT2001
            trace.Add(value.Length + 24);
            try
            {
                peer.Write(value);
            }
            finally
            {
                trace.Subtract(value.Length);
            }
        }
    }
}

namespace ConstantBesideTheSizeOfAClass.Faulty
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface ITable
    {
        [TracksMemory]
        Block ToBlock();
    }

    public sealed class Reader(IValues values, ITable table, MemoryTrace trace)
    {
        public void Send(string key, Stream peer, bool flag)
        {
            Block b = table.ToBlock(); // MT2001
            trace.Add(b.Bytes + 64);
            try
            {
                peer.Write(b.Values);
            }
            finally
            {
                trace.Subtract(b.Bytes);
            }
        }
    }
}

namespace ConstantInASizeHelper.Faulty
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface ITable
    {
        [TracksMemory]
        Block ToBlock();
    }

    public sealed class Reader(IValues values, ITable table, MemoryTrace trace)
    {
        private static long SizeOf(byte[] value) => value.Length + 24;

        public void Send(string key, Stream peer, bool flag)
        {
            byte[] a = values.Get(key); // MT2001
            trace.Add(SizeOf(a));
            peer.Write(a);
            trace.Subtract(a.Length);
        }
    }
}

namespace ConstantInAnAnnotatedSizeHelper.Faulty
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    public sealed class Block(byte[] values)
    {
        public byte[] Values { get; } = values;

        [MemoryBytes]
        public long Bytes => Values.Length;
    }

    public interface ITable
    {
        [TracksMemory]
        Block ToBlock();
    }

    public sealed class Reader(IValues values, ITable table, MemoryTrace trace)
    {
        [MemoryBytes]
        private static long SizeOf(byte[] value) => value.Length + 24;

        public void Send(string key, Stream peer, bool flag)
        {
            byte[] a = values.Get(key); // MT2001
            trace.Add(SizeOf(a));
            peer.Write(a);
            trace.Subtract(a.Length);
        }
    }
}

namespace SizeHelperDoesNotThrow.Correct
{
    public interface IValues
    {
        [TracksMemory]
        byte[] Get(string key);
    }

    public static class Sizes
    {
        public static long Of(byte[] value) => value.Length + 24;
    }

    public sealed class Reader(IValues values, MemoryTrace trace)
    {
        public async Task SendAsync(string[] keys, Func<List<byte[]>, Task> send)
        {
            List<byte[]> found = [];
            long charged = 0;
            try
            {
                foreach (string key in keys)
                {
                    byte[] value = values.Get(key);
                    long size = Sizes.Of(value);
                    trace.Add(size);
                    charged += size;
                    found.Add(value);
                }
                await send(found);
            }
            finally
            {
                trace.Subtract(charged);
            }
        }
    }
}

namespace PageOfAConstantLengthIsNotSubtracted.Faulty
{
    public sealed class Pager
    {
        private readonly Dictionary<long, byte[]> _pages = [];

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Load(long number, Stream file)
        {
            byte[] page = new byte[8192];
            file.ReadExactly(page);
            _pages.Add(number, page);
            _bytes += page.Length;
        }

        public void Evict(long number) => _pages.Remove(number); // MT2008
    }
}

namespace QueueCountsOneBufferOfTwo.Faulty
{
    public sealed record Mail(byte[] Header, byte[] Body);

    public sealed class Mailbox
    {
        private readonly Dictionary<int, Mail> _mails = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Mail Get(int id) => _mails[id];

        public void Add(int id, Mail mail)
        {
            _mails.Add(id, mail);
            _bytes += mail.Header.Length + mail.Body.Length;
        }

        public void Evict(int id)
        {
            if (_mails.Remove(id, out Mail? mail))
                _bytes -= mail.Header.Length + mail.Body.Length;
        }
    }

    public sealed class Relay(Mailbox mailbox, MemoryTrace trace)
    {
        private readonly Queue<Mail> _waiting = []; // MT1010

        public void Forward(int id)
        {
            Mail mail = mailbox.Get(id);
            _waiting.Enqueue(mail);
            trace.Add(mail.Header.Length);
        }

        public void Sent() => trace.Subtract(_waiting.Dequeue().Header.Length);
    }
}

namespace StreamOverMemoryIsNotSubtracted.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Outbox(IPages pages)
    {
        private readonly Queue<Stream> _bodies = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            byte[] page = pages.Get(id);
            _bodies.Enqueue(new ReadOnlyMemoryStream(page));
            _bytes += page.Length;
        }

        public void Drop() => _bodies.Dequeue(); // MT2008
    }
}
