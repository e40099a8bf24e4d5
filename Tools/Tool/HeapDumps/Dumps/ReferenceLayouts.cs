using MemTrace.Tool.HeapDumps.Graph;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Describes each type of a dump once.</summary>
internal sealed class ReferenceLayouts(
    ClrHeap heap,
    DumpMemory memory,
    TypeNames names,
    DumpPlaces places,
    HeapGraph graph
)
{
    /// <summary>A background collection marks an object in the low bits of its pointer to its type.</summary>
    private const ulong MarkBits = 3;

    private const string PausedMethod = "System.Runtime.CompilerServices.Continuation";

    private readonly TypeOutlines _outlines = new(names);
    private readonly Dictionary<ulong, ReferenceLayout?> _ofMethodTables = [];
    private readonly Dictionary<(ulong MethodTable, ulong ResumeInfo), ReferenceLayout> _ofAwaits = [];

    /// <summary>Null if no object starts there. A gap between objects has the type <see cref="ClrHeap.FreeType"/>.</summary>
    public ReferenceLayout? At(ulong address)
    {
        var methodTable = memory.PointerAt(address) & ~MarkBits;
        if (!_ofMethodTables.TryGetValue(methodTable, out var layout))
        {
            var type = methodTable == 0 ? null : heap.GetTypeByMethodTable(methodTable);
            _ofMethodTables[methodTable] = layout = type is null
                ? null
                : new(type, Describe(type), SlotsOf(type))
                {
                    ResumeInfo = type.BaseType?.Name == PausedMethod ? type.GetFieldByName("ResumeInfo") : null,
                };
        }

        return layout?.ResumeInfo is { } field
            ? AtAwait(layout, methodTable, memory.PointerAt(field.GetAddress(address)))
            : layout;
    }

    /// <summary>Under runtime async, methods with like variables share a type. Only the object tells where it has paused.</summary>
    private ReferenceLayout AtAwait(ReferenceLayout shared, ulong methodTable, ulong resumeInfo)
    {
        if (_ofAwaits.TryGetValue((methodTable, resumeInfo), out var known))
            return known;

        // The address of the 'await' follows the pointer to the code that resumes it.
        var code = resumeInfo == 0 ? 0 : memory.PointerAt(resumeInfo + (ulong)memory.PointerSize);
        var method = code == 0 ? null : heap.Runtime.GetMethodByInstructionPointer(code);
        var variable =
            method is not null && places.IsOwn(method.Type.Module)
                ? places.Of(method) with
                {
                    Kind = PlaceKind.Await,
                }
                : null;
        var caller = memory.PointerSize + shared.Source.GetFieldByName("Next")?.Offset;

        // A paused method does not hold the data of the one that waits for it.
        ReferenceSlot[] slots =
        [
            .. shared.Slots.Select(slot =>
                slot with
                {
                    Place = graph.NumberOf(slot.Offset == caller ? Place.Libraries : variable),
                }
            ),
        ];
        return _ofAwaits[(methodTable, resumeInfo)] = shared with { Slots = slots };
    }

    private HeapType Describe(ClrType type)
    {
        if (type.IsArray)
            return new(names.Of(type))
            {
                IsLibraryCollection = type.ContainsPointers,
                HasReferences = type.ContainsPointers,
            };

        var name = type.BaseType?.Name == PausedMethod ? PausedMethod : names.Of(type);
        var isOwn = places.IsOwn(type.Module);
        var isWritten = isOwn && !type.IsValueType && TypeNames.Split(name).Generated is null;
        return new(name)
        {
            IsOwn = isOwn,
            Shape = isWritten && type.ContainsPointers ? _outlines.ShapeOf(type) : null,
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
