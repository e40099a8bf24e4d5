using System.Globalization;
using System.Runtime;
using MemTrace;
using MemTrace.Tests.Graphs;
using MemTrace.Tests.Subject;

if (args is ["out-of-memory"])
{
    FullHeapRun.PrintAll();
    return;
}

if (args is ["graphs"])
{
    Console.WriteLine($"server: {GCSettings.IsServerGC}");
    GraphSurvey.Run(seeds: 1).ForEach(Console.WriteLine);
    return;
}

if (args is ["statics"])
{
    (string[]? rows, List<string> faults) = StaticsSurvey.Run();
    Console.WriteLine(string.Join(Environment.NewLine, [.. faults, .. rows ?? ["The runtime cannot be asked."]]));
    return;
}

if (args is ["recount"])
{
    Console.WriteLine(new MemoryTrace("root").Recount(new Broker()));
    return;
}

if (args is ["late-statics"])
{
    LateStaticsRun.Print();
    return;
}

if (args is ["totals"])
{
    SeededTotal.Print(int.Parse(Environment.GetEnvironmentVariable("MEMTRACE_SEEDS")!, CultureInfo.InvariantCulture));
    return;
}

if (args is ["hot-reload"])
{
    HotReloadRun.Print();
    return;
}

if (args is ["turnover"])
{
    TurnoverRun.Print();
    return;
}

if (args is ["watch-in-default"])
{
    DefaultWatchRun.Print();
    return;
}

if (args is ["plugin"])
{
    PluginRun.Print(Environment.GetEnvironmentVariable("MEMTRACE_PLUGIN_METHOD")!);
    return;
}

// Builds caches, says what their nodes count, and stands still until the input ends, so that somebody can look at the heap.
var root = new MemoryTrace("store");
HeldCopies[] held =
[
    new Workload(root.Child("sharing"), PayloadPolicy.Share, seed: 1).Run(),
    new Workload(root.Child("copying"), PayloadPolicy.Copy, seed: 2).Run(),
    new Workload(root.Child("owning"), PayloadPolicy.Own, seed: 3).Run(),
];
Console.WriteLine(root.Snapshot().ToJson());
Console.In.ReadToEnd();
GC.KeepAlive(held);
