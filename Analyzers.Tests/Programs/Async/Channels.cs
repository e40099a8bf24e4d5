namespace ConsumerOfChannelLosesOnCancel.Correct
{
    class Consumer(ChannelReader<int> requests, Cache cache, Trace trace)
    {
        public async Task RunAsync(CancellationToken token)
        {
            try
            {
                await foreach (var request in requests.ReadAllAsync(token))
                {
                    var batch = cache.Take(request, request + 1);
                    trace.Report(batch);
                    token.ThrowIfCancellationRequested();
                }
            }
            catch (OperationCanceledException)
            {
                Sink.Use("stopped");
            }
        }
    }
}

namespace ConsumerOfChannelLosesOnCancel.Faulty
{
    class Consumer(ChannelReader<int> requests, Cache cache, Trace trace)
    {
        public async Task RunAsync(CancellationToken token)
        {
            try
            {
                await foreach (var request in requests.ReadAllAsync(token))
                {
                    var batch = cache.Take(request, request + 1); // MT1002
                    token.ThrowIfCancellationRequested();
                    trace.Report(batch);
                }
            }
            catch (OperationCanceledException)
            {
                Sink.Use("stopped");
            }
        }
    }
}

namespace Consumer_OfAChannel.Correct
{
    class Consumer(Cache cache, Trace trace)
    {
        private readonly Channel<long> _requests = Channel.CreateUnbounded<long>();

        public async Task RunAsync(CancellationToken token)
        {
            await foreach (var index in _requests.Reader.ReadAllAsync(token))
            {
                if (!cache.TryTake(out var batch))
                    continue;
                trace.Report(batch);
                Sink.Use(index);
            }
        }
    }
}

namespace Consumer_ReportsOnlyTheExpected.Faulty
{
    class Consumer(Cache cache, Trace trace)
    {
        private readonly Channel<long> _requests = Channel.CreateUnbounded<long>();

        public async Task RunAsync(CancellationToken token)
        {
            await foreach (var index in _requests.Reader.ReadAllAsync(token))
            {
                if (!cache.TryTake(out var batch) || batch.FirstIndex != index) // MT1002
                    continue;
                trace.Report(batch);
            }
        }
    }
}

namespace LocalChannel_ConsumerReports.Correct
{
    class Pipe(Cache cache, Trace trace)
    {
        public async Task RunAsync()
        {
            var channel = Channel.CreateUnbounded<Batch>();
            var consumer = Task.Run(async () =>
            {
                await foreach (var b in channel.Reader.ReadAllAsync()) // MT5001
                    trace.Report(b);
            });
            for (var i = 0; i < 10; i++)
                channel.Writer.TryWrite(cache.Take(i, i + 1));
            channel.Writer.Complete();
            await consumer;
        }
    }
}

namespace LocalChannel_ConsumerCounts.Faulty
{
    class Pipe(Cache cache)
    {
        public async Task RunAsync()
        {
            var channel = Channel.CreateUnbounded<Batch>();
            var consumer = Task.Run(async () =>
            {
                await foreach (var b in channel.Reader.ReadAllAsync()) // MT5001
                    Console.WriteLine(b.Count);
            });
            for (var i = 0; i < 10; i++)
                channel.Writer.TryWrite(cache.Take(i, i + 1));
            channel.Writer.Complete();
            await consumer;
        }
    }
}

namespace ChannelWaitLoop_Reads.Correct
{
    public sealed class Reader
    {
        public async Task Run(Cache cache, Trace trace)
        {
            var channel = Channel.CreateUnbounded<Batch>();
            channel.Writer.TryWrite(cache.Take());
            channel.Writer.Complete();
            while (channel.Reader.TryRead(out var batch))
                trace.Report(batch);
            await channel.Reader.Completion;
        }
    }
}

namespace ChannelWaitLoop_OnlyPeeks.Faulty
{
    public sealed class Reader
    {
        public async Task Run(Cache cache, Trace trace)
        {
            var channel = Channel.CreateUnbounded<Batch>();
            channel.Writer.TryWrite(cache.Take()); // MT1001
            channel.Writer.Complete();
            if (channel.Reader.TryPeek(out var batch))
                Console.WriteLine(batch.Count);
            await channel.Reader.Completion;
        }
    }
}

namespace CompleteThenDrain_ReadAll.Correct
{
    public sealed class Pipe(Cache cache, Trace trace)
    {
        public void Run(int count)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            for (var i = 0; i < count; i++)
                if (!pipe.Writer.TryWrite(cache.Take(i, i + 1)))
                    throw new InvalidOperationException();
            pipe.Writer.Complete();
            while (pipe.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace CompleteThenDrain_TryReadOnce.Faulty
{
    public sealed class Pipe(Cache cache, Trace trace)
    {
        public void Run(int count)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            for (var i = 0; i < count; i++)
                if (!pipe.Writer.TryWrite(cache.Take(i, i + 1))) // MT1002
                    throw new InvalidOperationException();
            pipe.Writer.Complete();
            if (pipe.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace ProducerAndConsumerOverAChannel.Correct
{
    class Piped(Trace trace)
    {
        public async Task RunAsync(Cache cache, int pages)
        {
            var channel = Channel.CreateUnbounded<Batch>();
            var consumer = Task.Run(async () =>
            {
                await foreach (var batch in channel.Reader.ReadAllAsync()) // MT5001
                {
                    trace.Report(batch); // MT5001
                }
            });
            for (var page = 0; page < pages; page++)
                await channel.Writer.WriteAsync(cache.Take(page, page + 1));
            channel.Writer.Complete();
            await consumer;
        }
    }
}

namespace ProducerAndConsumerOverAChannel.Faulty
{
    class Piped(Trace trace)
    {
        public async Task RunAsync(Cache cache, int pages)
        {
            var channel = Channel.CreateUnbounded<Batch>();
            var consumer = Task.Run(async () =>
            {
                await foreach (var batch in channel.Reader.ReadAllAsync()) // MT5001
                {
                    Sink.Use(batch.Count);
                }
            });
            for (var page = 0; page < pages; page++)
                await channel.Writer.WriteAsync(cache.Take(page, page + 1));
            channel.Writer.Complete();
            await consumer;
        }
    }
}

namespace Pipe_AdvanceAfterCopyIn.Correct
{
    public class C
    {
        public async Task M(Cache cache, Channel<int> ch)
        {
            await foreach (var n in ch.Reader.ReadAllAsync())
            {
                using var l = cache.RentReported();
                if (l.Count < n)
                    continue;
                await Task.Delay(n);
                Sink.Use(l.Count);
            }
        }
    }
}

namespace Pipe_ContinueSkipsRelease.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Channel<int> ch)
        {
            await foreach (var n in ch.Reader.ReadAllAsync())
            {
                var l = cache.RentReported(); // MT2001
                if (l.Count < n)
                    continue;
                await Task.Delay(n);
                l.Dispose();
            }
        }
    }
}

namespace Consumer_ReadsForEver.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var pipe = Channel.CreateUnbounded<int>();
            _ = Task.Run(async () =>
            {
                while (true)
                    Sink.Use(await pipe.Reader.ReadAsync());
            });
            trace.Report(cache.Take()); // MT5001
        }
    }
}

namespace Consumer_ReadsForEver_LostAfterIt.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var pipe = Channel.CreateUnbounded<int>();
            _ = Task.Run(async () =>
            {
                while (true)
                    Sink.Use(await pipe.Reader.ReadAsync());
            });
            cache.Take(); // MT5001
        }
    }
}

namespace Channel_FilledByAnEvent.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var pipe = Channel.CreateUnbounded<int>();
            Changed += id => pipe.Writer.TryWrite(id);
            await foreach (var id in pipe.Reader.ReadAllAsync())
                trace.Report(cache.Take(id, id));
        }

        public event Action<int>? Changed;
    }
}

namespace Channel_FilledByAnEvent_LostInTheLoop.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var pipe = Channel.CreateUnbounded<int>();
            Changed += id => pipe.Writer.TryWrite(id);
            await foreach (var id in pipe.Reader.ReadAllAsync())
                cache.Take(id, id); // MT1001
        }

        public event Action<int>? Changed;
    }
}

namespace Producer_AsLocalFunction_Unbounded.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            async Task Produce()
            {
                try
                {
                    foreach (var id in ids)
                        pipe.Writer.TryWrite(await cache.TakeAsync());
                }
                finally
                {
                    pipe.Writer.Complete();
                }
            }
            async Task Consume()
            {
                await foreach (var copy in pipe.Reader.ReadAllAsync())
                    trace.Report(copy);
            }
            await Task.WhenAll(Produce(), Consume());
        }
    }
}

namespace Producer_AsLocalFunction_Unbounded_Bounded.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, int[] ids)
        {
            var pipe = Channel.CreateBounded<Batch>(2);
            async Task Produce()
            {
                try
                {
                    foreach (var id in ids)
                        pipe.Writer.TryWrite(await cache.TakeAsync()); // MT1001
                }
                finally
                {
                    pipe.Writer.Complete();
                }
            }
            async Task Consume()
            {
                await foreach (var copy in pipe.Reader.ReadAllAsync())
                    trace.Report(copy);
            }
            await Task.WhenAll(Produce(), Consume());
        }
    }
}

namespace ConsumerFirst_Methods.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, Sink sink, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            await Task.WhenAll(Consume(pipe.Reader, trace, sink), Produce(pipe.Writer, cache, ids));
        }

        private static async Task Produce(ChannelWriter<Batch> writer, Cache cache, int[] ids)
        {
            foreach (var id in ids)
                await writer.WriteAsync(cache.Take());
            writer.Complete();
        }

        private static async Task Consume(ChannelReader<Batch> reader, Trace trace, Sink sink)
        {
            await foreach (var copy in reader.ReadAllAsync()) // MT5001
                trace.Report(copy);
        }
    }
}

namespace ConsumerFirst_Methods_OnlyLooks.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, Sink sink, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            await Task.WhenAll(Consume(pipe.Reader, trace, sink), Produce(pipe.Writer, cache, ids));
        }

        private static async Task Produce(ChannelWriter<Batch> writer, Cache cache, int[] ids)
        {
            foreach (var id in ids)
                await writer.WriteAsync(cache.Take());
            writer.Complete();
        }

        private static async Task Consume(ChannelReader<Batch> reader, Trace trace, Sink sink)
        {
            await foreach (var copy in reader.ReadAllAsync()) // MT5001
                sink.Look(copy);
        }
    }
}

namespace Channel_FilledByAPrivateProducer.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<int>();
            _ = FeedAsync(pipe.Writer, ids);
            await foreach (var id in pipe.Reader.ReadAllAsync())
                trace.Report(cache.Take(id, id));
        }

        private static async Task FeedAsync(ChannelWriter<int> writer, int[] ids)
        {
            foreach (var id in ids)
                await writer.WriteAsync(id);
            writer.Complete();
        }
    }
}

namespace Channel_FilledByAPrivateProducer_LostInTheLoop.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<int>();
            _ = FeedAsync(pipe.Writer, ids);
            await foreach (var id in pipe.Reader.ReadAllAsync())
                cache.Take(id, id); // MT1001
        }

        private static async Task FeedAsync(ChannelWriter<int> writer, int[] ids)
        {
            foreach (var id in ids)
                await writer.WriteAsync(id);
            writer.Complete();
        }
    }
}

namespace Producer_FailsAndCompletes.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            var producer = Task.Run(() =>
            {
                try
                {
                    foreach (var id in ids)
                    {
                        if (id < 0)
                            throw new IOException();
                        pipe.Writer.TryWrite(cache.Take());
                    }
                }
                finally
                {
                    pipe.Writer.Complete();
                }
            });

            await foreach (var copy in pipe.Reader.ReadAllAsync())
                trace.Report(copy);
            await producer;
        }
    }
}

namespace Producer_FailsAndCompletes_ReaderStops.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace, int[] ids)
        {
            var pipe = Channel.CreateUnbounded<Batch>();
            var producer = Task.Run(() =>
            {
                try
                {
                    foreach (var id in ids)
                    {
                        if (id < 0)
                            throw new IOException();
                        pipe.Writer.TryWrite(cache.Take()); // MT1002
                    }
                }
                finally
                {
                    pipe.Writer.Complete();
                }
            });
            await producer;
            await foreach (var copy in pipe.Reader.ReadAllAsync())
                trace.Report(copy);
            await producer;
        }
    }
}

namespace Channel_FilledByOthers.Correct
{
    public class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var pipe = Channel.CreateUnbounded<int>();
            Feed(pipe.Writer);
            Sink.Use(await pipe.Reader.ReadAsync());
            trace.Report(cache.Take());
        }

        public virtual void Feed(ChannelWriter<int> writer) { }
    }
}

namespace Channel_FilledByOthers_LaterLost.Faulty
{
    public class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var pipe = Channel.CreateUnbounded<int>();
            Feed(pipe.Writer);
            Sink.Use(await pipe.Reader.ReadAsync());
            cache.Take(); // MT1001
        }

        public virtual void Feed(ChannelWriter<int> writer) { }
    }
}
