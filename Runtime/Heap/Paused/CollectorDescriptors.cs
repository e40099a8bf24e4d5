using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>Reads an object as the garbage collector does. Only <see cref="PausedMethods"/> may use it. Immutable.</summary>
/// <remarks>
/// <para>
/// Before the method table of a class, the runtime lists the series of words that are references. That format is in its data
/// contract RuntimeTypeSystem. Going down from the table, there is the number of series, and then each one's offset and its
/// length less the size of the object.
/// </para>
/// <para>
/// A number that is taken for a reference would corrupt the process. So there is no instance unless the format gives the true
/// places of the fields of known classes. Each series must also lie inside its object. Nothing is written or remembered.
/// </para>
/// </remarks>
internal sealed class CollectorDescriptors
{
    private readonly MethodTables _tables;

    private CollectorDescriptors(MethodTables tables) => _tables = tables;

    /// <summary>Null unless the descriptors of known classes are right. That check compares numbers, and follows no reference.</summary>
    public static CollectorDescriptors? TryCreate(MethodTables? tables)
    {
        CollectorDescriptors? reader = tables is null ? null : new(tables);
        bool isRight =
            reader is not null
            && reader.Describes(new Words(), contentBytes: nint.Size, referencesAt: [])
            && reader.Describes(new StrongBox<object>(), contentBytes: nint.Size, referencesAt: [0])
            && reader.Describes(new Scattered(), 3200 + nint.Size, referencesAt: [8, 24, 32, 56, 3200]);
        return isRight ? reader : null;
    }

    public long BytesOf(object value) => _tables.SizeOf(value);

    /// <summary>Whether each series lies inside the object.</summary>
    public bool CanRead(object value)
    {
        nint count = CountSeries(value);
        bool fits = count >= 0 && count <= BytesOf(value) / nint.Size;
        for (int index = 0; fits && index < count; index++)
            fits = SeriesOf(value, index).Fits(BytesOf(value));
        return fits;
    }

    /// <summary>Passes the references of an object, for which <see cref="CanRead"/> must hold, to a visitor.</summary>
    public void Read(object value, IReferenceVisitor visitor)
    {
        for (int index = (int)CountSeries(value) - 1; index >= 0; index--)
        {
            (long start, long end) = SeriesOf(value, index);
            for (long offset = start; offset < end; offset += nint.Size)
                visitor.Visit(ReferenceAt(value, offset), field: 0);
        }
    }

    // The managed pointer moves with the object.
    private static object? ReferenceAt(object value, long offset) =>
        Unsafe.As<nint, object?>(ref Unsafe.AddByteOffset(ref Unsafe.As<Words>(value).First, (nint)offset));

    private nint CountSeries(object value) => _tables.HasReferences(value) ? _tables.ReadWordBefore(value, 1) : 0;

    private WordSeries SeriesOf(object value, int index)
    {
        long start = _tables.ReadWordBefore(value, 2 * index + 2) - nint.Size;
        return new(start, start + _tables.ReadWordBefore(value, 2 * index + 3) + BytesOf(value));
    }

    private bool Describes(object known, int contentBytes, long[] referencesAt) =>
        BytesOf(known) == HeapLayout.OfObject(contentBytes)
        && CanRead(known)
        && Enumerable
            .Range(0, (int)CountSeries(known))
            .SelectMany(index => SeriesOf(known, index).Offsets)
            .Order()
            .SequenceEqual(referencesAt);

    /// <summary>Some references in a row, in bytes from the first field.</summary>
    private readonly record struct WordSeries(long Start, long End)
    {
        public IEnumerable<long> Offsets
        {
            get
            {
                for (long offset = Start; offset < End; offset += nint.Size)
                    yield return offset;
            }
        }

        // The size of an object includes two words of header.
        public bool Fits(long objectBytes) =>
            Start >= 0 && Start < End && End <= objectBytes - 2 * nint.Size && (Start | End) % nint.Size == 0;
    }

#pragma warning disable CS0649 // Only the places of these fields matter.
    private sealed class Words
    {
        public nint First;
    }

    [StructLayout(LayoutKind.Explicit)]
    private sealed class Scattered
    {
        [FieldOffset(8)]
        public object? Alone;

        [FieldOffset(24)]
        public object? FirstOfTwo;

        [FieldOffset(32)]
        public object? SecondOfTwo;

        [FieldOffset(40)]
        public long Number;

        [FieldOffset(56)]
        public object? AfterNumber;

        [FieldOffset(3200)]
        public object? Far;
    }
#pragma warning restore CS0649
}

/// <summary>What the runtime knows about the class of an object.</summary>
/// <param name="SizeOf">The bytes of the object, which is no array and no string.</param>
/// <param name="HasReferences">Without any, the class has no descriptor.</param>
/// <param name="ReadWordBefore">Reads the word that lies so many words before the method table.</param>
internal sealed record MethodTables(
    Func<object, uint> SizeOf,
    Func<object, bool> HasReferences,
    Func<object, int, nint> ReadWordBefore
)
{
    /// <summary>Null if the runtime lacks a member. The names are internal to .NET, and are constants so that a trimmer keeps them.</summary>
    [RequiresDynamicCode("Emits IL.")]
    public static MethodTables? Find()
    {
        Type? table = Type.GetType("System.Runtime.CompilerServices.MethodTable, System.Private.CoreLib");
        var ofObject = typeof(RuntimeHelpers).GetMethod("GetMethodTable", RuntimeMembers.Any);
        var size = table?.GetField("BaseSize", RuntimeMembers.Any);
        var hasPointers = table?.GetMethod("get_ContainsGCPointers", RuntimeMembers.Any);
        return
            RuntimeMembers.Chain<object, nint>(ofObject) is { } tableOf
            && RuntimeMembers.Chain<object, uint>(ofObject, size) is { } sizeOf
            && RuntimeMembers.Chain<object, bool>(ofObject, hasPointers) is { } hasReferences
            ? new(sizeOf, hasReferences, (value, words) => ReadBefore(tableOf(value), words, value))
            : null;
    }

    // The table of a class that can be unloaded lasts as long as its objects.
    private static nint ReadBefore(nint table, int words, object value)
    {
        nint word = Marshal.ReadIntPtr(table, -words * nint.Size);
        GC.KeepAlive(value);
        return word;
    }
}
