namespace MemTrace.Tests.Subject;

/// <summary>A program that keeps its data in the variables of a lambda.</summary>
public sealed class Endpoints
{
    public Endpoints()
    {
        byte[] page = new byte[100_000];
        Page = _ => GC.KeepAlive(page);
    }

    /// <summary>Stands for a host that only a static field leads to.</summary>
    public static object? Registered { get; set; }

    public Action<object> Page { get; }

    public static Action<object> MapUploads()
    {
        List<object> uploads = [];
        return upload => uploads.Add(upload);
    }

    public static Action<object> MapOrders(Broker broker) => order => broker.Poison((byte[])order);
}
