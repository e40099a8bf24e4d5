using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>Builds a heap without a dump. Only buffers have a size, so the expected sums are round.</summary>
internal sealed class TestHeap
{
    private static readonly HeapType s_list = new("List") { IsLibraryCollection = true };
    private static readonly HeapType s_buffer = new("Byte[]") { HasReferences = false };

    private readonly HeapGraph _graph = new();
    private readonly Dictionary<string, HeapType> _classes = [];
    private readonly List<(int Owner, int Target, Place? Place)> _references = [];

    /// <summary>The classes that only wrap a collection.</summary>
    public string[] InnerClasses { get; init; } = [];

    public static Place Field(string type, string name) => new(PlaceKind.Field, "App", type, name);

    public int Buffer(long size) => _graph.AddObject(s_buffer, size);

    public int List(params int[] elements) => Add(s_list, elements);

    /// <summary>An object of a library's class in a namespace.</summary>
    public int Library(string @namespace, params int[] targets) =>
        Add(new($"{@namespace}.Class") { Library = Place.InLibrary(@namespace) }, targets);

    /// <summary>An object of a library's class, whose fields have names.</summary>
    public int InLibrary(string type, params (string Name, int Value)[] fields)
    {
        _classes.TryAdd(type, new(type) { Library = Place.InLibrary("Lib") });
        var node = Add(_classes[type], []);
        foreach (var (name, value) in fields)
            Refer(node, value, new(PlaceKind.LibraryField, "", type, name));
        return node;
    }

    /// <summary>An object of a class in the assembly App.</summary>
    public int Object(string type, params (string Name, int Value)[] fields)
    {
        var hasCollection = fields.Any(field => _graph.TypeOf(field.Value).IsLibraryCollection);
        var isInner = type.Contains('+', StringComparison.Ordinal) || InnerClasses.Contains(type);
        _classes.TryAdd(type, new(type) { IsOwn = true, Shape = new(hasCollection, isInner) });
        var node = Add(_classes[type], []);
        foreach (var (name, value) in fields)
            Refer(node, value, Field(type, name));
        return node;
    }

    /// <summary>The same for an object that a library keeps alive, as a service container does.</summary>
    public int Service(string type, params (string Name, int Value)[] fields) => Root(Object(type, fields));

    public int Root(int target, Place? place = null)
    {
        Refer(HeapGraph.Roots, target, place);
        return target;
    }

    public void Refer(int owner, int target, Place? place = null) => _references.Add((owner, target, place));

    /// <summary>Call it once, at the end.</summary>
    public HeapGraph ToGraph()
    {
        foreach (var (owner, target, place) in _references.OrderBy(reference => reference.Owner))
            _graph.AddReference(owner, new(target, _graph.NumberOf(place)));
        return _graph;
    }

    private int Add(HeapType type, int[] targets)
    {
        var node = _graph.AddObject(type, size: 0);
        Array.ForEach(targets, target => Refer(node, target));
        return node;
    }
}
