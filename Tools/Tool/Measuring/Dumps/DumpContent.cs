using MemTrace.Tool.Measuring.Graph;
using MemTrace.Tool.Measuring.Snapshots;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Measuring.Dumps;

/// <summary>All that a report needs of a dump. It has no content of an object but byte counts.</summary>
/// <param name="Graph">The live objects.</param>
internal sealed record DumpContent(HeapGraph Graph)
{
    public IReadOnlyDictionary<Place, long> Counters { get; init; } = new Dictionary<Place, long>();

    public IReadOnlyList<TraceTotal> Traces { get; init; } = [];

    /// <inheritdoc cref="OldObjects.UnreachedBytes"/>
    public long UnreachedBytes { get; init; }

    /// <inheritdoc cref="DumpRoots.HasRunningThread"/>
    public bool HasRunningThread { get; init; }

    /// <param name="dump">The dump.</param>
    /// <param name="ownAssemblies">The names of the solution's assemblies.</param>
    /// <param name="isCounter">Whether a field has <c>[CountsMemory]</c>.</param>
    /// <param name="terminal">Shows the progress.</param>
    /// <exception cref="BadInputException">The dump is damaged, or is of another program.</exception>
    public static DumpContent Read(
        Dump dump,
        IReadOnlySet<string> ownAssemblies,
        Func<Place, bool> isCounter,
        Terminal terminal
    ) =>
        dump.Read(() =>
        {
            var (runtime, graph) = (dump.Runtime, new HeapGraph());
            var memory = new DumpMemory(runtime.DataTarget.DataReader);
            using var names = new TypeNames(memory);
            var places = new DumpPlaces(names, ownAssemblies);
            if (!runtime.EnumerateModules().Any(places.IsOwn))
                throw dump.Refusal("has no assembly of this solution. Name the solution that builds the program.");

            var layouts = new TypeLayouts(runtime.Heap, memory, names, places, graph);
            var (roots, reader) = (
                new DumpRoots(runtime, memory, places),
                new GraphReader(runtime, memory, layouts, graph)
            );
            var (counters, traces) = (new CounterValues(memory, places, isCounter), new TraceTotals(runtime));
            terminal.ShowProgress("Reading objects");
            counters.AddStatics(roots.TypesWithStatics, runtime.AppDomains[0]);
            reader.Read(
                roots,
                (address, layout) =>
                {
                    counters.AddObject(address, layout);
                    traces.AddObject(address, layout);
                },
                count => terminal.ShowProgress($"Reading objects ({count / 1_000_000} million)")
            );
            return new DumpContent(graph)
            {
                Counters = counters.Sums,
                Traces = traces.Read(),
                UnreachedBytes = OldObjects.UnreachedBytes(runtime.Heap, memory, layouts, reader.IsLive),
                HasRunningThread = roots.HasRunningThread,
            };
        });
}
