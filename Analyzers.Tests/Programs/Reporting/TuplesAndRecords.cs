namespace RecordWith_NewBatchOldReported.Correct
{
    record State(Batch Current, int Version);

    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M()
        {
            var state = new State(cache.Take(), 1);
            trace.Report(state.Current);
            state = state with { Current = cache.Take(), Version = 2 };
            trace.Report(state.Current);
            return state.Version;
        }
    }
}

namespace RecordWith_NewBatchOldLost.Faulty
{
    record State(Batch Current, int Version);

    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M()
        {
            var state = new State(cache.Take(), 1); // MT1001
            state = state with { Current = cache.Take(), Version = 2 };
            trace.Report(state.Current);
            return state.Version;
        }
    }
}

namespace RecordWithKeepsTheCopy.Correct
{
    record Page(Batch Batch, long Index);

    class Pages
    {
        public long Run(Cache cache, Trace trace)
        {
            var page = new Page(cache.Take(), 1);
            var moved = page with { Index = 2 };
            trace.Report(moved.Batch);
            return moved.Index;
        }
    }
}

namespace RecordWithReportedUnderBothNames.Faulty
{
    record Page(Batch Batch, long Index);

    class Pages
    {
        public long Run(Cache cache, Trace trace)
        {
            var page = new Page(cache.Take(), 1);
            var moved = page with { Index = 2 };
            trace.Report(moved.Batch);
            trace.Report(page.Batch); // MT1004
            return moved.Index;
        }
    }
}

namespace NullableRecordLocal.Correct
{
    record Note(Batch Body, int Rank);

    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M(bool f, bool g, int n)
        {
            Note? note = f ? new Note(cache.Take(), n) : null;
            if (note is { Rank: var rank })
            {
                trace.Report(note.Body);
                return rank;
            }
            return 0;
        }
    }
}

namespace NullableRecordLocal_RankAsked.Faulty
{
    record Note(Batch Body, int Rank);

    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M(bool f, bool g, int n)
        {
            Note? note = f ? new Note(cache.Take(), n) : null; // MT1002
            if (note is { Rank: > 3 and var rank })
            {
                trace.Report(note.Body);
                return rank;
            }
            return 0;
        }
    }
}

namespace ParamsSpan_AllArgumentsReported.Correct
{
    static class Meter
    {
        public static void Charge(Trace trace, [ReportsMemory] params ReadOnlySpan<Batch> batches)
        {
            foreach (var batch in batches)
                trace.Report(batch);
        }
    }

    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var (low, high) = (cache.Take(0, 5), cache.Take(5, 9));
            Meter.Charge(trace, low, high);
            return low.Count + high.Count;
        }
    }
}

namespace ParamsSpan_OneArgumentLeftOut.Faulty
{
    static class Meter
    {
        public static void Charge(Trace trace, [ReportsMemory] params ReadOnlySpan<Batch> batches)
        {
            foreach (var batch in batches)
                trace.Report(batch);
        }
    }

    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var (low, high) = (cache.Take(0, 5), cache.Take(5, 9)); // MT1001
            Meter.Charge(trace, low);
            return low.Count + high.Count;
        }
    }
}

namespace Records_WithReplacement.Correct
{
    record Work(Batch Batch, int Priority);

    class Scheduler(Cache cache, Trace trace)
    {
        public void Run()
        {
            var work = new Work(cache.Take(), 1);
            if (Sink.Flag())
                work = work with { Priority = 2 };
            trace.Report(work.Batch);
            Sink.Use(work.Priority);
        }
    }
}

namespace Records_WithAnotherBatch.Faulty
{
    record Work(Batch Batch, int Priority);

    class Scheduler(Cache cache, Trace trace)
    {
        public void Run()
        {
            var work = new Work(cache.Take(), 1); // MT1002
            if (Sink.Flag())
                work = work with { Batch = cache.Take(), Priority = 2 };
            trace.Report(work.Batch);
            Sink.Use(work.Priority);
        }
    }
}

namespace NestedTuple_Deconstructed.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public long M()
        {
            var ((a, b), n) = ((cache.Take(0, 1), cache.Take(1, 2)), 5L);
            trace.Report(a);
            trace.Report(b);
            return n;
        }
    }
}

namespace NestedTuple_InnerDiscarded.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public long M()
        {
            var ((a, _), n) = ((cache.Take(0, 1), cache.Take(1, 2)), 5L); // MT1001
            trace.Report(a);
            return n;
        }
    }
}

namespace PropertyOfOptionsAskedTwice.Correct
{
    class Configured
    {
        public sealed record Options(bool Copies, int Limit);

        public void Run(Cache cache, Trace trace, Sink sink, Options options)
        {
            Batch? batch = null;
            if (options.Copies)
                batch = cache.Take();
            sink.Look(cache.Peek());
            if (options.Copies)
                trace.Report(batch!);
        }
    }
}

namespace PropertyOfOptionsAskedTwice.Faulty
{
    class Configured
    {
        public sealed record Options(bool Copies, int Limit);

        public void Run(Cache cache, Trace trace, Sink sink, Options options)
        {
            Batch? batch = null;
            if (options.Copies)
                batch = cache.Take(); // MT1002
            sink.Look(cache.Peek());
            if (options.Copies && options.Limit > 3)
                trace.Report(batch!);
        }
    }
}

namespace TypeTestTwice.Correct
{
    public abstract record Request(long Id);

    public sealed record ReadRequest(long Id, long End) : Request(Id);

    public sealed record PingRequest(long Id) : Request(Id);

    public sealed class Broker(Cache cache, Trace trace)
    {
        public void Handle(Request request)
        {
            Batch? found = null;
            if (request is ReadRequest read)
                found = cache.Take(read.Id, read.End);
            Console.WriteLine(request.Id);
            if (request is ReadRequest)
                trace.Report(found!);
        }
    }
}

namespace TypeTestTwice.Faulty
{
    public abstract record Request(long Id);

    public sealed record ReadRequest(long Id, long End) : Request(Id);

    public sealed record PingRequest(long Id) : Request(Id);

    public sealed class Broker(Cache cache, Trace trace)
    {
        public void Handle(Request request)
        {
            Batch? found = null;
            if (request is ReadRequest read)
                found = cache.Take(read.Id, read.End); // MT1001
            Console.WriteLine(request.Id);
            if (request is PingRequest)
                trace.Report(found!);
        }
    }
}

namespace OutcomeTupleFromHelper.Correct
{
    class Outcomes(Cache cache, Trace trace)
    {
        private (Batch? Entries, bool Stale) Read(long index, long term)
        {
            if (index < cache.FirstIndex)
                return (null, true);
            var entries = cache.Take(index, index + 16);
            return (entries, entries.Count == term);
        }

        public int Run(long index, long term)
        {
            var (entries, stale) = Read(index, term);
            if (entries is null)
                return -1;
            trace.Report(entries);
            if (stale)
                return 0;
            return entries.Count;
        }
    }
}

namespace OutcomeTupleFromHelper.Faulty
{
    class Outcomes(Cache cache, Trace trace)
    {
        private (Batch? Entries, bool Stale) Read(long index, long term)
        {
            if (index < cache.FirstIndex)
                return (null, true);
            var entries = cache.Take(index, index + 16);
            return (entries, entries.Count == term);
        }

        public int Run(long index, long term)
        {
            var (entries, stale) = Read(index, term); // MT1002
            if (entries is null)
                return -1;
            if (stale)
                return 0;
            trace.Report(entries);
            return entries.Count;
        }
    }
}

namespace RecordWith_KeepsTheCopy_ReportedThroughNew.Correct
{
    public sealed record Envelope(Batch Batch, int Attempt);

    public sealed class Mail(Cache cache, Trace trace)
    {
        public void Send()
        {
            var envelope = new Envelope(cache.Take(), 0);
            var retry = envelope with { Attempt = 1 };
            trace.Report(retry.Batch);
        }
    }
}

namespace RecordWith_ReplacesTheCopy.Faulty
{
    public sealed record Envelope(Batch Batch, int Attempt);

    public sealed class Mail(Cache cache, Trace trace)
    {
        public void Send()
        {
            var envelope = new Envelope(cache.Take(), 0); // MT1001
            var retry = envelope with { Batch = cache.Take() };
            trace.Report(retry.Batch);
        }
    }
}

namespace ReadOnlyList_ReportedAsAWhole.Correct
{
    sealed record Row(long Id, string Text);

    interface ITable
    {
        [TracksMemory]
        IReadOnlyList<Row> Rows(long from, int count);
    }

    interface ILedger
    {
        void Enter([ReportsMemory] IReadOnlyList<Row> rows);
    }

    sealed class Scanner(ITable table, ILedger ledger)
    {
        public string? Find(long from, Predicate<Row> wanted)
        {
            for (long at = from; ; at += 64)
            {
                var rows = table.Rows(at, 64);
                ledger.Enter(rows);
                if (rows.Count == 0)
                    return null;
                foreach (var row in rows)
                    if (wanted(row))
                        return row.Text;
            }
        }
    }
}

namespace ReadOnlyList_FoundBeforeReport.Faulty
{
    sealed record Row(long Id, string Text);

    interface ITable
    {
        [TracksMemory]
        IReadOnlyList<Row> Rows(long from, int count);
    }

    interface ILedger
    {
        void Enter([ReportsMemory] IReadOnlyList<Row> rows);
    }

    sealed class Scanner(ITable table, ILedger ledger)
    {
        public string? Find(long from, Predicate<Row> wanted)
        {
            for (long at = from; ; at += 64)
            {
                var rows = table.Rows(at, 64); // MT1002
                if (rows.Count == 0)
                    return null;
                foreach (var row in rows)
                    if (wanted(row))
                        return row.Text;
                ledger.Enter(rows);
            }
        }
    }
}

namespace SwapThenReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            var (a, b) = (cache.Take(0, 1), cache.Take(1, 2));
            trace.Report(a);
            (a, b) = (b, a);
            trace.Report(a);
        }
    }
}

namespace SwapThenReportOther.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            var (a, b) = (cache.Take(0, 1), cache.Take(1, 2)); // MT1001
            trace.Report(a);
            (a, b) = (b, a);
            trace.Report(b); // MT1004
        }
    }
}

namespace DeconstructAnnotatedOuts.Correct
{
    sealed class Net
    {
        public void Deconstruct([TracksMemory] out Batch low, [TracksMemory] out Batch high)
        {
            low = new();
            high = new();
        }
    }

    class C
    {
        public void M(Net net, Trace trace)
        {
            var (low, high) = net;
            trace.Report(low);
            trace.Report(high);
        }
    }
}

namespace DeconstructAnnotatedOuts_SecondDiscarded.Faulty
{
    sealed class Net
    {
        public void Deconstruct([TracksMemory] out Batch low, [TracksMemory] out Batch high)
        {
            low = new();
            high = new();
        }
    }

    class C
    {
        public void M(Net net, Trace trace)
        {
            var (low, _) = net; // MT1002
            trace.Report(low);
        }
    }
}

namespace RecordCopyRenamed_RenamedCharged.Correct
{
    public sealed record Doc(int Id, [property: MemoryBytes] int Bytes);

    public sealed class DocCache
    {
        [TracksMemory]
        public Doc Copy(int id) => new(id, 0);
    }

    public static class Memory
    {
        public static void Charge([ReportsMemory] Doc doc) { }
    }

    public sealed class Renamer
    {
        public int Rename(DocCache cache, int id)
        {
            var doc = cache.Copy(id);
            var renamed = doc with { Id = id + 1 };
            Memory.Charge(renamed);
            return renamed.Id;
        }
    }
}

namespace RecordCopyRenamed_RenamedNotCharged.Faulty
{
    public sealed record Doc(int Id, [property: MemoryBytes] int Bytes);

    public sealed class DocCache
    {
        [TracksMemory]
        public Doc Copy(int id) => new(id, 0);
    }

    public static class Memory
    {
        public static void Charge([ReportsMemory] Doc doc) { }
    }

    public sealed class Renamer
    {
        public int Rename(DocCache cache, int id)
        {
            var doc = cache.Copy(id); // MT1001
            var renamed = doc with { Id = id + 1 };
            return renamed.Id;
        }
    }
}

namespace RecordDeconstructedInPattern.Correct
{
    record Offer(Batch Batch, int Price);

    class C
    {
        public int M(Cache cache, Trace trace, int price)
        {
            var offer = new Offer(cache.Take(), price);
            return offer switch
            {
                (var batch, > 10) => Settle(batch, 1),
                var (batch, rest) => Settle(batch, rest),
            };
            int Settle(Batch batch, int result)
            {
                trace.Report(batch);
                return result;
            }
        }
    }
}

namespace RecordDeconstructedInPattern_CheapOnesLost.Faulty
{
    record Offer(Batch Batch, int Price);

    class C
    {
        public int M(Cache cache, Trace trace, int price)
        {
            var offer = new Offer(cache.Take(), price); // MT1002
            return offer switch
            {
                (var batch, > 10) => Settle(batch, 1),
                (_, var rest) => rest,
            };
            int Settle(Batch batch, int result)
            {
                trace.Report(batch);
                return result;
            }
        }
    }
}
