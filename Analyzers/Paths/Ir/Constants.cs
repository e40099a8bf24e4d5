namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>Every constant is a whole number, so one kind of fact covers numbers, flags, strings and null.</summary>
internal static class Constants
{
    /// <summary>The longest piece of payload that needs no count. It covers numbers, identifiers and digests, and no frame.</summary>
    public const int MaxSmallLength = 64;

    /// <summary>Larger numbers are clamped, which keeps arithmetic on <see cref="double"/> exact.</summary>
    public const double Largest = 1L << 46;

    public const double Null = -(1L << 50);

    public static readonly double EmptyText = Text("");

    public static double Number(double value) => Math.Max(-Largest, Math.Min(Largest, value));

    /// <summary>Whether a magnitude may come from a clamped number, also after some arithmetic. Its true value is not known.</summary>
    public static bool IsClamped(double magnitude) => magnitude is > Largest / 2 and < Largest * 2;

    /// <summary>A code for a string. It lies above all numbers.</summary>
    public static double Text(string text) => (1L << 49) + (long)(Hash(text) >> 20);

    /// <summary>FNV-1a, which unlike <see cref="string.GetHashCode()"/> is the same in every process.</summary>
    public static ulong Hash(string text)
    {
        var hash = 14695981039346656037;
        foreach (var letter in text)
            hash = (hash ^ letter) * 1099511628211;
        return hash;
    }
}
