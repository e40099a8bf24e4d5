using System.Globalization;

namespace MemTrace;

/// <summary>Reads amounts of memory as people write them. Thread-safe.</summary>
public static class MemorySize
{
    /// <summary>Converts a text such as <c>1048576</c>, <c>512MiB</c>, <c>1.5 GB</c> or <c>25%</c> to bytes, rounded down.</summary>
    /// <remarks>
    /// <c>KB</c>, <c>MB</c>, <c>GB</c> and <c>TB</c> are powers of 1000. <c>KiB</c> to <c>TiB</c>, also without the B, are
    /// powers of 1024. Letter case and culture do not matter. A percentage refers to the limit of the process's control
    /// group, or without one to the memory that is available to the garbage collector.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is null.</exception>
    /// <exception cref="FormatException">The text has another form, is above 100%, or is too large.</exception>
    public static long Parse(string text) => Parse(text, new CgroupMemoryUsage().ReadHardLimit);

    internal static long Parse(string text, Func<long> readContainerLimit)
    {
        ArgumentNullException.ThrowIfNull(text);
        string trimmed = text.Trim();
        string digits = string.Concat(trimmed.TakeWhile(character => character is '.' or (>= '0' and <= '9')));
        string unit = trimmed[digits.Length..].TrimStart().ToUpperInvariant();
        bool hasNumber = decimal.TryParse(
            digits,
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out decimal number
        );
        if (!hasNumber || (unit != "%" && BytesOf(unit) is null))
            throw new FormatException($"'{text}' is not an amount of memory such as 512MiB, 2 GB or 25%.");
        if (unit == "%" && number > 100)
            throw new FormatException($"'{text}' is more than 100%.");

        decimal unitBytes = BytesOf(unit) ?? AvailableBytes(readContainerLimit) / 100m;
        if (number > long.MaxValue / Math.Max(1, unitBytes))
            throw new FormatException($"'{text}' is more than {long.MaxValue} bytes.");
        return (long)(number * unitBytes);
    }

    // A bare K, M or G is refused: Docker takes it for a power of 1024, and Kubernetes for a power of 1000.
    private static long? BytesOf(string unit) =>
        unit switch
        {
            "" or "B" => 1,
            "KB" => 1_000,
            "MB" => 1_000_000,
            "GB" => 1_000_000_000,
            "TB" => 1_000_000_000_000,
            "KIB" or "KI" => 1L << 10,
            "MIB" or "MI" => 1L << 20,
            "GIB" or "GI" => 1L << 30,
            "TIB" or "TI" => 1L << 40,
            _ => null,
        };

    private static long AvailableBytes(Func<long> readContainerLimit)
    {
        try
        {
            // The collector's figure would not do here, because it is only 75% of a container's limit by default.
            if (readContainerLimit() is var limit and not long.MaxValue)
                return limit;
        }
        catch (FileNotFoundException)
        {
            // The process is in no control group.
        }

        return GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
    }
}
