namespace AuditCopyBesideCountingCall.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly List<byte[]> _audit = new(); // uncounted

        public void Put(int id, Box box)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            box.Keep(copy);
            _audit.Add(copy.ToArray());
        }
    }

    public sealed class Box(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = new();

        public void Keep(byte[] data)
        {
            _items.Enqueue(data);
            trace.Add(data.Length);
        }

        public void Drop() => trace.Subtract(_items.Dequeue().Length);
    }
}

namespace CalleeCountsBothCopies.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _kept = new();
        private readonly Queue<byte[]> _primary = new();

        private void Admit(byte[] first, byte[] second)
        {
            _primary.Enqueue(first);
            trace.Add(first.Length + second.Length);
        }

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            byte[] spare = copy.ToArray();
            Admit(copy, spare);
            _kept.Enqueue(spare);
        }

        public void DropPrimary() => trace.Subtract(_primary.Dequeue().Length);

        public void Drop() => trace.Subtract(_kept.Dequeue().Length);
    }
}

namespace CalleeReturnsViewOfItsCopy.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _all = new();
        private readonly Queue<ReadOnlyMemory<byte>> _bodies = new();

        private ReadOnlyMemory<byte> Intern(byte[] data)
        {
            byte[] copy = data.ToArray();
            _all.Enqueue(copy);
            trace.Add(copy.Length);
            return copy;
        }

        public void Put(int id) => _bodies.Enqueue(Intern(cache.Get(id).Data)[..]);

        public void Drop()
        {
            _bodies.Dequeue();
            trace.Subtract(_all.Dequeue().Length);
        }
    }
}

namespace CallerCountsForDequeuedOwner.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<(int Id, Inbox Owner)> _jobs = new();

        public void Ask(int id, Inbox owner) => _jobs.Enqueue((id, owner));

        public void Serve(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _jobs.Dequeue().Owner.Keep(copy);
            trace.Add(copy.Length);
        }

        public void Ack(Inbox owner) => trace.Subtract(owner.Take().Length);
    }

    public sealed class Inbox
    {
        private readonly Queue<byte[]> _items = new();

        public void Keep(byte[] data) => _items.Enqueue(data);

        public byte[] Take() => _items.Dequeue();
    }
}

namespace CallerCountsItsFurtherCopy.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _kept = new();

        public void Put(int id, Box box)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            box.Keep(copy);
            _kept.Enqueue(copy.ToArray());
            Count(copy);
        }

        private void Count(byte[] data) => trace.Add(data.Length);

        public void Drop() => trace.Subtract(_kept.Dequeue().Length);
    }

    public sealed class Box(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = new();

        public void Keep(byte[] data)
        {
            _items.Enqueue(data);
            trace.Add(data.Length);
        }

        public void Drop() => trace.Subtract(_items.Dequeue().Length);
    }
}

namespace CallerIndexesTheSameArray.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Box _box = new(trace);
        private readonly Queue<(int Id, byte[] Data)> _index = new();

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _box.Keep(copy);
            _index.Enqueue((id, copy));
        }

        public void Drop()
        {
            _index.Dequeue();
            _box.Drop();
        }
    }

    public sealed class Box(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = new();

        public void Keep(byte[] data)
        {
            _items.Enqueue(data);
            trace.Add(data.Length);
        }

        public void Drop() => trace.Subtract(_items.Dequeue().Length);
    }
}

namespace ConstructorStoresOnlyTheSize.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<(byte[] Data, Ticket Ticket)> _items = new();

        public void Put(int id)
        {
            byte[] data = cache.Get(id).Data;
            var ticket = new Ticket(data, trace);
            _items.Enqueue((data.ToArray(), ticket));
        }

        public void Drop() => trace.Subtract(_items.Dequeue().Ticket.Size);
    }

    public sealed class Ticket
    {
        public int Size { get; }

        public Ticket(byte[] data, MemoryTrace trace)
        {
            Size = data.Length;
            trace.Add(Size);
        }
    }
}

namespace DequeuedJobDiesInTheCall.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Queue<Job> _jobs = new();

        public void Ask(string path) => _jobs.Enqueue(new Job(path));

        public void Serve(int id)
        {
            Job job = _jobs.Dequeue();
            job.Fill(cache.Get(id).Data.ToArray());
            job.Save();
        }

        private sealed class Job(string path)
        {
            private byte[] _body = [];

            public void Fill(byte[] data) => _body = data;

            public void Save() => File.WriteAllBytes(path, _body);
        }
    }
}

namespace DequeuedJobOwnsItsDraft.Undecided
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Queue<Job> _jobs = new();

        public void Ask(string path) => _jobs.Enqueue(new Job(path, new Draft()));

        public void Serve(int id)
        {
            if (!_jobs.TryDequeue(out var job))
                return;
            job.Draft.Keep(cache.Get(id).Data.ToArray());
            job.Draft.Save(job.Path);
        }

        private sealed record Job(string Path, Draft Draft);

        private sealed class Draft
        {
            private byte[] _body = []; // undecided

            public void Keep(byte[] data) => _body = data;

            public void Save(string path) => File.WriteAllBytes(path, _body);
        }
    }
}

namespace DequeuedOwnerCounts.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Queue<Job> _jobs = new();

        public void Ask(Box owner) => _jobs.Enqueue(new Job(owner));

        public void Serve(int id) => _jobs.Dequeue().Owner.Keep(cache.Get(id).Data.ToArray());
    }

    public sealed record Job(Box Owner);

    public sealed class Box(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = new();

        public void Keep(byte[] data)
        {
            _items.Enqueue(data);
            trace.Add(data.Length);
        }

        public void Drop() => trace.Subtract(_items.Dequeue().Length);
    }
}

namespace DequeuedOwnerNeverCounts.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache)
    {
        private readonly Inbox _inbox = new();
        private readonly Queue<Job> _jobs = new();

        public void Ask() => _jobs.Enqueue(new Job(_inbox));

        public void Serve(int id) => _jobs.Dequeue().Owner.Keep(cache.Get(id).Data.ToArray());
    }

    public sealed record Job(Inbox Owner);

    public sealed class Inbox
    {
        private readonly List<byte[]> _items = new(); // uncounted

        public void Keep(byte[] data) => _items.Add(data);
    }
}

namespace EachConstructorCountsItsCopy.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Owned> _a = new(),
            _b = new();

        public void Put(int id)
        {
            var first = new Owned(cache.Get(id).Data, trace);
            _a.Enqueue(first);
            _b.Enqueue(new Owned(first.Data, trace));
        }

        public void Drop() => trace.Subtract(_a.Dequeue().Data.Length + _b.Dequeue().Data.Length);
    }

    public sealed class Owned
    {
        public byte[] Data { get; }

        public Owned(byte[] data, MemoryTrace trace)
        {
            Data = data.ToArray();
            trace.Add(Data.Length);
        }
    }
}
