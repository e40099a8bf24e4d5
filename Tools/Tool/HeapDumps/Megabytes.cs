using System.Globalization;

namespace MemTrace.Tool.HeapDumps;

internal static class Megabytes
{
    /// <summary>Millions of bytes, with one decimal.</summary>
    public static string Of(long bytes) => (bytes / 1e6).ToString("F1", CultureInfo.InvariantCulture);

    /// <summary>The same with a sign, unless it rounds to zero.</summary>
    public static string Signed(long bytes) => (bytes / 1e6).ToString("+0.0;-0.0;0.0", CultureInfo.InvariantCulture);
}
