using MemTrace.Tool.HeapDumps.Graph;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Adds up each byte counter over all live objects of its class.</summary>
/// <param name="memory">The dump.</param>
/// <param name="places">Names its fields.</param>
/// <param name="isCounter">Whether a field has <c>[CountsMemory]</c>. No other number is read.</param>
internal sealed class CounterValues(DumpMemory memory, DumpPlaces places, Func<Place, bool> isCounter)
{
    private readonly Dictionary<HeapType, List<(ClrInstanceField Field, Place Place)>> _ofTypes = [];

    public Dictionary<Place, long> Sums { get; } = [];

    public void AddStatics(IEnumerable<ClrType> types, ClrAppDomain domain)
    {
        foreach (var (field, place) in CountersAmong(types.SelectMany(type => type.StaticFields)))
            Add(place, field, field.GetAddress(domain));
    }

    public void AddObject(ulong address, ReferenceLayout layout)
    {
        if (!layout.Type.IsOwn)
            return;
        if (!_ofTypes.TryGetValue(layout.Type, out var counters))
            _ofTypes[layout.Type] = counters = [.. CountersAmong(layout.Source.Fields)];
        foreach (var (field, place) in counters)
            Add(place, field, field.GetAddress(address));
    }

    private IEnumerable<(TField Field, Place Place)> CountersAmong<TField>(IEnumerable<TField> fields)
        where TField : ClrField =>
        from field in fields
        where
            field.ElementType
                is >= ClrElementType.Int32
                    and <= ClrElementType.UInt64
                    or ClrElementType.NativeInt
                    or ClrElementType.NativeUInt
        let place = places.Of(field)
        where place is not null && isCounter(place)
        select (field, place);

    private void Add(Place place, ClrField field, ulong address) =>
        Sums[place] =
            Sums.GetValueOrDefault(place)
            + field switch
            {
                { ElementType: ClrElementType.UInt32 } => memory.NumberAt<uint>(address),
                { Size: sizeof(int) } => memory.NumberAt<int>(address),
                _ => memory.NumberAt<long>(address),
            };
}
