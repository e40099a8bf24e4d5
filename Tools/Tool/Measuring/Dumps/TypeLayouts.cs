using MemTrace.Tool.Measuring.Graph;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.Measuring.Dumps;

/// <summary>Describes each type of a dump once.</summary>
internal sealed class TypeLayouts(ClrHeap heap, DumpMemory memory, TypeNames names, DumpPlaces places, HeapGraph graph)
{
    /// <summary>A background collection marks an object in the low bits of its pointer to its type.</summary>
    private const ulong MarkBits = 3;

    private readonly Dictionary<ulong, TypeLayout?> _ofMethodTables = [];

    /// <summary>Null if no object starts there. A gap between objects has the type <see cref="ClrHeap.FreeType"/>.</summary>
    public TypeLayout? At(ulong address)
    {
        var methodTable = memory.PointerAt(address) & ~MarkBits;
        if (!_ofMethodTables.TryGetValue(methodTable, out var layout))
        {
            var type = methodTable == 0 ? null : heap.GetTypeByMethodTable(methodTable);
            _ofMethodTables[methodTable] = layout = type is null ? null : new(type, Describe(type), SlotsOf(type));
        }

        return layout;
    }

    private HeapType Describe(ClrType type)
    {
        if (type.IsArray)
            return new(names.Of(type))
            {
                IsLibraryCollection = type.ContainsPointers,
                HasReferences = type.ContainsPointers,
            };

        var name = names.Of(type);
        var isOwn = places.IsOwn(type.Module);
        return new(name)
        {
            IsOwn = isOwn,
            IsOwnCollection =
                isOwn && type.EnumerateInterfaces().Any(one => one.Name == "System.Collections.IEnumerable"),
            IsLibraryCollection = !isOwn && LibraryTypes.IsCollection(name),
            HasReferences = type.ContainsPointers,
            BaseName = isOwn && type.BaseType is { } parent ? names.Of(parent) : null,
            Library = isOwn ? null : LibraryTypes.LibraryOf(name),
        };
    }

    /// <summary>The collector's description lists only references that are set. So it gets an object, or an array of one, that has all set.</summary>
    private ReferenceSlot[] SlotsOf(ClrType type)
    {
        if (!type.ContainsPointers)
            return [];
        var sample = new byte[type.StaticSize + type.ComponentSize];
        Array.Fill(sample, byte.MaxValue);
        var offsets = type.GCDesc.WalkObject(sample, sample.Length).Select(found => found.Offset);

        // The size includes a header before the object's address, and the offset of a field starts after its type pointer.
        return type.IsArray
            ?
            [
                .. offsets.Select(offset => new ReferenceSlot(
                    offset - type.StaticSize + memory.PointerSize,
                    HeapGraph.NoPlace
                )),
            ]
            :
            [
                .. offsets.Select(offset => new ReferenceSlot(
                    offset,
                    graph.NumberOf(places.At(type, offset - memory.PointerSize))
                )),
            ];
    }
}
