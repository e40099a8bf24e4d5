namespace SecondDisposal.Correct
{
    public sealed class Outbox(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            using var lease = budget.Take(frame.Length);
            peer.Write(frame);
            lease.Dispose();
            peer.Flush();
        }
    }
}

namespace SecondDisposalOfReservation.Correct
{
    public sealed class Outbox(MemoryTrace trace, Stream peer)
    {
        public void Send(byte[] frame)
        {
            using var lease = trace.ForceReserve(frame.Length);
            peer.Write(frame);
            lease.Dispose();
            Console.WriteLine(lease.Bytes);
        }
    }
}

namespace SecondDisposalOfStruct.Faulty
{
    public sealed class Outbox(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            using var lease = budget.Punch(frame.Length); // MT2003
            peer.Write(frame);
            lease.Dispose();
        }
    }
}

namespace LeaseGoesToADelegate.Correct
{
    public sealed class Outbox(Budget budget)
    {
        public void Send(byte[] frame, Action<Lease> later) => later(budget.Take(frame.Length)); // MT5001
    }
}

namespace CarrierGoesToADelegate.Correct
{
    public sealed class Outbox(Budget budget)
    {
        public event Action<Item>? Ready;
        public Action<Item> Sink = _ => { };

        public void Send(byte[] frame) => Sink(new Item(frame, budget.Take(frame.Length))); // MT5001
    }
}

namespace RecordGoesToAnInterface.Correct
{
    public interface ISink
    {
        void Accept(Pinned item);
    }

    public sealed class Outbox(Budget budget, ISink sink)
    {
        public void Send(byte[] frame) => sink.Accept(new Pinned(frame, budget.Take(frame.Length))); // MT5001
    }
}

namespace RegisteredForCancellation.Correct
{
    public sealed class Outbox(Budget budget)
    {
        public void Send(byte[] frame, CancellationToken token)
        {
            var lease = budget.Take(frame.Length);
            token.Register(lease.Dispose); // MT5001
        }
    }
}

namespace EndedByAContinuation.Correct
{
    public sealed class Outbox(Budget budget, Stream peer)
    {
        public Task Send(byte[] frame)
        {
            var lease = budget.Take(frame.Length);
            return peer.WriteAsync(frame).AsTask().ContinueWith(_ => lease.Dispose());
        }
    }
}

namespace EndedByABackgroundTask.Correct
{
    public sealed class Outbox(Budget budget, Stream peer)
    {
        public void Send(byte[] frame)
        {
            var lease = budget.Take(frame.Length);
            _ = Task.Run(async () =>
            {
                using (lease)
                    await peer.WriteAsync(frame);
            });
        }
    }
}

namespace ReturnedToUnseenCallers.Correct
{
    public sealed class Outbox(Budget budget)
    {
        public Lease Admit(byte[] frame) => budget.Take(frame.Length); // MT5001

        public Item Wrap(byte[] frame) => new(frame, budget.Take(frame.Length));

        public (byte[], Lease) Pair(byte[] frame) => (frame, budget.Take(frame.Length)); // MT5001
    }
}

namespace TakenOutByUnseenCallers.Correct
{
    public sealed class Outbox(Budget budget) : IDisposable
    {
        private readonly Queue<Item> _items = [];

        public void Add(byte[] frame) => _items.Enqueue(new(frame, budget.Take(frame.Length)));

        public bool TryTake(out Item? item) => _items.TryDequeue(out item);

        public Item Peek() => _items.Peek();

        public void Dispose()
        {
            while (_items.TryDequeue(out var i))
                i.Dispose();
        }
    }
}

namespace IndexAndOrder.Correct
{
    public sealed class Outbox(Budget budget) : IDisposable
    {
        private readonly Queue<(int Id, Item Item)> _order = [];
        private readonly Dictionary<int, Item> _byId = [];

        public void Add(int id, byte[] frame)
        {
            if (_byId.ContainsKey(id))
                return;
            var item = new Item(frame, budget.Take(frame.Length));
            _byId.Add(id, item);
            _order.Enqueue((id, item));
        }

        public void Ack(int id)
        {
            if (_byId.Remove(id, out var item))
                item.Dispose();
        }

        public void Expire()
        {
            var (id, item) = _order.Dequeue(); // MT5001
            if (_byId.Remove(id))
                item.Dispose();
        }

        public void Dispose()
        {
            foreach (var item in _byId.Values)
                item.Dispose();
            _byId.Clear();
            _order.Clear();
        }
    }
}

namespace IndexAndLinkedList.Correct
{
    public sealed class Outbox(Budget budget) : IDisposable
    {
        private readonly LinkedList<(int Id, Item Item)> _order = [];
        private readonly Dictionary<int, LinkedListNode<(int Id, Item Item)>> _byId = [];

        public void Put(int id, byte[] frame)
        {
            Remove(id);
            _byId[id] = _order.AddFirst((id, new Item(frame, budget.Take(frame.Length))));
            while (_order.Count > 100)
            {
                var last = _order.Last!;
                _order.RemoveLast();
                _byId.Remove(last.Value.Id);
                last.Value.Item.Dispose();
            }
        }

        public void Remove(int id)
        {
            if (_byId.Remove(id, out var node))
            {
                _order.Remove(node); // MT5001
                node.Value.Item.Dispose();
            }
        }

        public byte[]? Get(int id)
        {
            if (!_byId.TryGetValue(id, out var node))
                return null;
            _order.Remove(node);
            _order.AddFirst(node);
            return node.Value.Item.Page;
        }

        public void Dispose()
        {
            foreach (var e in _order)
                e.Item.Dispose();
            _order.Clear();
            _byId.Clear();
        }
    }
}

namespace CarrierIsUsedAfterItsDisposal.Correct
{
    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Item> _items = [];
        private readonly Queue<Pinned> _records = [];
        public event Action<Pinned>? Done;

        public void Add(byte[] frame)
        {
            _items.Enqueue(new(frame, budget.Take(frame.Length)));
            _records.Enqueue(new(frame, budget.Take(frame.Length)));
        }

        public void Drop()
        {
            var i = _items.Dequeue();
            i.Dispose();
            Console.WriteLine(i.Page.Length);
            var r = _records.Dequeue();
            r.Lease.Dispose();
            Done?.Invoke(r);
        }
    }
}

namespace BatchOfItems.Correct
{
    public sealed class Batch : IDisposable
    {
        private readonly List<Item> _items = [];
        public int Count => _items.Count;
        public IReadOnlyList<Item> Items => _items;

        public void Add(Item item) => _items.Add(item);

        public void Dispose()
        {
            foreach (var item in _items)
                item.Dispose();
            _items.Clear();
        }
    }

    public sealed class Outbox(Budget budget, Stream peer) : IDisposable
    {
        private Batch _open = new();
        private readonly Channel<Batch> _full = Channel.CreateBounded<Batch>(4);

        public void Add(byte[] frame)
        {
            _open.Add(new Item(frame, budget.Take(frame.Length)));
            if (_open.Count < 8)
                return;
            var full = _open;
            _open = new();
            if (!_full.Writer.TryWrite(full))
                full.Dispose();
        }

        public async Task RunAsync()
        {
            await foreach (var batch in _full.Reader.ReadAllAsync())
            {
                using (batch)
                    foreach (var item in batch.Items)
                        await peer.WriteAsync(item.Page);
            }
        }

        public void Dispose()
        {
            _open.Dispose();
            _full.Writer.TryComplete();
            while (_full.Reader.TryRead(out var b))
                b.Dispose();
        }
    }
}

namespace BatchOfItemsSkipped.Faulty
{
    public sealed class Batch : IDisposable
    {
        private readonly List<Item> _items = [];
        public int Count => _items.Count;
        public IReadOnlyList<Item> Items => _items;

        public void Add(Item item) => _items.Add(item);

        public void Dispose()
        {
            foreach (var item in _items)
                item.Dispose();
            _items.Clear();
        }
    }

    public sealed class Outbox(Budget budget, Stream peer) : IDisposable
    {
        private Batch _open = new();
        private readonly Channel<Batch> _full = Channel.CreateBounded<Batch>(4);

        public void Add(byte[] frame)
        {
            _open.Add(new Item(frame, budget.Take(frame.Length)));
            if (_open.Count < 8)
                return;
            var full = _open;
            _open = new();
            if (!_full.Writer.TryWrite(full))
                full.Dispose();
        }

        public async Task RunAsync()
        {
            await foreach (var batch in _full.Reader.ReadAllAsync()) // MT2001
            {
                if (!peer.CanWrite)
                    continue;
                using (batch)
                    foreach (var item in batch.Items)
                        await peer.WriteAsync(item.Page);
            }
        }

        public void Dispose()
        {
            _open.Dispose();
            _full.Writer.TryComplete();
            while (_full.Reader.TryRead(out var b))
                b.Dispose();
        }
    }
}

namespace EmptyBatchIsDropped.Correct
{
    public sealed class Batch : IDisposable
    {
        private readonly List<Item> _items = [];
        public int Count => _items.Count;

        public void Add(Item item) => _items.Add(item);

        public void Dispose()
        {
            foreach (var item in _items)
                item.Dispose();
            _items.Clear();
        }
    }

    public sealed class Outbox(Budget budget) : IDisposable
    {
        private Batch _open = new();

        public void Add(byte[] frame) => _open.Add(new Item(frame, budget.Take(frame.Length)));

        public void Flush()
        {
            var full = _open;
            _open = new(); // MT5001
            if (full.Count == 0)
                return;
            full.Dispose();
        }

        public void Dispose() => _open.Dispose();
    }
}

namespace LeaseIsTakenOut.Correct
{
    public sealed class Job(byte[] page, Lease lease) : IDisposable
    {
        private Lease? _lease = lease;
        public byte[] Page => page;

        public Lease Detach() // MT5001
        {
            var l = _lease!;
            _lease = null;
            return l;
        }

        public void Dispose() => _lease?.Dispose();
    }

    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Job> _in = [];
        private readonly Queue<Item> _out = [];

        public void Add(byte[] frame) => _in.Enqueue(new(frame, budget.Take(frame.Length)));

        public void Move()
        {
            var job = _in.Dequeue();
            _out.Enqueue(new Item(job.Page, job.Detach()));
        }

        public void Abort() => _in.Dequeue().Dispose();

        public void Drop() => _out.Dequeue().Dispose();
    }
}

namespace LeaseMovesToAnotherCarrier.Correct
{
    public sealed record Sent(byte[] Page, Lease Lease, DateTime At) : IDisposable
    {
        public void Dispose() => Lease.Dispose();
    }

    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Item> _in = [];
        private readonly Queue<Sent> _out = [];

        public void Add(byte[] frame) => _in.Enqueue(new(frame, budget.Take(frame.Length)));

        public void Move()
        {
            var job = _in.Dequeue();
            _out.Enqueue(new(job.Page, job.Lease, DateTime.Now));
        }

        public void Abort() => _in.Dequeue().Dispose();

        public void Retry()
        {
            var s = _out.Dequeue();
            _out.Enqueue(s with { At = DateTime.Now });
        }

        public void Drop() => _out.Dequeue().Dispose();
    }
}

namespace PartOfCarrierIsDisposed.Correct
{
    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Item> _in = [];

        public void Add(byte[] frame) => _in.Enqueue(new(frame, budget.Take(frame.Length)));

        public void Drop() => _in.Dequeue().Lease.Dispose();

        public void Discard() => _in.Dequeue().Dispose();
    }
}

namespace OtherMethodEndsCarrier.Correct
{
    public sealed class Request(byte[] page, Lease lease) : IDisposable
    {
        private readonly TaskCompletionSource _done = new();
        public byte[] Page => page;
        public Task Done => _done.Task;

        public void Complete()
        {
            lease.Dispose();
            _done.TrySetResult();
        }

        public void Fail(Exception e)
        {
            Dispose();
            _done.TrySetException(e);
        }

        public void Dispose() => lease.Dispose();
    }

    public sealed class Outbox(Budget budget, Stream peer)
    {
        private readonly Queue<Request> _in = [];

        public Task Add(byte[] frame)
        {
            var r = new Request(frame, budget.Take(frame.Length));
            _in.Enqueue(r);
            return r.Done;
        }

        public void Send()
        {
            var r = _in.Dequeue();
            try
            {
                peer.Write(r.Page);
                r.Complete();
            }
            catch (Exception e)
            {
                r.Fail(e);
            }
        }
    }
}

namespace OtherMethodEndsPlainCarrier.Correct
{
    public sealed class Request(byte[] page, Lease lease)
    {
        private readonly TaskCompletionSource _done = new();
        public byte[] Page => page;
        public Task Done => _done.Task;

        public void Complete()
        {
            lease.Dispose();
            _done.TrySetResult();
        }

        public void Fail(Exception e)
        {
            lease.Dispose();
            _done.TrySetException(e);
        }
    }

    public sealed class Outbox(Budget budget, Stream peer)
    {
        private readonly Queue<Request> _in = [];

        public Task Add(byte[] frame)
        {
            var r = new Request(frame, budget.Take(frame.Length));
            _in.Enqueue(r);
            return r.Done;
        }

        public void Send()
        {
            var r = _in.Dequeue();
            try
            {
                peer.Write(r.Page);
                r.Complete();
            }
            catch (Exception e)
            {
                r.Fail(e);
            }
        }
    }
}

namespace OtherMethodIsSkipped.Faulty
{
    public sealed class Request(byte[] page, Lease lease)
    {
        private readonly TaskCompletionSource _done = new();
        public byte[] Page => page;
        public Task Done => _done.Task;

        public void Complete()
        {
            lease.Dispose();
            _done.TrySetResult();
        }

        public void Fail(Exception e)
        {
            _done.TrySetException(e);
        }
    }

    public sealed class Outbox(Budget budget, Stream peer)
    {
        private readonly Queue<Request> _in = [];

        public Task Add(byte[] frame)
        {
            var r = new Request(frame, budget.Take(frame.Length));
            _in.Enqueue(r);
            return r.Done;
        }

        public void Send()
        {
            var r = _in.Dequeue(); // MT2001
            try
            {
                peer.Write(r.Page);
                r.Complete();
            }
            catch (Exception e)
            {
                r.Fail(e);
            }
        }
    }
}

namespace ConcurrentFields.Correct
{
    public sealed class Outbox(Budget budget) : IDisposable
    {
        private readonly ConcurrentDictionary<int, Item> _byId = [];
        private Item? _last;

        public void Put(int id, byte[] frame)
        {
            var item = new Item(frame, budget.Take(frame.Length));
            if (!_byId.TryAdd(id, item))
                item.Dispose();
        }

        public void Set(byte[] frame) =>
            Interlocked.Exchange(ref _last, new Item(frame, budget.Take(frame.Length)))?.Dispose();

        public void Drop(int id)
        {
            if (_byId.TryRemove(id, out var i))
                i.Dispose();
        }

        public void Dispose()
        {
            foreach (var key in _byId.Keys)
                Drop(key);
            Interlocked.Exchange(ref _last, null)?.Dispose();
        }
    }
}

namespace DisposalForgetsAField.Faulty
{
    public sealed class Outbox(Budget budget) : IDisposable
    {
        private readonly Dictionary<int, Item> _byId = [];
        private readonly List<Item> _list = [];

        public void Put(int id, byte[] frame)
        {
            var item = new Item(frame, budget.Take(frame.Length));
            if (!_byId.TryAdd(id, item))
                item.Dispose();
        }

        public void Add(byte[] frame) => _list.Add(new(frame, budget.Take(frame.Length)));

        public void Drop(int id)
        {
            if (_byId.Remove(id, out var i))
                i.Dispose();
        }

        public void Dispose() // MT3004
        {
            foreach (var i in _list)
                i.Dispose();
        }
    }
}

namespace DisposalOfCarrierIsEmpty.Faulty
{
    public sealed class Job(byte[] page, Lease lease) : IDisposable
    {
        private readonly Lease _lease = lease;
        public byte[] Page => page;

        public void Dispose() { }
    }

    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Job> _in = [];

        public void Add(byte[] frame) => _in.Enqueue(new(frame, budget.Take(frame.Length))); // MT2001

        public void Drop() => _in.Dequeue().Dispose();
    }
}

namespace NeverDisposed.Faulty
{
    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Item> _in = [];

        public void Add(byte[] frame) => _in.Enqueue(new(frame, budget.Take(frame.Length))); // MT2001

        public byte[] Drop() => _in.Dequeue().Page;
    }
}

namespace OverwrittenInADictionary.Faulty
{
    public sealed class Outbox(Budget budget)
    {
        private readonly Dictionary<int, Item> _byId = [];

        public void Put(int id, byte[] frame) => _byId[id] = new Item(frame, budget.Take(frame.Length)); // MT2001

        public void Drop(int id)
        {
            if (_byId.Remove(id, out var i))
                i.Dispose();
        }
    }
}

namespace DisposalReleasesNothing.Correct
{
    public sealed class Receipt : IDisposable
    {
        public void Dispose() { }
    }

    public sealed class Meter
    {
        private long _total;

        public Receipt Note([ReportsMemory] long bytes)
        {
            _total += bytes;
            return new();
        }
    }

    public sealed class Outbox(Meter meter)
    {
        public void Add(byte[] frame) => meter.Note(frame.Length);
    }
}

namespace BudgetWithWaiters.Correct
{
    public sealed class Gate(long limit)
    {
        private long _used;
        private readonly Queue<(long Bytes, TaskCompletionSource<Permit> Done)> _waiters = [];

        public Task<Permit> AcquireAsync([ReportsMemory] long bytes)
        {
            if (TryAcquire(bytes, out var p))
                return Task.FromResult(p);
            var done = new TaskCompletionSource<Permit>();
            _waiters.Enqueue((bytes, done));
            return done.Task;
        }

        public bool TryAcquire([ReportsMemory(When = true)] long bytes, [NotNullWhen(true)] out Permit? p)
        {
            p = null;
            if (_used + bytes > limit)
                return false;
            _used += bytes;
            p = new(this, bytes);
            return true;
        }

        internal void Release([ReleasesMemory] long bytes)
        {
            _used -= bytes;
            while (_waiters.TryPeek(out var w) && TryAcquire(w.Bytes, out var p)) // MT5001
            {
                _waiters.Dequeue();
                if (!w.Done.TrySetResult(p))
                    p.Dispose();
            }
        }
    }

    public sealed class Permit(Gate gate, long bytes) : IDisposable
    {
        public void Dispose() => gate.Release(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Outbox(Gate gate, Stream peer)
    {
        public async Task Send(byte[] frame)
        {
            using var p = await gate.AcquireAsync(frame.Length);
            await peer.WriteAsync(frame);
        }
    }
}

namespace LeaseOfTwoBudgets.Correct
{
    public sealed class Tenant(Budget all, Budget own)
    {
        public Both Take([ReportsMemory] long bytes) => new(all.Take(bytes), own.Take(bytes));
    }

    public sealed class Both(Lease a, Lease b) : IDisposable
    {
        public void Dispose()
        {
            a.Dispose();
            b.Dispose();
        }
    }

    public sealed class Outbox(Tenant t)
    {
        private readonly Queue<(byte[], Both Lease)> _items = [];

        public void Add(byte[] frame) => _items.Enqueue((frame, t.Take(frame.Length)));

        public void Drop() => _items.Dequeue().Lease.Dispose();
    }
}

namespace OwnArrayInARecordIsNotRented.Correct
{
    // option: build_property.MemTracePools = true
    public sealed class Outbox(Budget budget)
    {
        private readonly Channel<Pinned> _items = Channel.CreateBounded<Pinned>(4);

        public void Post(int size)
        {
            byte[] page = new byte[size];
            Pinned item = new(page, budget.Take(size));
            if (!_items.Writer.TryWrite(item))
                End(item);
        }

        public void Drop()
        {
            if (_items.Reader.TryRead(out var item))
                End(item);
        }

        private static void End(Pinned item)
        {
            item.Lease.Dispose();
        }
    }
}

namespace OwnArrayInATupleIsNotRented.Correct
{
    // option: build_property.MemTracePools = true
    public sealed class Outbox(Budget budget)
    {
        private readonly Channel<(byte[] Page, Lease Lease)> _items = Channel.CreateBounded<(byte[] Page, Lease Lease)>(
            4
        );

        public void Post(int size)
        {
            byte[] page = new byte[size];
            (byte[] Page, Lease Lease) item = (page, budget.Take(size));
            if (!_items.Writer.TryWrite(item))
                End(item);
        }

        public void Drop()
        {
            if (_items.Reader.TryRead(out var item))
                End(item);
        }

        private static void End((byte[] Page, Lease Lease) item)
        {
            item.Lease.Dispose();
        }
    }
}

namespace RentedArrayBesideALease.Correct
{
    // option: build_property.MemTracePools = true
    public sealed class Outbox(Budget budget)
    {
        private readonly Channel<Pinned> _items = Channel.CreateBounded<Pinned>(4);

        public void Post(int size)
        {
            byte[] page = System.Buffers.ArrayPool<byte>.Shared.Rent(size);
            Pinned item = new(page, budget.Take(size));
            if (!_items.Writer.TryWrite(item))
                End(item);
        }

        public void Drop()
        {
            if (_items.Reader.TryRead(out var item))
                End(item);
        }

        private static void End(Pinned item)
        {
            item.Lease.Dispose();
            System.Buffers.ArrayPool<byte>.Shared.Return(item.Page);
        }
    }
}

namespace RentedArrayBesideALease.Faulty
{
    // option: build_property.MemTracePools = true
    public sealed class Outbox(Budget budget)
    {
        private readonly Channel<Pinned> _items = Channel.CreateBounded<Pinned>(4);

        public void Post(int size)
        {
            byte[] page = System.Buffers.ArrayPool<byte>.Shared.Rent(size);
            Pinned item = new(page, budget.Take(size));
            if (!_items.Writer.TryWrite(item))
                End(item);
        }

        public void Drop()
        {
            if (_items.Reader.TryRead(out var item)) // MT2001
                item.Lease.Dispose();
        }

        private static void End(Pinned item)
        {
            item.Lease.Dispose();
            System.Buffers.ArrayPool<byte>.Shared.Return(item.Page);
        }
    }
}

namespace DisposedAfterItsTransfer.Faulty
{
    public sealed class Outbox(Budget budget)
    {
        public void Post(byte[] frame, IOwner owner)
        {
            using var lease = budget.Take(frame.Length); // MT2003
            owner.Keep(frame, lease);
        }

        public interface IOwner
        {
            void Keep(byte[] frame, [OwnsMemory(MemoryPortion.None)] Lease lease);
        }
    }
}

namespace DisposedWhileInAChannel.Faulty
{
    public sealed class Outbox(Budget budget)
    {
        private readonly Channel<Pinned> _items = Channel.CreateUnbounded<Pinned>();

        public async Task PostAsync(byte[] frame)
        {
            using var lease = budget.Take(frame.Length); // MT2003
            await _items.Writer.WriteAsync(new(frame, lease));
        }

        public void Drop()
        {
            if (_items.Reader.TryRead(out var item))
                item.Lease.Dispose();
        }
    }
}

namespace DisposedWhileInAQueue.Faulty
{
    public sealed class Outbox(Budget budget)
    {
        private readonly Queue<Item> _items = [];

        public void Post(byte[] frame)
        {
            using var lease = budget.Take(frame.Length); // MT2003
            _items.Enqueue(new(frame, lease));
        }

        public void Drop() => _items.Dequeue().Dispose();
    }
}

namespace DisposedWhileInAField.Faulty
{
    public sealed class Outbox(Budget budget)
    {
        private Pinned? _next;

        public void Post(byte[] frame)
        {
            Drop();
            using var lease = budget.Take(frame.Length); // MT2003
            _next = new(frame, lease);
        }

        public void Drop()
        {
            _next?.Lease.Dispose();
            _next = null;
        }
    }
}

namespace ListedOnlyWhileItIsSent.Correct
{
    public sealed class Outbox(Budget budget, Stream peer)
    {
        private readonly ConcurrentDictionary<int, Item> _active = [];

        public async Task SendAsync(int id, byte[] frame)
        {
            using var lease = budget.Take(frame.Length);
            if (!_active.TryAdd(id, new(frame, lease)))
                return;
            try
            {
                await peer.WriteAsync(frame);
            }
            finally
            {
                _active.TryRemove(id, out _);
            }
        }

        public void Abort(int id)
        {
            if (_active.TryRemove(id, out var item))
                item.Dispose();
        }
    }
}

public sealed class Budget
{
    private long _used;

    public Lease Take([ReportsMemory] long bytes)
    {
        _used += bytes;
        return new(this, bytes);
    }

    public Ticket Punch([ReportsMemory] long bytes)
    {
        _used += bytes;
        return new(this, bytes);
    }

    internal void Free(long bytes) => _used -= bytes;
}

public sealed class Lease(Budget budget, long bytes) : IDisposable
{
    public void Dispose() => budget.Free(Interlocked.Exchange(ref bytes, 0));
}

public readonly struct Ticket(Budget budget, long bytes) : IDisposable
{
    public void Dispose() => budget.Free(bytes);
}

public sealed class Item(byte[] page, Lease lease) : IDisposable
{
    public byte[] Page { get; } = page;
    public Lease Lease { get; } = lease;

    public void Dispose() => Lease.Dispose();
}

public sealed record Pinned(byte[] Page, Lease Lease);
