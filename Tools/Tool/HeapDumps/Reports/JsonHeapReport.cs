using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using MemTrace.Tool.Checking;
using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Source;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>Writes and reads a measurement as JSON. Users store these files, so properties may only be added.</summary>
internal static class JsonHeapReport
{
    private const int Version = 1;

    // A report with thousands of rows has a few megabytes.
    private const int MaxMegabytes = 64;

    private static readonly JsonSerializerOptions s_options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        WriteIndented = true,
        NewLine = "\n",
    };

    public static string Render(HeapReport report)
    {
        var stored = new StoredReport(Version, report.LiveBytes, [.. report.Rows.Select(Row)])
        {
            Traces = [.. report.Traces.Select(trace => new StoredTrace(trace.IsDefault, trace.Bytes))],
            SmallWarnings =
            [
                .. report.SmallWarnings.Select(holder => new StoredWarning(holder.Name, PositionOf(holder.Place))),
            ],
            Doubt = report.Doubt,
            Notes = [.. report.Map.Notes, .. report.Remarks, .. report.WrongCounters.Select(counter => counter.Text)],
            ProcessBytes = report.ProcessBytes,
            GrowthBytes = report.Growth,
            ProcessGrowthBytes = report.ProcessGrowth,
            Assemblies = report.Assemblies,
        };
        return JsonSerializer.Serialize(stored, s_options) + "\n";

        StoredRow Row(HeapRow row) =>
            new(
                [.. row.Holders.Select(holder => holder.FullName)],
                row.Bytes,
                row.CachedBytes,
                report.HasSource ? row.State.Name : null
            )
            {
                Details =
                [
                    .. row.Holders.Select(holder => new StoredHolder(
                        KindName(holder.Place.Kind),
                        holder.Place.Assembly is "" ? null : holder.Place.Assembly,
                        holder.Id,
                        PositionOf(holder.Declaration),
                        report.Objects.TryGetValue(holder.Place, out var objects) ? objects : null
                    )),
                ],
                Counters = row.Counters.Any()
                    ?
                    [
                        .. row.Counters.Select(one => new StoredCounter(
                            one.Name,
                            one.Bytes,
                            report.FaultOf(one)?.Verdict
                        )),
                    ]
                    : null,
                GrowthBytes = row.Growth,
                Path = row.Path,
                Types =
                [
                    .. row.Types.Select(type => new StoredType(PlaceNames.TypeName(type.Name), type.Count, type.Bytes)),
                ],
            };

        string? PositionOf(SourceRange? place) => place?.PositionFrom(report.Map.Folder);
    }

    /// <exception cref="BadInputException">The file is no such report.</exception>
    public static StoredReport Read(string path)
    {
        var text = InputFile.Read(path, ReadUpToLimit);
        try
        {
            using var json = JsonDocument.Parse(text);

            // A later version may have other properties, so its number comes first.
            if (json.Deserialize<StoredHeader>(s_options) is { Version: not Version and var other })
                throw new BadInputException(
                    $"'{path}' has version {other}, and this tool reads version {Version}. Update the tool."
                );
            return json.Deserialize<StoredReport>(s_options) is { IsValid: true } report
                ? report
                : throw new JsonException("It needs a positive 'liveBytes', and rows with 'holders' and 'bytes'.");
        }
        catch (JsonException failure)
        {
            throw new BadInputException(
                Words.Printable($"'{path}' is no report of 'memtrace measure --format json'. {failure.Message}")
            );
        }
    }

    /// <summary>A pipe or a device has no length, so this counts what it reads.</summary>
    private static string ReadUpToLimit(string path)
    {
        using var reader = new StreamReader(path);
        var (text, part) = (new StringBuilder(), new char[1 << 16]);
        while (reader.Read(part) is > 0 and var length)
        {
            if (text.Append(part, 0, length).Length > MaxMegabytes * 1_000_000)
                throw new BadInputException(
                    Words.Printable(
                        $"'{path}' has more than {MaxMegabytes} MB, so it is no report of 'memtrace measure --format json'."
                    )
                );
        }

        return text.ToString();
    }

    private static string KindName(PlaceKind kind) => JsonNamingPolicy.CamelCase.ConvertName($"{kind}");

    private sealed record StoredHeader(int Version);
}

internal sealed record StoredReport(int Version, long LiveBytes, IReadOnlyList<StoredRow> Rows)
{
    public long? ProcessBytes { get; init; }

    public long? GrowthBytes { get; init; }

    public long? ProcessGrowthBytes { get; init; }

    public int? Assemblies { get; init; }

    public IReadOnlyList<StoredTrace> Traces { get; init; } = [];

    public IReadOnlyList<StoredWarning> SmallWarnings { get; init; } = [];

    public string? Doubt { get; init; }

    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The serializer does not check the elements of a list for null.</summary>
    [JsonIgnore]
    public bool IsValid =>
        LiveBytes > 0
        && Rows.All(row =>
            row is { Bytes: >= 0, CachedBytes: >= 0, Holders.Count: > 0 } && row.Holders.All(name => name is not null)
        );
}

internal sealed record StoredRow(IReadOnlyList<string> Holders, long Bytes, long CachedBytes = 0, string? State = null)
{
    /// <summary>One for each holder, in the same order.</summary>
    public IReadOnlyList<StoredHolder?> Details { get; init; } = [];

    public IReadOnlyList<StoredCounter>? Counters { get; init; }

    public long? GrowthBytes { get; init; }

    public RowPath? Path { get; init; }

    /// <summary>Null in a report of the first format.</summary>
    public IReadOnlyList<StoredType?>? Types { get; init; }
}

internal sealed record StoredHolder(
    string Kind,
    string? Assembly = null,
    string? Id = null,
    string? Declaration = null,
    int? Objects = null
);

internal sealed record StoredCounter(string Name, long Bytes, string? Fault = null);

internal sealed record StoredType(string Name, int Count, long Bytes);

internal sealed record StoredTrace(bool IsDefault, long? Bytes = null);

internal sealed record StoredWarning(string Name, string? Declaration = null);
