using System.Reflection;

// The pointers only read elements that have references, and only write elements that have none.
#pragma warning disable CS8500

namespace MemTrace.Sanitizer.Tracking;

/// <summary>Fills a returned array, so that a late read gets wrong data and a late write can be seen.</summary>
internal static unsafe class Poison<T>
{
    private const byte Pattern = 0xDD;
    private const ulong EveryByte = 0x0101010101010101;

    // Most of a huge buffer is never used. Touching all of its pages would cost more than the test does.
    private const int MaxBytes = 1 << 20;

    private static readonly bool s_hasReferences = HasReferences(typeof(T));

    public static int ElementBytes => sizeof(T);

    /// <summary>Fills the array, and returns the byte that it used.</summary>
    public static byte Fill(T[] array, bool clear)
    {
        if (clear || s_hasReferences)
        {
            Array.Clear(array, 0, array.Length);
            return 0;
        }

        fixed (T* elements = array)
        {
            byte* next = (byte*)elements;
            byte* end = next + CoveredBytes(array);
            for (; end - next >= sizeof(ulong); next += sizeof(ulong))
                *(ulong*)next = Pattern * EveryByte;
            for (; next < end; next++)
                *next = Pattern;
        }

        return Pattern;
    }

    public static bool IsFilled(T[] array, byte pattern)
    {
        // Pinning would throw for a covariant array.
        if (!typeof(T).IsValueType)
            return Array.TrueForAll(array, static element => element is null);

        fixed (T* elements = array)
        {
            byte* next = (byte*)elements;
            byte* end = next + CoveredBytes(array);
            ulong word = pattern * EveryByte;
            while (end - next >= sizeof(ulong) && *(ulong*)next == word)
                next += sizeof(ulong);
            while (next < end && *next == pattern)
                next++;
            return next == end;
        }
    }

    private static long CoveredBytes(T[] array) => Math.Min((long)array.Length * sizeof(T), MaxBytes);

    private static bool HasReferences(Type type)
    {
        if (type.IsPrimitive || type.IsPointer)
            return false;
        return !type.IsValueType
            || type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Any(field => HasReferences(field.FieldType));
    }
}
