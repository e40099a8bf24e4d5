namespace MemTrace.Tests.Subject;

/// <summary>A test loads this class into a collectible context. Its static field keeps an owner alive until that is unloaded.</summary>
public sealed class Plugin
{
    private static readonly Plugin s_instance = new();
    private static readonly List<byte[]> s_shared = [new byte[1000]];

    private readonly List<Plugin?> _items = [null];

    public static void WatchSingleton(MemoryTrace node) => node.Watch(s_instance, static self => self._items);

    public static void GaugeSingleton(MemoryTrace node) => node.Gauge(s_instance, static self => self._items.Count);

    public static void WatchCollection(MemoryTrace node) => node.Watch(s_instance._items);

    public static void WatchAllStatics(MemoryTrace node) => node.Parent!.WatchAll(typeof(Plugin));

    public static void GaugeLibraryTypeByLambda(MemoryTrace node) => node.Gauge(s_shared, static self => self.Count);

    public static void GaugeLibraryTypeByMethod(MemoryTrace node) => node.Gauge(s_shared, CountOf);

    private static long CountOf(List<byte[]> list) => list.Count;
}
