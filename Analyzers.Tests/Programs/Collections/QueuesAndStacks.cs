namespace Queue_LocalDrained.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int n)
        {
            var queue = new Queue<Batch>();
            for (var i = 0; i < n; i++)
                queue.Enqueue(cache.Take(i, i + 1));
            while (queue.Count > 0)
                trace.Report(queue.Dequeue());
        }
    }
}

namespace Queue_LocalDrainedToOne.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int n)
        {
            var queue = new Queue<Batch>();
            for (var i = 0; i < n; i++)
                queue.Enqueue(cache.Take(i, i + 1)); // MT1002
            while (queue.Count > 1)
                trace.Report(queue.Dequeue());
        }
    }
}

namespace StackPeekThenPop_ReportedAtPop.Correct
{
    public sealed class Undo
    {
        public void Run(Cache cache, Trace trace)
        {
            var stack = new Stack<Batch>();
            stack.Push(cache.Take());
            Console.WriteLine(stack.Peek().Count);
            var top = stack.Pop();
            trace.Report(top);
        }
    }
}

namespace StackPeekThenPop_ReportedAtBoth.Faulty
{
    public sealed class Undo
    {
        public void Run(Cache cache, Trace trace)
        {
            var stack = new Stack<Batch>();
            stack.Push(cache.Take());
            trace.Report(stack.Peek());
            var top = stack.Pop();
            trace.Report(top); // MT1004
        }
    }
}

namespace RoundRobin_UnfinishedGoBack.Correct
{
    public class C(Cache cache, Func<Lease, bool> step)
    {
        public void M(int n)
        {
            var queue = new Queue<Lease>();
            for (var i = 0; i < n; i++)
                queue.Enqueue(cache.RentReported()); // MT2002
            while (queue.Count > 0)
            {
                var lease = queue.Dequeue();
                if (step(lease))
                    lease.Dispose();
                else
                    queue.Enqueue(lease);
            }
        }
    }
}

namespace RoundRobin_FinishedDropped.Faulty
{
    public class C(Cache cache, Func<Lease, bool> step)
    {
        public void M(int n)
        {
            var queue = new Queue<Lease>();
            for (var i = 0; i < n; i++)
                queue.Enqueue(cache.RentReported()); // MT2001
            while (queue.Count > 0)
            {
                var lease = queue.Dequeue();
                if (!step(lease))
                    queue.Enqueue(lease);
            }
        }
    }
}

namespace QueuePeekDequeue.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var q = new Queue<Batch>();
            q.Enqueue(cache.Take(0, 1));
            trace.Report(q.Peek());
            q.Dequeue();
        }
    }
}

namespace QueueOrder.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var q = new Queue<Batch>();
            q.Enqueue(cache.Take(0, 1));
            q.Enqueue(cache.Take(1, 2)); // MT1001
            trace.Report(q.Dequeue());
        }
    }
}

namespace StackPoppedToTheEnd.Correct
{
    public sealed class Undo(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            var stack = new Stack<Batch>();
            for (var i = 0; i < n; i++)
                stack.Push(cache.Take(i, i + 1));
            while (stack.Count > 0)
                trace.Report(stack.Pop());
        }
    }
}

namespace StackPoppedToTheLast.Faulty
{
    public sealed class Undo(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            var stack = new Stack<Batch>();
            for (var i = 0; i < n; i++)
                stack.Push(cache.Take(i, i + 1)); // MT1002
            while (stack.Count > 1)
                trace.Report(stack.Pop());
        }
    }
}

namespace Queue_DrainedByTryDequeue.Correct
{
    class Backlog(Cache cache, Trace trace)
    {
        public void Work(int rounds)
        {
            var queue = new Queue<Batch>();
            for (var i = 0; i < rounds; i++)
            {
                if (queue.Count == 4)
                    trace.Report(queue.Dequeue());
                queue.Enqueue(cache.Take());
            }
            while (queue.TryDequeue(out var next))
                trace.Report(next);
        }
    }
}

namespace Queue_OldestThrownAway.Faulty
{
    class Backlog(Cache cache, Trace trace)
    {
        public void Work(int rounds)
        {
            var queue = new Queue<Batch>();
            for (var i = 0; i < rounds; i++)
            {
                if (queue.Count == 4)
                    queue.Dequeue();
                queue.Enqueue(cache.Take()); // MT1002
            }
            while (queue.TryDequeue(out var next))
                trace.Report(next);
        }
    }
}

namespace Collection_StackPopDispose.Correct
{
    class C
    {
        void M(Cache cache, int n)
        {
            var s = new Stack<Lease>();
            for (var i = 0; i < n; i++)
                s.Push(cache.RentReported());
            while (s.Count > 0)
                s.Pop().Dispose();
        }
    }
}

namespace Collection_StackPopOne.Faulty
{
    class C
    {
        void M(Cache cache, int n)
        {
            var s = new Stack<Lease>();
            for (var i = 0; i < n; i++)
                s.Push(cache.RentReported()); // MT2001
            if (s.Count > 0)
                s.Pop().Dispose();
        }
    }
}

namespace Stack_TryPopLoop.Correct
{
    class Rollback
    {
        public static void Undo(Cache cache, Trace trace, int levels)
        {
            var undo = new Stack<Batch>(levels);
            for (int level = levels; level > 0; level--)
                undo.Push(cache.Take(level, level + 1));
            while (undo.TryPop(out var batch))
            {
                Sink.Use(batch.FirstIndex);
                trace.Report(batch);
            }
        }
    }
}

namespace Stack_PopLoopReturnsEarly.Faulty
{
    class Rollback
    {
        public static bool Undo(Cache cache, Trace trace, int levels)
        {
            var undo = new Stack<Batch>(levels);
            for (int level = levels; level > 0; level--)
                undo.Push(cache.Take(level, level + 1)); // MT1002
            while (undo.TryPop(out var batch))
            {
                trace.Report(batch);
                if (batch.FirstIndex == 0)
                    return false;
            }
            return true;
        }
    }
}

namespace QueueDrained_AllDequeued.Correct
{
    public sealed class Replay
    {
        public void Run(Cache cache, Trace trace)
        {
            var queue = new Queue<Batch>();
            queue.Enqueue(cache.Take(0, 5));
            queue.Enqueue(cache.Take(5, 9));
            while (queue.TryDequeue(out var batch))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace QueueDrained_OneDequeued.Faulty
{
    public sealed class Replay
    {
        public void Run(Cache cache, Trace trace)
        {
            var queue = new Queue<Batch>();
            queue.Enqueue(cache.Take(0, 5));
            queue.Enqueue(cache.Take(5, 9)); // MT1001
            if (queue.TryDequeue(out var batch))
            {
                trace.Report(batch);
                queue.Clear();
            }
        }
    }
}

namespace PriorityQueue_Drained.Correct
{
    public sealed class Merge(Trace trace)
    {
        public long Run(Cache[] caches)
        {
            var heap = new PriorityQueue<Batch, long>();
            foreach (var cache in caches)
            {
                var batch = cache.Take();
                heap.Enqueue(batch, batch.FirstIndex);
            }
            long last = 0;
            while (heap.TryDequeue(out var next, out var index))
            {
                trace.Report(next);
                last = index;
            }
            return last;
        }
    }
}

namespace PriorityQueue_FirstOnly.Faulty
{
    public sealed class Merge(Trace trace)
    {
        public long Run(Cache[] caches)
        {
            var heap = new PriorityQueue<Batch, long>();
            foreach (var cache in caches)
            {
                var batch = cache.Take();
                heap.Enqueue(batch, batch.FirstIndex); // MT5001
            }
            if (!heap.TryDequeue(out var next, out var index))
                return 0;
            trace.Report(next);
            return index;
        }
    }
}

namespace LocalStackUnwound.Correct
{
    class Unwind(Cache cache, Trace trace)
    {
        public int Deep(int depth)
        {
            var stack = new Stack<Lease>();
            for (var i = 0; i < depth; i++)
            {
                var lease = cache.Rent();
                trace.Report(lease);
                stack.Push(lease);
            }
            var n = stack.Count;
            while (stack.Count > 0)
                stack.Pop().Dispose();
            return n;
        }
    }
}

namespace LocalStackUnwound.Faulty
{
    class Unwind(Cache cache, Trace trace)
    {
        public int Deep(int depth)
        {
            var stack = new Stack<Lease>();
            for (var i = 0; i < depth; i++)
            {
                var lease = cache.Rent(); // MT2001
                trace.Report(lease);
                stack.Push(lease);
            }
            var n = stack.Count;
            stack.Clear();
            return n;
        }
    }
}

namespace Priority_QueueDrained.Correct
{
    class Urgent(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            var queue = new PriorityQueue<Batch, long>();
            for (var i = 0; i < n; i++)
            {
                var batch = cache.Take(i, i + 1);
                queue.Enqueue(batch, -batch.FirstIndex);
            }
            while (queue.TryDequeue(out var next, out var priority))
            {
                Console.WriteLine(priority);
                trace.Report(next);
            }
        }
    }
}

namespace Priority_QueuePartlyDrained.Faulty
{
    class Urgent(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            var queue = new PriorityQueue<Batch, long>();
            for (var i = 0; i < n; i++)
            {
                var batch = cache.Take(i, i + 1);
                queue.Enqueue(batch, -batch.FirstIndex); // MT5001
            }
            while (queue.TryDequeue(out var next, out var priority))
            {
                trace.Report(next);
                if (priority > -10)
                    break;
            }
        }
    }
}

namespace Min_ImmQueue_DequeueOut.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var queue = System.Collections.Immutable.ImmutableQueue<Batch>.Empty.Enqueue(cache.Take()); // MT5001
            queue = queue.Dequeue(out var batch);
            trace.Report(batch);
        }
    }
}

namespace Min_ImmQueue_DequeueOut_Dropped.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var queue = System.Collections.Immutable.ImmutableQueue<Batch>.Empty.Enqueue(cache.Take()); // MT5001
            queue = queue.Dequeue(out var batch);
            Sink.Use(batch.Count);
        }
    }
}

namespace QueueOfTwo.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(bool f, bool g, int n)
        {
            var queue = new Queue<Batch>([cache.Take(), cache.Take(1, 2)]);
            while (queue.Count > 0)
                trace.Report(queue.Dequeue());
        }
    }
}

namespace QueueOfTwo_OneLeft.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(bool f, bool g, int n)
        {
            var queue = new Queue<Batch>([cache.Take(), cache.Take(1, 2)]); // MT1001
            trace.Report(queue.Dequeue());
        }
    }
}

namespace PriorityQueueUnorderedItems.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var q = new PriorityQueue<Batch, int>();
            for (var i = 0; i < n; i++)
                q.Enqueue(cache.Take(), i);
            foreach (var (batch, _) in q.UnorderedItems) // MT5001
                trace.Report(batch);
        }
    }
}

namespace PriorityQueueUnorderedItemsCounted.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var q = new PriorityQueue<Batch, int>();
            for (var i = 0; i < n; i++)
                q.Enqueue(cache.Take(), i);
            foreach (var (batch, priority) in q.UnorderedItems) // MT5001
                Console.WriteLine(batch.Count + priority);
        }
    }
}
