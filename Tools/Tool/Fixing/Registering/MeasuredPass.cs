using System.Globalization;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.HeapDumps;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.Map;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Puts the caches into the trace, and watches each field that nothing counts and that is large in some measurement.</summary>
/// <remarks>A trace charges an object once, so one watch is enough for a joint row. The holder with the most open bytes is tried first.</remarks>
internal sealed class MeasuredPass(Registrations registrations, CachePass caches, IReadOnlyList<StoredReport> reports)
{
    private const double LargeShare = 0.02;

    /// <summary>Each holder that was tried, with the reason if it got no watch.</summary>
    private readonly Dictionary<MeasuredHolder, string?> _tried = [];

    /// <summary>The large holders whose bytes stay out of the trace, each with the reason.</summary>
    public List<(string Holder, string Reason)> Left { get; } = [];

    /// <summary>About the large rows that the trace lacks, and that need no watch or can have none.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>For each report, the part of its live heap that the trace has afterwards.</summary>
    public List<double> Shares { get; } = [];

    public async Task<Solution> RunAsync(Solution solution, HolderFindings found)
    {
        solution = await caches.RunAsync(solution, found);
        var (names, counts) = (new MeasuredHolders(found.Projects), new FieldCoverage(found));
        var all = reports
            .SelectMany(report => report.Rows, (report, row) => new Row(report, row, [.. names.Of(row)]))
            .ToList();
        var rows = OpenRows(all, counts);
        while (LargeAmong(rows).Find(large => !_tried.ContainsKey(large.Holder)) is { Holder: var next })
        {
            solution = await WatchAsync(solution, next, found);
            if (_tried[next] is null)
                rows.RemoveAll(row => row.Holders.Contains(next));
        }

        Left.AddRange(
            LargeAmong(rows).Select(large => ($"{large}.", $"It cannot be watched, because {_tried[large.Holder]}"))
        );
        Shares.AddRange(reports.Select(report => ShareInTrace(report, all, counts)));
        return solution;
    }

    /// <summary>The rows of the solution that nothing counts. It notes the other large ones that the trace lacks.</summary>
    private List<Row> OpenRows(List<Row> all, FieldCoverage counts)
    {
        Notes.AddRange(
            LargeAmong(all.Where(row => row is { IsOfLibrary: true, IsEntryCache: false }))
                .Select(large =>
                    $"{large}. It is no field of the solution. Pass an object that leads to it to MemoryTrace.WatchAll."
                )
        );
        Notes.AddRange(
            from large in LargeAmong(all)
            where large.Holder.Field is not null && !IsWatchedAsCache(large.Holder.Field)
            let counter = counts.CounterOutsideTrace(large.Holder.Field!)
            where counter is not null
            select $"{large}. The trace lacks its counter '{MemberWords.Of(counter)}'. Give that a Gauge."
        );
        return all.FindAll(row => !row.IsOfLibrary && !row.Holders.Exists(holder => IsCovered(holder, row)));

        // The source decides for a field, because it may have changed since the measurement.
        bool IsCovered(MeasuredHolder holder, Row row) =>
            holder.Field is { } field ? IsWatchedAsCache(field) || counts.Covers(field) : row.WasCounted;
    }

    /// <summary>A watch also measures what its field shares with a cache. Fields may share the same bytes, so only the largest amount is sure.</summary>
    private double ShareInTrace(StoredReport report, List<Row> all, FieldCoverage counts)
    {
        var rows = all.FindAll(row =>
            row.Report == report && (row.IsEntryCache || row.Holders.Exists(holder => IsInTrace(holder, row)))
        );
        var shared = rows.Select(row => row.Stored.CachedBytes).DefaultIfEmpty().Max();
        var ofCaches = rows.Where(row => row.Stored.State == MapState.Cache.Name).Sum(row => (double)row.Stored.Bytes);
        return Math.Min(
            1,
            (rows.Sum(row => (double)row.Stored.Bytes) + Math.Max(0, shared - ofCaches)) / report.LiveBytes
        );

        bool IsInTrace(MeasuredHolder holder, Row row) =>
            holder.Field is { } field
                ? _tried.GetValueOrDefault(holder, "") is null || IsWatchedAsCache(field) || counts.IsInTrace(field)
                : row.WasCounted;
    }

    private bool IsWatchedAsCache(ISymbol field) => caches.Watched.Contains(FieldId.Of(field));

    private static List<LargeHolder> LargeAmong(IEnumerable<Row> rows) =>
        [
            .. (
                from row in rows
                from holder in row.Holders
                group (double)row.Stored.Bytes + row.Stored.CachedBytes by (holder, row.Report) into same
                let large = new LargeHolder(same.Key.holder, same.Sum(), same.Key.Report.LiveBytes)
                where large.Share >= LargeShare
                orderby large.Share descending
                select large
            ).DistinctBy(large => large.Holder),
        ];

    private async Task<Solution> WatchAsync(Solution solution, MeasuredHolder measured, HolderFindings found)
    {
        if (measured.Field is not { } field)
        {
            // Only the names of awaits, closures and locals have spaces.
            _tried[measured] = measured.Name.Contains(' ', StringComparison.Ordinal)
                ? "it is no field. Count its bytes by hand, or keep them in a field."
                : "the solution has no such field, or more than one. Measure the current build.";
            return solution;
        }

        _tried[measured] = null;
        var holder = found.Holders.FirstOrDefault(one =>
            one.Kind == HolderKind.Field && SymbolFacts.Same(one.Symbol, field)
        );
        return await registrations.WatchHoldersAsync(
            solution,
            new Dictionary<FieldId, Holder?> { [FieldId.Of(field)] = holder },
            (_, reason) => _tried[measured] = reason
        );
    }

    private sealed record Row(StoredReport Report, StoredRow Stored, List<MeasuredHolder> Holders)
    {
        /// <summary>It is the libraries' row, a pile in a library, or a library's cache.</summary>
        public bool IsOfLibrary =>
            Holders.TrueForAll(holder => holder.Field is null)
            && (Stored.State == MapState.Library.Name || Stored.State == MapState.Cache.Name || IsOutsideProgram);

        /// <summary>That cache is always in a trace.</summary>
        public bool IsEntryCache => Stored.Holders.Contains(typeof(EntryCache).FullName);

        public bool WasCounted => Stored.State == MapState.Counted.Name || Stored.State == MapState.Tracked.Name;

        /// <summary>A report without source has no states, so the kind of its holder tells.</summary>
        private bool IsOutsideProgram =>
            Stored.Details
                is [{ Kind: "library" or "libraryField" or "libraryStatic" or "libraryCache" or "root" }, ..];
    }

    private sealed record LargeHolder(MeasuredHolder Holder, double Bytes, long LiveBytes)
    {
        public double Share => Bytes / LiveBytes;

        public override string ToString() =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"'{Holder.Name}' has {Megabytes.Of((long)Bytes)} MB, {Share * 100:F0}% of the live heap"
            );
    }
}
