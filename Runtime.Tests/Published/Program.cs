using System.Diagnostics.CodeAnalysis;
using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using System.Text.Json;
using MemTrace;
using MemTrace.Tests.Graphs;

// Each part of the library once, in a process that was compiled ahead of time or trimmed. The exit code is the number of failures.
var failures = 0;
var root = new MemoryTrace("store");
foreach (var policy in new[] { PayloadPolicy.Share, PayloadPolicy.Copy })
{
    using var cache = new EntryCache(root.Child("raft"), new EntryCacheOptions { PayloadPolicy = policy, CapturesStacks = true });
    var allocated = GC.GetAllocatedBytesForCurrentThread();
    var payload = new byte[1000];
    var cost = GC.GetAllocatedBytesForCurrentThread() - allocated;
    cache.Append([new LogEntry(1, 1, 0, payload), new LogEntry(2, 1, 0, new byte[1000])]);
    if (policy == PayloadPolicy.Share) Expect(2 * cost, Parts().Resident, "resident");
    var copy = cache.CopyRange(1, 3);
    Expect(1, root.FindLeaks().Copies.Count, "outstanding");
    root.Report(copy);
    if (policy == PayloadPolicy.Share) Expect(2 * cost, root.Child("raft").Snapshot().Parts.Shared, "shared");
    cache.MarkPersisted(2);
    cache.Evict(EvictionScope.All);
    Expect(0, cache.Count, "entries left");
    var pressure = new MemoryPressure(new TraceMemoryUsage(root, 1));
    pressure.Register(cache);
    Expect((long)MemoryPressureLevel.High, (long)pressure.Check(), "level");
    using (var metrics = new MemoryTraceMetrics(root, pressure: pressure)) Expect(root.TotalBytes, Usage(), "usage");
    using var json = JsonDocument.Parse(root.Snapshot().ToJson());
    Expect(root.TotalBytes, json.RootElement.GetProperty("totalBytes").GetInt64(), "JSON");
    copy.Dispose();
}

root.LimitBytes = 100;
using (await root.Child("raft").ReserveAsync(100)) Expect(100, root.TotalBytes, "reserved");
var held = await root.ReserveAsync(100);
var waiting = root.ReserveAsync(1);
Expect(1, root.FindWaiters().Count, "waiting");
held.Dispose();
(await waiting).Dispose();
var pool = new TracedArrayPool<byte>(root.Child("pool"));
var rented = pool.Rent(1024);
Expect(1, root.FindHolders().Count, "rented");
pool.Return(rented);
Expect(1, root.Remove("pool") ? 1 : 0, "removed");
Expect(0, root.TotalBytes, "in the end");
using (ExecutionContext.SuppressFlow())
using (MemoryTrace.Default.Gauge(root, _ => 7))
{
    MemoryTrace.Default.Measure();
    Expect(7, Usage(), "gauge");
}

WatchField();
ReadStatics();
CompareGraphs();
Console.WriteLine($".NET {Environment.Version} {(RuntimeFeature.IsDynamicCodeSupported ? "with" : "without")} a just-in-time compiler: {failures} failures\n{root.Snapshot()}");
return failures;

MemoryParts Parts() => root.Child("raft").Snapshot().Parts;

[UnconditionalSuppressMessage("AOT", "IL3050", Justification = "Tests what happens if the warning is ignored.")]
void WatchField()
{
    var allocated = GC.GetAllocatedBytesForCurrentThread();
    var rows = new (long?, ReadOnlyMemory<byte>?, DayOfWeek)[] { default, (1, new byte[1000], default) };
    var numbers = new long?[10];
    var field = new object[] { rows, numbers };
    var cost = GC.GetAllocatedBytesForCurrentThread() - allocated;
    root.Child("watched").Watch(field);
    root.Measure();
    Expect(RuntimeFeature.IsDynamicCodeSupported ? cost : -1, root.Snapshot().IsIncomplete ? -1 : root.TotalBytes, "watched");
    var recount = root.Recount([field]);
    Expect(RuntimeFeature.IsDynamicCodeSupported ? cost : -1, recount.IsIncomplete ? -1 : recount.HeldBytes, "recounted");
    var whole = new MemoryTrace("whole");
    whole.WatchAll([field]);
    whole.Measure();
    Expect(RuntimeFeature.IsDynamicCodeSupported ? cost : -1, whole.Snapshot().IsIncomplete ? -1 : whole.TotalBytes, "all watched");
    GC.KeepAlive(field);
}

void CompareGraphs()
{
    if (!RuntimeFeature.IsDynamicCodeSupported) return;
    var faults = GraphSurvey.Run(seeds: 1);
    faults.AddRange(SeededProgram.Run(seeds: 300));
    faults.AddRange(PausedSurvey.Run(seeds: 60));
    Expect(0, faults.Count, string.Join('\n', faults));
}

void ReadStatics()
{
    if (!RuntimeFeature.IsDynamicCodeSupported) return;
    var (_, faults) = StaticsSurvey.Run();
    Expect(0, faults.Count, string.Join('\n', faults));
}

void Expect(long expected, long actual, string what)
{
    if (expected == actual) return;
    failures++;
    Console.WriteLine($"{what}: {actual} instead of {expected}");
}

static long Usage()
{
    long sum = 0;
    using var listener = new MeterListener();
    listener.InstrumentPublished = (instrument, self) =>
    {
        if (instrument.Name == "memtrace.usage") self.EnableMeasurementEvents(instrument);
    };
    listener.SetMeasurementEventCallback<long>((_, bytes, _, _) => sum += bytes);
    listener.Start();
    listener.RecordObservableInstruments();
    return sum;
}
