using System.Reflection;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>One object of a compiled engine, with the services that its constructor takes.</summary>
internal sealed class EngineInstance
{
    /// <summary>Is compiled with each engine. It has the peer, and a root that stands in for <c>MemoryTrace.Default</c>.</summary>
    public static readonly string HostSource = $$"""
        public sealed class Host(Random random) : {{typeof(RandomPeer).FullName}}(random), IPeer
        {
            public static MemTrace.MemoryTrace? Root;
            public static MemTrace.MemoryTrace Default => Root ??= new("process");
        }
        """;

    private readonly FieldInfo _defaultTrace;
    private readonly string[] _watchedFields;

    public EngineInstance(Assembly assembly, string[] watchedFields, Random random)
    {
        _watchedFields = watchedFields;
        Type host = assembly.GetType("Host")!;
        Peer = (RandomPeer)Activator.CreateInstance(host, random)!;
        _defaultTrace = host.GetField("Root")!;
        _defaultTrace.SetValue(null, null);

        ConstructorInfo constructor = assembly.GetType("Engine")!.GetConstructors().Single();
        Services = [.. constructor.GetParameters().Select(parameter => Create(parameter.ParameterType))];
        Engine = constructor.Invoke(Services);
    }

    public object Engine { get; }

    public RandomPeer Peer { get; }

    public object[] Services { get; }

    public bool HasWatch => _watchedFields is not [];

    /// <summary>What the program's readers see: its own total, and the default trace. A counter without a reader is no count.</summary>
    public long ReadCount()
    {
        var trace = (MemoryTrace?)_defaultTrace.GetValue(null);
        foreach (MemoryTrace root in Services.Append(trace).OfType<MemoryTrace>())
            root.Measure();
        long own = (long?)Engine.GetType().GetProperty("Bytes")?.GetValue(Engine) ?? 0;
        return own + (trace?.TotalBytes ?? 0) - ReadOverheadOfWatches(trace);
    }

    /// <summary>A watch also measures the collection and the headers of its objects, which no exact count has.</summary>
    private long ReadOverheadOfWatches(MemoryTrace? trace)
    {
        if (!HasWatch)
            return 0;
        MemoryTrace parent = Services.OfType<MemoryTrace>().FirstOrDefault() ?? trace!;
        long measured = _watchedFields.Sum(field => parent.Child($"Engine.{field}").TotalBytes);
        var values = _watchedFields.Select(field =>
            Engine.GetType().GetField(field, BufferWalk.Members)!.GetValue(Engine)
        );
        return Math.Max(0, measured - BufferWalk.From(values, Services).Sum(buffer => buffer.Length));
    }

    public bool HasNegativeAccount() =>
        Services
            .Append(Engine)
            .Where(owner => owner is not MemoryTrace)
            .SelectMany(owner => owner.GetType().GetFields(BufferWalk.Members).Select(field => field.GetValue(owner)))
            .Any(value => value is < 0L || (value is long[] areas && areas.Min() < 0));

    public void PutInCache(long id, byte[] block)
    {
        foreach (object service in Services)
            service.GetType().GetMethod("Put")?.Invoke(service, [id, block]);
    }

    private object Create(Type service) =>
        service.IsInstanceOfType(Peer) ? Peer
        : service == typeof(MemoryTrace) ? new MemoryTrace("engine")
        : Activator.CreateInstance(service)!;
}
