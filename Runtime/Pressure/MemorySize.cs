using System.Globalization;
using System.Text.RegularExpressions;

namespace MemTrace;

/// <summary>Reads amounts of memory as people write them. Thread-safe.</summary>
public static partial class MemorySize
{
    /// <summary>Converts a text such as <c>1048576</c>, <c>512MiB</c>, <c>1.5 GB</c> or <c>25%</c> to bytes, rounded down.</summary>
    /// <remarks>
    /// <c>KB</c>, <c>MB</c>, <c>GB</c> and <c>TB</c> are powers of 1000. <c>KiB</c> to <c>TiB</c>, also without the B, are
    /// powers of 1024. Letter case and culture do not matter. A percentage refers to the limit of the process's control
    /// group, or without one to the memory that is available to the garbage collector.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is null.</exception>
    /// <exception cref="FormatException">The text has another form, is above 100%, or is too large.</exception>
    public static long Parse(string text) => Parse(text, new CgroupMemoryUsage());

    internal static long Parse(string text, IMemoryUsageSource container)
    {
        ArgumentNullException.ThrowIfNull(text);
        Match match = Form().Match(text);
        if (!match.Success)
            throw new FormatException($"'{text}' is not an amount of memory such as 512MiB, 2 GB or 25%.");

        decimal number = decimal.Parse(match.Groups["number"].ValueSpan, CultureInfo.InvariantCulture);
        string unit = match.Groups["unit"].Value.ToUpperInvariant();
        if (unit == "%" && number > 100)
            throw new FormatException($"'{text}' is more than 100%.");

        decimal unitBytes = unit == "%" ? AvailableBytes(container) / 100m : BytesOf(unit);
        if (number > long.MaxValue / Math.Max(1, unitBytes))
            throw new FormatException($"'{text}' is more than {long.MaxValue} bytes.");
        return (long)(number * unitBytes);
    }

    private static long BytesOf(string unit)
    {
        int power = unit is "" or "B" ? 0 : "KMGT".IndexOf(unit[0], StringComparison.Ordinal) + 1;
        return (long)Math.Pow(unit.Contains('I', StringComparison.Ordinal) ? 1024 : 1000, power);
    }

    private static long AvailableBytes(IMemoryUsageSource container)
    {
        try
        {
            // The collector's figure would not do here, because it is only 75% of a container's limit by default.
            if (container.Read().LimitBytes is var limit and not long.MaxValue)
                return limit;
        }
        catch (FileNotFoundException)
        {
            // The process is in no control group.
        }

        return GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
    }

    // A bare K, M or G is refused: Docker takes it for a power of 1024, and Kubernetes for a power of 1000.
    [GeneratedRegex(
        @"^\s*(?<number>[0-9]{1,20}(\.[0-9]{1,8})?)\s*(?<unit>%|B|[KMGT](B|iB?))?\s*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Form();
}
