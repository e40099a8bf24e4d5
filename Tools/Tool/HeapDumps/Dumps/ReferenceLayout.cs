using MemTrace.Tool.HeapDumps.Graph;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Where the objects of one type have their references.</summary>
/// <param name="Source">The type in the dump.</param>
/// <param name="Type">The type in the graph.</param>
/// <param name="Slots">Those of an object, or of one element of an array.</param>
internal sealed record ReferenceLayout(ClrType Source, HeapType Type, ReferenceSlot[] Slots)
{
    public bool IsArray { get; } = Source.IsArray;

    /// <summary>The runtime keeps static fields in such arrays.</summary>
    public bool MayHaveStatics { get; } = Source.IsArray && Source.Name == "System.Object[]";

    /// <summary>Null unless its objects are methods that have paused under runtime async.</summary>
    public ClrInstanceField? ResumeInfo { get; init; }

    /// <summary>The size without elements or characters.</summary>
    public int BaseSize { get; } = Source.StaticSize;

    public int ElementSize { get; } = Source.ComponentSize;

    /// <summary>The bytes that an object takes on the heap, with its padding.</summary>
    public long SizeAt(ulong address, DumpMemory memory)
    {
        var size = BaseSize + LengthAt(address, memory) * ElementSize;
        var alignment = memory.PointerSize;
        return Math.Max(3 * alignment, (size + alignment - 1) & -alignment);
    }

    public long LengthAt(ulong address, DumpMemory memory) =>
        ElementSize == 0 ? 0 : memory.NumberAt<uint>(address + (ulong)memory.PointerSize);
}

/// <param name="Offset">From the start of the object or the element.</param>
/// <param name="Place">Its number in the graph.</param>
internal readonly record struct ReferenceSlot(int Offset, int Place);
