using System.Text.Json;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Testing;

/// <summary>What the tool reads of the JSON report of one test process.</summary>
internal sealed record SanitizerReport(
    int FormatVersion,
    bool Failed,
    IReadOnlyList<PoolFault> Faults,
    IReadOnlyList<PoolSite> Sites
)
{
    private const int KnownVersion = 1;

    /// <exception cref="BadInputException">The file is damaged, or comes from a sanitizer with another format.</exception>
    public static SanitizerReport Read(string path)
    {
        try
        {
            return
                JsonSerializer.Deserialize<SanitizerReport>(InputFile.Read(path), JsonSerializerOptions.Web)
                    is { FormatVersion: KnownVersion, Faults: not null, Sites: not null } report
                ? report
                : throw new BadInputException(
                    $"'{path}' is not a sanitizer report of format {KnownVersion}. Update the tool."
                );
        }
        catch (JsonException failure)
        {
            throw new BadInputException($"Cannot read '{path}'. {failure.Message}");
        }
    }
}

/// <summary>A call of a pool. One in a library has no file. A place in a fault has no counts.</summary>
internal sealed record PoolSite(string Method, string? File, int Line, int Column)
{
    public long Calls { get; init; }

    public long Rented { get; init; }

    public long Returned { get; init; }

    public long Leaked { get; init; }

    public IReadOnlyList<LeakSample> Samples { get; init; } = [];
}

internal sealed record LeakSample(string? Test);

internal sealed record PoolFault(string Kind, PoolSite? Rent, PoolSite? Return, PoolSite? SecondReturn, string? Test);
