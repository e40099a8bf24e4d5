namespace BackupCloneIsNotCounted.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<byte[]> _live = new();
        private readonly List<byte[]> _backup = []; // uncounted

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _live.Enqueue(copy);
            _bytes += copy.Length;
            _backup.Add((byte[])copy.Clone());
        }

        public void Drop() => _bytes -= _live.Dequeue().Length;
    }
}

namespace DoubledLengthCoversBoth.Undecided
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private byte[] _original = [],
            _working = []; // undecided

        public void Open(int id)
        {
            Close();
            byte[] copy = cache.Get(id).Data.ToArray();
            _original = copy;
            _working = copy.ToArray();
            _bytes += 2L * copy.Length;
        }

        public void Close()
        {
            _original = [];
            _working = [];
            _bytes = 0;
        }
    }
}

namespace HalvesAddUpToTheCount.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;

        private sealed record Parts(byte[] Head, byte[] Tail);

        private readonly List<Parts> _parts = [];

        public void Add(int id, int cut)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _parts.Add(new Parts(copy[..cut], copy[cut..]));
            _bytes += copy.Length;
        }

        public void Clear()
        {
            _parts.Clear();
            _bytes = 0;
        }
    }
}

namespace HelperCountsEachCopy.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<byte[]> _left = new(),
            _right = new();

        public void Add(int id)
        {
            byte[] first = Charged(cache.Get(id).Data);
            _left.Enqueue(first);
            _right.Enqueue(Charged(first));
        }

        private byte[] Charged(byte[] source)
        {
            _bytes += source.Length;
            return source.ToArray();
        }

        public void Drop() => _bytes -= _left.Dequeue().Length + _right.Dequeue().Length;
    }
}

namespace ListOfReferencesIsNoSecondCopy.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly List<byte[]> _all = [];
        private byte[][] _sorted = [];

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _all.Add(copy);
            _bytes += copy.Length;
            _sorted = _all.OrderBy(x => x.Length).ToArray();
        }

        public void Clear()
        {
            _all.Clear();
            _sorted = [];
            _bytes = 0;
        }
    }
}

namespace ObjectHasTwoCopiesAndOneCount.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;

        private sealed record Draft(byte[] Original, byte[] Working);

        private readonly Queue<Draft> _drafts = new(); // uncounted

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _drafts.Enqueue(new Draft(copy, [.. copy]));
            _bytes += copy.Length;
        }

        public void Drop() => _bytes -= _drafts.Dequeue().Original.Length;
    }
}

namespace OnlyOneOfTwoCopiesIsKept.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<byte[]> _plain = new(),
            _reversed = new();

        public void Add(int id, bool reverse)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _bytes += copy.Length;
            if (reverse)
                _reversed.Enqueue(Enumerable.Reverse(copy).ToArray());
            else
                _plain.Enqueue(copy);
        }

        public void DropPlain() => _bytes -= _plain.Dequeue().Length;

        public void DropReversed() => _bytes -= _reversed.Dequeue().Length;
    }
}

namespace SameLengthIsAddedTwice.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<byte[]> _live = new(),
            _backup = new();

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            int size = copy.Length;
            _live.Enqueue(copy);
            _bytes += size;
            _backup.Enqueue((byte[])copy.Clone());
            _bytes += size;
        }

        public void Drop() => _bytes -= _live.Dequeue().Length + _backup.Dequeue().Length;
    }
}

namespace SecondFieldIsADigest.Correct
{
    using System.Security.Cryptography;

    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<(byte[] Body, string Tag)> _queue = new();

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _queue.Enqueue((copy, Convert.ToHexString(SHA256.HashData(copy))));
            _bytes += copy.Length;
        }

        public void Drop() => _bytes -= _queue.Dequeue().Body.Length;
    }
}

namespace SecondFieldIsAView.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private byte[] _frame = [];
        private ReadOnlyMemory<byte> _body;

        public void Open(int id)
        {
            Close();
            _frame = cache.Get(id).Data.ToArray();
            _body = _frame.AsMemory()[4..];
            _bytes += _frame.Length;
        }

        public void Close()
        {
            _frame = [];
            _body = default;
            _bytes = 0;
        }
    }
}

namespace SizePropertySumsBothFields.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<Draft> _drafts = new();

        public void Open(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            var draft = new Draft(copy, Convert.ToBase64String(copy));
            _drafts.Enqueue(draft);
            _bytes += draft.Size;
        }

        public void Close() => _bytes -= _drafts.Dequeue().Size;
    }

    public sealed record Draft(byte[] Raw, string Text)
    {
        public long Size => Raw.Length + 2L * Text.Length;
    }
}

namespace StreamWrapsTheCountedArray.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private readonly Queue<(byte[] Body, MemoryStream Reader)> _open = new();

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _open.Enqueue((copy, new MemoryStream(copy, false)));
            _bytes += copy.Length;
        }

        public void Drop() => _bytes -= _open.Dequeue().Body.Length;
    }
}

namespace TextIsDecodedFromCountedField.Faulty
{
    using System.Text;

    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        [CountsMemory]
        private long _bytes;
        private byte[] _raw = [];
        public string Text { get; private set; } = ""; // uncounted

        public void Open(int id)
        {
            _bytes -= _raw.Length;
            _raw = cache.Get(id).Data.ToArray();
            _bytes += _raw.Length;
            Text = Encoding.UTF8.GetString(_raw);
        }
    }
}
