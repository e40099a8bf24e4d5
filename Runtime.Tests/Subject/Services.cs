namespace MemTrace.Tests.Subject;

/// <summary>Stands for a host's container.</summary>
public sealed class Services(List<object> all) : IServiceProvider
{
    public List<object> All => all;

    public object? GetService(Type serviceType) => all.Find(serviceType.IsInstanceOfType);
}
