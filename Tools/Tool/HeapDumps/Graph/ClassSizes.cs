using System.Runtime.InteropServices;

namespace MemTrace.Tool.HeapDumps.Graph;

/// <summary>Counts the live objects that have an instance field, whatever it holds in them.</summary>
internal static class ClassSizes
{
    /// <summary>An object has a field if it is of the class that declares it, or if any object of its type refers to something through it.</summary>
    public static Dictionary<Place, int> OfFields(HeapGraph graph)
    {
        Dictionary<HeapType, int> objects = [];
        HashSet<(int Place, HeapType Owner)> owners = [];
        (int Place, HeapType? Owner) last = default;
        for (var node = 0; node < graph.Count; node++)
        {
            if (graph.TypeOf(node) is not { IsOwn: true } type)
                continue;
            CollectionsMarshal.GetValueRefOrAddDefault(objects, type, out _)++;
            foreach (var reference in graph.ReferencesOf(node))
            {
                if (last != (reference.Place, type))
                    owners.Add((reference.Place, type));
                last = (reference.Place, type);
            }
        }

        var named = objects.Keys.ToLookup(type => type.Name);
        return owners
            .GroupBy(owner => graph.Places[owner.Place], owner => owner.Owner)
            .Where(types => types.Key.Kind == PlaceKind.Field)
            .ToDictionary(types => types.Key, types => types.Union(named[types.Key.Type]).Sum(type => objects[type]));
    }
}
