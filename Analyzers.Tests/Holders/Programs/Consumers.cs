// Only the consumer that gets the same channel gets the pages.
namespace ChannelIsPassedToBothEnds.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Producer(ICache cache, ChannelWriter<Page> jobs, MemoryTrace trace)
    {
        public void Post(int id)
        {
            var page = cache.Get(id);
            trace.Add(page.Data.Length);
            jobs.TryWrite(page);
        }
    }

    public sealed class Consumer(ChannelReader<Page> jobs, MemoryTrace trace)
    {
        private readonly List<Page> _failed = []; // uncounted

        public async Task RunAsync()
        {
            var page = await jobs.ReadAsync();
            _failed.Add(page);
            trace.Subtract(page.Data.Length);
        }
    }

    public sealed class Importer(ChannelReader<Page> uploads)
    {
        private readonly List<Page> _all = [];

        public async Task RunAsync() => _all.Add(await uploads.ReadAsync());
    }

    public static class Host
    {
        public static object[] Wire(ICache cache, MemoryTrace trace)
        {
            var jobs = Channel.CreateUnbounded<Page>();
            var uploads = Channel.CreateUnbounded<Page>();
            return
            [
                new Producer(cache, jobs.Writer, trace),
                new Consumer(jobs.Reader, trace),
                new Importer(uploads.Reader),
            ];
        }
    }
}

// No code creates either class, so the type of the channel joins them.
namespace ChannelComesFromAServiceContainer.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Producer(ICache cache, ChannelWriter<Page> jobs, MemoryTrace trace)
    {
        public void Post(int id)
        {
            var page = cache.Get(id);
            trace.Add(page.Data.Length);
            jobs.TryWrite(page);
        }
    }

    public sealed class Consumer(Channel<Page> jobs, MemoryTrace trace)
    {
        private readonly List<Page> _failed = []; // uncounted

        public async Task RunAsync()
        {
            var page = await jobs.Reader.ReadAsync();
            _failed.Add(page);
            trace.Subtract(page.Data.Length);
        }
    }
}

// The queue and its consumer get one channel from a service container.
namespace GenericQueueSharesItsChannel.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Jobs<T>(Channel<T> channel)
    {
        public void Add(T job) => channel.Writer.TryWrite(job);
    }

    public sealed class Producer(ICache cache, Jobs<Page> jobs, MemoryTrace trace)
    {
        public void Post(int id)
        {
            var page = cache.Get(id);
            trace.Add(page.Data.Length);
            jobs.Add(page);
        }
    }

    public sealed class Consumer(Channel<Page> jobs, MemoryTrace trace)
    {
        private readonly List<Page> _failed = []; // uncounted

        public async Task RunAsync()
        {
            var page = await jobs.Reader.ReadAsync();
            _failed.Add(page);
            trace.Subtract(page.Data.Length);
        }
    }
}

// No code reads the queue through the field that has the worker.
namespace WorkerHasItsOwnThread.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Worker<T>
    {
        private readonly BlockingCollection<T> _tasks = [];

        public Worker(Action<T> run) => new Thread(() => run(_tasks.Take())).Start();

        public void Post(T task) => _tasks.Add(task);
    }

    public sealed class Applier
    {
        private readonly Worker<Page> _worker;
        private readonly MemoryTrace _trace = new("apply");
        private readonly List<Page> _applied = []; // uncounted

        public Applier() => _worker = new(Apply);

        public void Submit(ICache cache)
        {
            var page = cache.Get(1);
            _trace.Add(page.Data.Length);
            _worker.Post(page);
        }

        private void Apply(Page page)
        {
            _applied.Add(page);
            _trace.Subtract(page.Data.Length);
        }
    }
}

// The pages pass two blocks before they reach the delegate.
namespace DataflowBlocksAreLinked.Faulty
{
    using System.Threading.Tasks.Dataflow;

    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Applier
    {
        private readonly BufferBlock<Page> _input = new();
        private readonly ActionBlock<Page> _worker;
        private readonly MemoryTrace _trace = new("apply");
        private readonly List<Page> _applied = []; // uncounted

        public Applier()
        {
            _worker = new(Apply);
            _input.LinkTo(_worker);
        }

        public void Submit(ICache cache)
        {
            var page = cache.Get(1);
            _trace.Add(page.Data.Length);
            _input.Post(page);
        }

        private void Apply(Page page)
        {
            _applied.Add(page);
            _trace.Subtract(page.Data.Length);
        }
    }
}

// The second list gets the elements, and not a reference to the first.
namespace ElementsOfACountedListAreAddedToAnother.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly List<Page> _open = [];
        private readonly List<Page> _sent = []; // uncounted

        public void Add()
        {
            var page = cache.Get(1);
            trace.Add(page.Data.Length);
            _open.Add(page);
        }

        public void Archive() => _sent.AddRange(_open);

        public void Drop()
        {
            trace.Subtract(_open[0].Data.Length);
            _open.RemoveAt(0);
        }
    }
}

// The holder is the list of the stage, and not the link to that stage.
namespace StageOfAGenericPipeline.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public class Outlet<T>
    {
        public List<IObserver<T>> Next { get; } = [];

        protected void Emit(T item) => Next.ForEach(stage => stage.OnNext(item));
    }

    public sealed class Source(ICache cache) : Outlet<Page>
    {
        public void Poll() => Emit(cache.Get(1));
    }

    public sealed class Window<T> : Outlet<T>, IObserver<T>
    {
        private readonly List<T> _pane = []; // uncounted

        public void OnNext(T value) => _pane.Add(value);

        public void OnCompleted() { }

        public void OnError(Exception error) { }
    }
}

// The requests are not cached, but their queue has the same field as the replies.
namespace TwoObjectsOfOneQueueClass.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Mailbox(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _items = [];

        public void Put(byte[] item)
        {
            trace.Add(item.Length);
            _items.Enqueue(item);
        }

        public byte[] Take()
        {
            var item = _items.Dequeue();
            trace.Subtract(item.Length);
            return item;
        }
    }

    public sealed class Link(ICache cache, Mailbox requests, Mailbox replies)
    {
        private readonly List<byte[]> _log = []; // undecided

        public void Receive(byte[] request) => requests.Put(request);

        public void Serve()
        {
            _log.Add(requests.Take());
            replies.Put(cache.Get(1).Data);
        }
    }
}

// Only one of them is emptied in sight, and the count of the other is still its own.
namespace TwoMailboxesCountTheirOwnElements.Correct
{
    public interface ISized
    {
        int Size { get; }
    }

    public sealed record Page(byte[] Data) : ISized
    {
        public int Size => Data.Length;
    }

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Mailbox<T>(MemoryTrace trace)
        where T : ISized
    {
        private readonly Queue<T> _items = [];

        public void Post(T item)
        {
            trace.Add(item.Size);
            _items.Enqueue(item);
        }

        public void Drop() => trace.Subtract(_items.Dequeue().Size);
    }

    public sealed class Router(ICache cache, MemoryTrace trace)
    {
        private readonly Mailbox<Page> _local = new(trace);
        public Mailbox<Page> Remote { get; } = new(trace);

        public void Keep() => _local.Post(cache.Get(1));

        public void Forward() => Remote.Post(cache.Get(2));

        public void Drop() => _local.Drop();
    }
}

// A library calls the lambda, so no field has the channel.
namespace EndpointGetsAChannel.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public static class Endpoints
    {
        public static Delegate Push() => (ICache cache, Channel<Page> jobs) => jobs.Writer.TryWrite(cache.Get(1)); // uncounted
    }
}

// Only one producer sends pages, but both have the same field.
namespace ProducerClassGetsTwoQueues.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Producer(Queue<byte[]> output, MemoryTrace trace)
    {
        public void Send(byte[] data)
        {
            trace.Add(data.Length);
            output.Enqueue(data);
        }

        public void Serve(ICache cache) => Send(cache.Get(1).Data);
    }

    public sealed class Audit(Queue<byte[]> input, MemoryTrace trace)
    {
        private readonly List<byte[]> _lines = []; // undecided

        public void Collect()
        {
            var line = input.Dequeue();
            trace.Subtract(line.Length);
            _lines.Add(line);
        }
    }

    public static class Host
    {
        public static object[] Wire(MemoryTrace trace)
        {
            var lines = new Queue<byte[]>();
            return [new Producer(new(), trace), new Producer(lines, trace), new Audit(lines, trace)];
        }
    }
}
