namespace Process_FailFastIsNoExit.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool corrupt)
        {
            var batch = cache.Take();
            if (corrupt)
            {
                Environment.FailFast("corrupt entry");
                return;
            }

            trace.Report(batch);
        }
    }
}

namespace Process_OrdinaryCallIsAnExit.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool corrupt)
        {
            var batch = cache.Take(); // MT1002
            if (corrupt)
            {
                Console.Error.WriteLine("corrupt entry");
                return;
            }

            trace.Report(batch);
        }
    }
}

namespace ConditionalCallIsCompiledOut.Correct
{
    class Diagnosed
    {
        [System.Diagnostics.Conditional("TRACE_MEMORY_COPIES")]
        private static void Account(Trace trace, Batch batch) => trace.Report(batch);

        private static void AccountAlways(Trace trace, Batch batch) => trace.Report(batch);

        public int Run(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            AccountAlways(trace, batch);
            return batch.Count;
        }
    }
}

namespace ConditionalCallIsCompiledOut.Faulty
{
    class Diagnosed
    {
        [System.Diagnostics.Conditional("TRACE_MEMORY_COPIES")]
        private static void Account(Trace trace, Batch batch) => trace.Report(batch);

        private static void AccountAlways(Trace trace, Batch batch) => trace.Report(batch);

        public int Run(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1001
            Account(trace, batch);
            return batch.Count;
        }
    }
}

namespace ThrowHelper_LocalFunctionEndsProcess.Correct
{
    class Throwing(Cache cache, Trace trace)
    {
        public void Run()
        {
            var batch = cache.Take();
            if (batch.Count > 1000)
                Fail();
            trace.Report(batch);
            static void Fail() => Environment.FailFast("too many");
        }
    }
}

namespace ThrowHelper_LocalFunctionThrows.Faulty
{
    class Throwing(Cache cache, Trace trace)
    {
        public void Run()
        {
            var batch = cache.Take(); // MT1002
            if (batch.Count > 1000)
                Fail();
            trace.Report(batch);
            static void Fail() => throw new InvalidOperationException("too many");
        }
    }
}

namespace TryReportAssert.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            if (!trace.TryReport(b))
                Environment.FailFast("no room");
        }
    }
}

namespace TryReportThrow.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            if (!trace.TryReport(b))
                throw new InsufficientMemoryException();
        }
    }
}

namespace ExitOrRethrow.Correct
{
    public sealed class Fatal(Cache cache, Trace trace)
    {
        public void Run(Action<int> work)
        {
            var batch = cache.Take();
            try
            {
                work(batch.Count);
            }
            catch (OutOfMemoryException)
            {
                Console.Error.WriteLine("out of memory");
                Environment.Exit(3);
            }
            trace.Report(batch);
        }
    }
}

namespace ExitOrRethrow.Faulty
{
    public sealed class Fatal(Cache cache, Trace trace)
    {
        public void Run(Action<int> work)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                work(batch.Count);
            }
            catch (OutOfMemoryException)
            {
                Console.Error.WriteLine("out of memory");
                throw;
            }
            trace.Report(batch);
        }
    }
}

namespace Fatal_FailFastWhileHolding.Correct
{
    public class Page
    {
        [MemoryBytes]
        public int Bytes => 0;
        public int Id { get; set; }
        public bool Dirty { get; set; }
        public byte[] Raw => [];
    }

    public class PagePool
    {
        [TracksMemory(MemoryPortion.None)]
        public Page Rent(int id) => new();

        public void Return([ReleasesMemory] Page page) { }
    }

    public class C(PagePool pool)
    {
        public void M(int id)
        {
            var page = pool.Rent(id);
            if (page.Id != id)
                Environment.FailFast($"page {id} is corrupt");
            pool.Return(page);
        }
    }
}

namespace Fatal_LogsAndReturnsWhileHolding.Faulty
{
    public class Page
    {
        [MemoryBytes]
        public int Bytes => 0;
        public int Id { get; set; }
        public bool Dirty { get; set; }
        public byte[] Raw => [];
    }

    public class PagePool
    {
        [TracksMemory(MemoryPortion.None)]
        public Page Rent(int id) => new();

        public void Return([ReleasesMemory] Page page) { }
    }

    public class C(PagePool pool)
    {
        public void M(int id)
        {
            var page = pool.Rent(id); // MT2001
            if (page.Id != id)
            {
                Console.Error.WriteLine($"page {id} is corrupt");
                return;
            }
            pool.Return(page);
        }
    }
}

namespace ProcessEndsInstead.Correct
{
    class Strict
    {
        public void Check(Cache cache, Trace trace, uint crc)
        {
            var batch = cache.Take();
            if (batch.FirstIndex != crc)
            {
                Console.Error.WriteLine("corrupt");
                Environment.Exit(3);
            }
            trace.Report(batch);
        }
    }
}

namespace ProcessEndsInstead.Faulty
{
    class Strict
    {
        public void Check(Cache cache, Trace trace, uint crc)
        {
            var batch = cache.Take(); // MT1002
            if (batch.FirstIndex != crc)
            {
                Console.Error.WriteLine("corrupt");
                Environment.ExitCode = 3;
                return;
            }
            trace.Report(batch);
        }
    }
}

namespace ExitOnFatal_IsNoPath.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int code)
        {
            var batch = cache.Take();
            if (code != 0)
            {
                Console.Error.WriteLine(batch.Count);
                Environment.Exit(code);
            }
            trace.Report(batch);
        }
    }
}

namespace ExitOnFatal_ReturnIsAPath.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int code)
        {
            var batch = cache.Take(); // MT1002
            if (code != 0)
            {
                Console.Error.WriteLine(batch.Count);
                Environment.ExitCode = code;
                return;
            }
            trace.Report(batch);
        }
    }
}

namespace FailFastIsNoExit.Correct
{
    class Guard
    {
        public void Check(Cache cache, Trace trace, long expected)
        {
            var batch = cache.Take();
            if (batch.FirstIndex != expected)
                Environment.FailFast("log is torn");
            trace.Report(batch);
        }
    }
}

namespace ReturnInsteadOfFailFast.Faulty
{
    class Guard
    {
        public void Check(Cache cache, Trace trace, long expected)
        {
            var batch = cache.Take(); // MT1002
            if (batch.FirstIndex != expected)
            {
                Console.Error.WriteLine("log is torn");
                return;
            }
            trace.Report(batch);
        }
    }
}

namespace FailFastPath_IsNoExit.Correct
{
    public sealed class Strict(Cache cache, Trace trace)
    {
        public void Run()
        {
            var batch = cache.Take();
            if (batch.FirstIndex < 0)
                Environment.FailFast("corrupt");
            trace.Report(batch);
        }
    }
}

namespace ThrowHelperDoesNotReturn.Faulty
{
    public sealed class Strict(Cache cache, Trace trace)
    {
        public void Run()
        {
            var batch = cache.Take(); // MT1002
            if (batch.FirstIndex < 0)
                Corrupt();
            trace.Report(batch);
        }

        [DoesNotReturn]
        private static void Corrupt() => throw new InvalidDataException("corrupt");
    }
}

namespace CatchExits.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(Action<Batch> apply)
        {
            var b = cache.Take();
            try
            {
                apply(b);
            }
            catch (Exception e)
            {
                Console.Error.WriteLine(e);
                Environment.Exit(1);
            }
            trace.Report(b);
        }
    }
}

namespace CatchRethrowsUnlessKnown.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(Action<Batch> apply)
        {
            var b = cache.Take(); // MT1002
            try
            {
                apply(b);
            }
            catch (Exception e)
            {
                if (e is not IOException)
                    throw;
            }
            trace.Report(b);
        }
    }
}

namespace Damage_FailFast.Correct
{
    class Guard(Cache cache, Trace trace)
    {
        public void Check(long first)
        {
            var batch = cache.Take(first, first + 1);
            if (batch.FirstIndex != first)
                Environment.FailFast("the log has a gap");
            trace.Report(batch);
        }
    }
}

namespace Damage_LoggedAndLeft.Faulty
{
    class Guard(Cache cache, Trace trace)
    {
        public void Check(long first)
        {
            var batch = cache.Take(first, first + 1); // MT1002
            if (batch.FirstIndex != first)
            {
                Environment.ExitCode = 3;
                return;
            }
            trace.Report(batch);
        }
    }
}

namespace Exit_OwnFatalLocal.Correct
{
    class C
    {
        void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            if (!trace.TryReport(b))
                Die();
            [DoesNotReturn]
            static void Die() => Environment.FailFast("no room");
        }
    }
}

namespace Exit_OwnThrowHelper.Faulty
{
    class C
    {
        [DoesNotReturn]
        static void Die() => throw new InvalidOperationException();

        void M(Cache cache, Trace trace, bool isClosed)
        {
            var b = cache.Take(); // MT1002
            if (isClosed)
                Die();
            trace.Report(b);
        }
    }
}
