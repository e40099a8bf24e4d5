using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Snapshots;
using MemTrace.Tool.Projects;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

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

    /// <summary>The name of the class whose finalizer is running, or null.</summary>
    public string? RunningFinalizer { get; init; }

    /// <summary>The memory that the collector has committed, with garbage and free space.</summary>
    public long CommittedBytes { get; init; }

    /// <summary>The number of loaded assemblies, with those that the program has generated.</summary>
    public int Assemblies { get; init; }

    /// <summary>The number of those that come from a file.</summary>
    public int AssemblyFiles { get; init; }

    /// <summary>The resident size of the process. Null for a given dump.</summary>
    public long? ProcessBytes { get; init; }

    /// <summary>Which process or file it is from, and when.</summary>
    public SnapshotOrigin? Origin { get; init; }

    /// <param name="dump">The dump.</param>
    /// <param name="ownAssemblies">The names of the program's assemblies.</param>
    /// <param name="isCounter">Whether a field has <c>[CountsMemory]</c>.</param>
    /// <param name="terminal">Shows the progress.</param>
    /// <exception cref="BadInputException">The dump is damaged or incomplete.</exception>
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
            var layouts = new ReferenceLayouts(runtime.Heap, memory, names, places, graph);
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
            if (names.ModulesWithoutMetadata.FirstOrDefault(places.IsOwn) is { } module)
                throw dump.Refusal(
                    $"lacks the metadata of '{TypeNames.AssemblyOf(module)}', so its fields have no names. Take a dump with 'dotnet-dump collect --type Full'."
                );
            return new DumpContent(graph)
            {
                Counters = counters.Sums,
                Traces = traces.Read(),
                UnreachedBytes = OldObjects.UnreachedBytes(runtime.Heap, memory, layouts, reader.IsLive),
                HasRunningThread = roots.HasRunningThread,
                RunningFinalizer = roots.RunningFinalizer is { } type ? names.Of(type) : null,
                CommittedBytes = CommittedIn(runtime),
                Assemblies = runtime.EnumerateModules().Count(),
                AssemblyFiles = runtime.EnumerateModules().Count(module => !module.IsDynamic),
            };
        });

    /// <summary>A region that had only garbage is no segment any more, but the collector keeps its memory for new objects.</summary>
    private static long CommittedIn(ClrRuntime runtime) =>
        runtime.Heap.Segments.Sum(segment => (long)segment.CommittedMemory.Length)
        + runtime
            .EnumerateClrNativeHeaps()
            .Where(part =>
                part.Kind
                    is NativeHeapKind.GCFreeRegion
                        or NativeHeapKind.GCFreeGlobalRegion
                        or NativeHeapKind.GCFreeGlobalHugeRegion
                        or NativeHeapKind.GCFreeSohSegment
                        or NativeHeapKind.GCFreeUohSegment
            )
            .Sum(part => (long)part.MemoryRange.Length);
}
