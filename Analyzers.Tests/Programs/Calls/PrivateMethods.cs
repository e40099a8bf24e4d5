namespace Helper_RentsAndReports.Correct
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            using var lease = Open();
            Sink.Use(lease.Count);
        }

        private Lease Open()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            return lease;
        }
    }
}

namespace Helper_RentsAndReportsCallerForgetsRelease.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            var lease = Open(); // MT2001
            Sink.Use(lease.Count);
        }

        private Lease Open()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            return lease;
        }
    }
}

namespace Reports_OnlyWhenNotEmpty.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache) => Finish(cache.Take());

        private void Finish(Batch batch)
        {
            if (batch.Count > 0)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Reports_OnlyWhenLong.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache) => Finish(cache.Take()); // MT1002

        private void Finish(Batch batch)
        {
            if (batch.Count > 1)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Helper_NullForFalse_ResultDropped.Correct
{
    class C
    {
        private static Batch? Fetch(Cache cache, bool full) => full ? cache.Take() : null;

        public int M(Cache cache)
        {
            var batch = Fetch(cache, full: false);
            return batch is null ? 0 : batch.Count;
        }
    }
}

namespace Helper_CopiesForTrue_ResultDropped.Faulty
{
    class C
    {
        private static Batch? Fetch(Cache cache, bool full) => full ? cache.Take() : null;

        public int M(Cache cache)
        {
            var batch = Fetch(cache, full: true); // MT1001
            return batch is null ? 0 : batch.Count;
        }
    }
}

namespace Constant_PassedOnThroughSecondHelper.Correct
{
    class C(Trace trace)
    {
        private const bool Always = true;

        public void M(Cache cache) => Outer(cache.Take(), !Always);

        private void Outer(Batch batch, bool skip) => Inner(skip, batch);

        private void Inner(bool skip, Batch batch)
        {
            if (!skip)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Constant_PassedOnNegated.Faulty
{
    class C(Trace trace)
    {
        private const bool Always = true;

        public void M(Cache cache) => Outer(cache.Take(), !Always); // MT1001

        private void Outer(Batch batch, bool skip) => Inner(!skip, batch);

        private void Inner(bool skip, Batch batch)
        {
            if (!skip)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Helper_ConstantTrueArgument.Correct
{
    class C
    {
        private static void Finish(Trace trace, Batch batch, bool report)
        {
            if (report)
                trace.Report(batch);
        }

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            Finish(trace, batch, report: true);
        }
    }
}

namespace Helper_ConstantFalseArgument.Faulty
{
    class C
    {
        private static void Finish(Trace trace, Batch batch, bool report)
        {
            if (report)
                trace.Report(batch);
        }

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1001
            Finish(trace, batch, report: false);
        }
    }
}

namespace Depth_MiddleLevelOnlyLooks.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            First(cache.Take());
        }

        private void First(Batch batch)
        {
            Second(batch);
            Sink.Use(batch);
        }

        private void Second(Batch batch) => trace.Report(batch);
    }
}

namespace Depth_MiddleLevelReportsToo.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            First(cache.Take()); // MT1004
        }

        private void First(Batch batch)
        {
            Second(batch);
            trace.Report(batch);
        }

        private void Second(Batch batch) => trace.Report(batch);
    }
}

namespace MutualRecursion_EvenReportsOddPassesItOn.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache, int steps) => Even(cache.Take(), steps);

        private void Even(Batch batch, int steps)
        {
            if (steps == 0)
            {
                trace.Report(batch);
                return;
            }

            Odd(steps - 1, batch);
        }

        private void Odd(int steps, Batch batch)
        {
            if (steps == 0)
            {
                trace.Report(batch);
                return;
            }

            Even(batch, steps - 1);
        }
    }
}

namespace MutualRecursion_OddForgetsAtTheBottom.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache, int steps) => Even(cache.Take(), steps); // MT1002

        private void Even(Batch batch, int steps)
        {
            if (steps == 0)
            {
                trace.Report(batch);
                return;
            }

            Odd(steps - 1, batch);
        }

        private void Odd(int steps, Batch batch)
        {
            if (steps == 0)
            {
                return;
            }

            Even(batch, steps - 1);
        }
    }
}

namespace Constant_EnumArgumentThatReports.Correct
{
    class C(Trace trace)
    {
        private enum Mode
        {
            Look,
            Count,
            Apply,
        }

        public void M(Cache cache) => Handle(Mode.Apply, cache.Take());

        private void Handle(Mode mode, Batch batch)
        {
            switch (mode)
            {
                case Mode.Apply:
                    trace.Report(batch);
                    break;
                case Mode.Count:
                    Sink.Use(batch.Count);
                    break;
            }
        }
    }
}

namespace Constant_EnumArgumentThatCounts.Faulty
{
    class C(Trace trace)
    {
        private enum Mode
        {
            Look,
            Count,
            Apply,
        }

        public void M(Cache cache) => Handle(Mode.Count, cache.Take()); // MT1001

        private void Handle(Mode mode, Batch batch)
        {
            switch (mode)
            {
                case Mode.Apply:
                    trace.Report(batch);
                    break;
                case Mode.Count:
                    Sink.Use(batch.Count);
                    break;
            }
        }
    }
}

namespace Recursion_ReportsAtTheBottom.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache, int depth) => Later(cache.Take(), depth);

        private void Later(Batch batch, int depth)
        {
            if (depth <= 0)
            {
                trace.Report(batch);
            }
            else
            {
                Later(batch, depth - 1);
            }
        }
    }
}

namespace Recursion_StopsWithoutReport.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache, int depth) => Later(cache.Take(), depth); // MT1002

        private void Later(Batch batch, int depth)
        {
            if (depth <= 0)
            {
                trace.Report(batch);
            }
            else if (Sink.Flag())
            {
                Later(batch, depth - 1);
            }
        }
    }
}

namespace Null_ArgumentIsACreatedTrace.Correct
{
    class C
    {
        public void M(Cache cache) => Finish(new Trace(), cache.Take());

        private static void Finish(Trace? trace, Batch batch) => trace?.Report(batch);
    }
}

namespace Null_ArgumentSkipsTheReport.Faulty
{
    class C
    {
        public void M(Cache cache) => Finish(null, cache.Take()); // MT1001

        private static void Finish(Trace? trace, Batch batch) => trace?.Report(batch);
    }
}

namespace Helper_LooksAndCallerReleases.Correct
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            Done(lease);
            lease.Dispose();
        }

        private static void Done(Lease lease) => Sink.Use(lease.Count);
    }
}

namespace Helper_ReleasesAndCallerReleases.Faulty
{
    class C(Trace trace)
    {
        public void M(Cache cache)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            Done(lease);
            lease.Dispose(); // MT2003
        }

        private static void Done(Lease lease) => lease.Dispose();
    }
}

namespace Helper_TraceGivenMeansReport.Correct
{
    class C
    {
        public void M(Cache cache) => Finish(cache.Take(), new Trace());

        private static void Finish(Batch batch, Trace? trace)
        {
            if (trace != null)
                trace.Report(batch);
        }
    }
}

namespace Helper_NullTraceMeansNoReport.Faulty
{
    class C
    {
        public void M(Cache cache) => Finish(cache.Take(), null); // MT1001

        private static void Finish(Batch batch, Trace? trace)
        {
            if (trace != null)
                trace.Report(batch);
        }
    }
}

namespace OutParameterHelper.Correct
{
    class C
    {
        private static bool TryNext(Cache cache, bool on, out Batch? batch)
        {
            batch = on ? cache.Take() : null;
            return batch is not null;
        }

        public void M(Cache cache, Trace trace, bool on)
        {
            if (TryNext(cache, on, out var batch))
                trace.Report(batch!);
        }
    }
}

namespace OutParameterHelper_Negated.Faulty
{
    class C
    {
        private static bool TryNext(Cache cache, bool on, out Batch? batch)
        {
            batch = on ? cache.Take() : null;
            return batch is null;
        }

        public void M(Cache cache, Trace trace, bool on)
        {
            if (TryNext(cache, on, out var batch)) // MT1001
                trace.Report(batch!);
        }
    }
}

namespace Helper_BoolResultTested.Correct
{
    class C
    {
        private static bool Finish(Trace trace, Batch batch)
        {
            if (!Sink.Flag())
                return false;
            trace.Report(batch);
            return true;
        }

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (!Finish(trace, batch))
                trace.Report(batch);
        }
    }
}

namespace Helper_BoolResultIgnored.Faulty
{
    class C
    {
        private static bool Finish(Trace trace, Batch batch)
        {
            if (!Sink.Flag())
                return false;
            trace.Report(batch);
            return true;
        }

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1002
            Finish(trace, batch);
        }
    }
}

namespace Unannotated_PrivateMethodReturnsCopyThatIsReported.Correct
{
    class C
    {
        private readonly Cache _cache = new();

        private Batch Next() => _cache.Take();

        public void M(Trace trace) => trace.Report(Next());
    }
}

namespace Unannotated_PrivateMethodReturnsCopyThatIsDropped.Faulty
{
    class C
    {
        private readonly Cache _cache = new();

        private Batch Next() => _cache.Take();

        public void M()
        {
            Sink.Use(Next()); // MT1001
        }
    }
}

namespace LeakBehindNestedHelpers.Faulty
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    using System.Buffers;

    public sealed class Scanner(Stream source)
    {
        int at,
            end,
            depth;
        bool ended,
            quoted,
            escaped;

        public int CountGroups()
        {
            var window = ArrayPool<byte>.Shared.Rent(256); // MT2001
            int groups = 0;
            while (Group(window))
                groups++;
            return groups;
        }

        bool Group(byte[] window)
        {
            bool any = false;
            try
            {
                while (Row(window))
                {
                    any = true;
                    if (quoted && !Row(window))
                        break;
                    if (depth > 0 && !Cell(window))
                        return false;
                }
            }
            catch (IOException)
            {
                return Row(window);
            }
            finally
            {
                depth = 0;
            }
            return any;
        }

        bool Row(byte[] window)
        {
            bool first = Cell(window),
                more = first;
            while (more && !escaped)
                more = quoted ? Cell(window) && Word(window) : Cell(window);
            return first && (more || Word(window));
        }

        bool Cell(byte[] window)
        {
            if (!Word(window))
                return false;
            for (bool open = quoted; open; open = Word(window) && quoted)
            {
                if (escaped && Next(window) < 0)
                    return false;
                depth++;
            }
            return !ended || Word(window);
        }

        bool Word(byte[] window)
        {
            int letter = Next(window);
            while (letter > ' ')
            {
                if (letter == '"')
                    quoted = !quoted;
                escaped = letter == '^' && Next(window) == '^';
                letter = Next(window);
            }
            return letter >= 0;
        }

        int Next(byte[] window)
        {
            if (at == end)
            {
                if (ended)
                    return -1;
                at = 0;
                end = source.Read(window, 0, window.Length);
                if (end == 0)
                {
                    ended = true;
                    return -1;
                }
            }
            return window[at++];
        }
    }
}

namespace CallerMayReleaseWhatWasLent.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public interface IDecoder
    {
        object Read(byte[] bytes);
    }

    public class Client(IDecoder decoder)
    {
        public void Login()
        {
            if (Receive() is byte[] token)
                ArrayPool<byte>.Shared.Return(token);
        }

        private object Receive()
        {
            var buffer = ArrayPool<byte>.Shared.Rent(64);
            return decoder.Read(buffer); // MT5001
        }
    }
}

namespace CallerDoubtsALeakOnOnePath.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public class Client
    {
        public void Send(Stream stream) => Write(stream, Path.IsPathRooted("spool")); // MT5001

        private static void Write(Stream stream, bool isEmpty)
        {
            var buffer = ArrayPool<byte>.Shared.Rent(64);
            if (isEmpty)
                return;
            stream.Write(buffer);
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}
