using MemTrace.Analyzers.Rules.Holding;
using MemTrace.Tool.Map;
using MemTrace.Tool.Measuring.Claims;
using MemTrace.Tool.Measuring.Dumps;
using MemTrace.Tool.Measuring.Reports;
using MemTrace.Tool.Measuring.Snapshots;
using MemTrace.Tool.Measuring.Source;

namespace MemTrace.Tool.Measuring;

/// <summary>Reads a dump into a graph, lets the holders claim its objects, and joins the claims with the map.</summary>
internal static class Measurement
{
    /// <summary>Disposes the snapshot once it is read, because its pages would stay in memory beside the claims.</summary>
    /// <exception cref="Projects.BadInputException">The dump is damaged, or is of another program.</exception>
    public static HeapReport Of(Snapshot snapshot, MemoryMap map, HolderFindings found, Terminal terminal)
    {
        var symbols = new PlaceSymbols(found.Projects);
        var content = DumpContent.Read(snapshot.Dump, symbols.Assemblies, symbols.IsCounter, terminal);
        snapshot.Dispose();
        terminal.ShowProgress("Finding the holders of the objects");
        return Of(content, map, found);
    }

    public static HeapReport Of(DumpContent content, MemoryMap map, HolderFindings found)
    {
        var (symbols, fields) = (new PlaceSymbols(found.Projects), new FieldStates(map, found.NewGraph(default)));
        var holders = new SourceHolders(map, symbols, fields, content.Counters);
        var claims = HeapClaims.Of(content.Graph, place => holders.At(place).Role);
        return HeapReportBuilder.Build(content, claims, holders.At, map);
    }
}
