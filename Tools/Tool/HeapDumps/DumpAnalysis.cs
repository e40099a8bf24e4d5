using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Tool.HeapDumps.Dumps;
using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.HeapDumps.Rows;
using MemTrace.Tool.HeapDumps.Snapshots;
using MemTrace.Tool.HeapDumps.Source;
using MemTrace.Tool.Map;

namespace MemTrace.Tool.HeapDumps;

/// <summary>Reads a dump into a graph, lets the holders claim its objects, and joins the rows with the map.</summary>
internal static class DumpAnalysis
{
    private const string SourceAdds =
        "would add declarations, states and counters, and tell your code from its packages.";

    /// <summary>Disposes the snapshot once it is read, because its pages would stay in memory beside the rows.</summary>
    /// <exception cref="Projects.BadInputException">The dump is damaged.</exception>
    public static HeapReport Of(StableDump snapshot, MemoryMap map, HolderFindings found, Terminal terminal)
    {
        var (symbols, dump) = (new PlaceSymbols(found.Projects), snapshot.Dump);
        if (dump.Read(() => symbols.Assemblies.Overlaps(dump.Runtime.EnumerateModules().Select(TypeNames.AssemblyOf))))
            return Of(Read(snapshot, symbols.Assemblies, symbols.IsCounter, terminal), map, found);
        var note =
            $"The program has no assembly of '{map.Name}', so this report uses no source. Its own solution {SourceAdds}";
        return WithoutSource(
            ReadWithoutSource(snapshot, terminal),
            map.IsComplete ? [note] : [.. ForHeap(map).Notes, note]
        );
    }

    /// <inheritdoc cref="Of(StableDump, MemoryMap, HolderFindings, Terminal)"/>
    public static HeapReport WithoutSource(StableDump snapshot, Terminal terminal) =>
        WithoutSource(
            ReadWithoutSource(snapshot, terminal),
            [$"This report uses no source. The program's solution {SourceAdds}"]
        );

    public static HeapReport WithoutSource(DumpContent content, IReadOnlyList<string> notes)
    {
        var rows = RowFinder.Of(content.Graph, place => SourceHolder.WithoutSource(place).Role);
        var map = new MemoryMap("a program", Folder: "", Caches: [], Counters: [], notes, IsComplete: true);
        return HeapReportBuilder.Build(content, rows, SourceHolder.WithoutSource, map) with { HasSource = false };
    }

    public static HeapReport Of(DumpContent content, MemoryMap map, HolderFindings found)
    {
        var (symbols, fields) = (new PlaceSymbols(found.Projects), new FieldStates(map, found.NewGraph(default)));
        var holders = new SourceHolders(map, symbols, fields, content.Counters);
        var rows = RowFinder.Of(content.Graph, place => holders.At(place).Role);
        return HeapReportBuilder.Build(content, rows, holders.At, ForHeap(map));
    }

    /// <summary>A measurement needs no cache, so it does not ask for one.</summary>
    private static MemoryMap ForHeap(MemoryMap map) =>
        map with
        {
            Notes = [.. map.Notes.Except(map.NotesWithoutCache)],
        };

    private static DumpContent ReadWithoutSource(StableDump snapshot, Terminal terminal) =>
        Read(snapshot, snapshot.Dump.Read(() => ProgramAssemblies.In(snapshot.Dump.Runtime)), _ => false, terminal);

    private static DumpContent Read(
        StableDump snapshot,
        IReadOnlySet<string> assemblies,
        Func<Place, bool> isCounter,
        Terminal terminal
    )
    {
        var content = DumpContent.Read(snapshot.Dump, assemblies, isCounter, terminal);
        snapshot.Dispose();
        terminal.ShowProgress("Finding the holders of the objects");
        return content with { ProcessBytes = snapshot.ProcessBytes, Origin = snapshot.Origin };
    }
}
