using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The classes that one recount has met. Not thread-safe.</summary>
internal sealed class ClassCensus
{
    private const int RecentBits = 8;

    private readonly Dictionary<Type, Entry> _all = [];

    // A lookup in the dictionary would cost as much as the rest of an object's visit.
    private readonly Entry?[] _recent = new Entry?[1 << RecentBits];

    /// <summary>Names the first class that could not be read, as a sentence. The walk stops at its objects.</summary>
    public string? Failure { get; private set; }

    public Entry Of(object value)
    {
        Type type = value.GetType();
        ref Entry? entry = ref _recent[Hashing.Scatter(RuntimeHelpers.GetHashCode(type)) >> (32 - RecentBits)];
        return ReferenceEquals(entry?.Type, type) ? entry! : entry = Find(type);
    }

    private Entry Find(Type type)
    {
        if (!_all.TryGetValue(type, out Entry? entry))
            _all.Add(type, entry = new Entry(type, Describe(type)));
        return entry;
    }

    private RootLayout? Describe(Type type)
    {
        try
        {
            return RootLayout.Of(type);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // For example, a field has a type from an optional assembly that is not deployed.
            Failure ??= $"The fields of {type} cannot be read: {exception.Message.Trim()}";
            return null;
        }
    }

    /// <param name="type">The class.</param>
    /// <param name="layout">Null if the walk stops at its objects.</param>
    public sealed class Entry(Type type, RootLayout? layout)
    {
        private int _objects;

        public Type Type => type;

        public RootLayout? Layout => layout;

        /// <summary>True until the objects that were met show that the class is data.</summary>
        public bool IsLongLived { get; private set; } = layout?.Holder is not null;

        /// <summary>Whether an annotated cache has reached one of its objects.</summary>
        public bool IsInCache { get; set; }

        /// <summary>Counts a new object, and returns whether the class is still long-lived.</summary>
        /// <param name="collectionOwner">The class whose collection has the object, if any.</param>
        public bool Count(Entry? collectionOwner)
        {
            bool isTreeNode = collectionOwner?.Type.IsAssignableFrom(type) == true;
            if (isTreeNode)
                collectionOwner!.IsLongLived = false;
            return IsLongLived &= !isTreeNode && ++_objects <= layout!.Holder!.MaxObjects;
        }
    }
}
