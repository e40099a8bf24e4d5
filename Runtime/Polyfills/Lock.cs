#if NET8_0
namespace System.Threading;

/// <summary>The lock of .NET 9, on a monitor. The compiler finds it by name for the <c>lock</c> statement.</summary>
internal sealed class Lock
{
    private readonly object _monitor = new();

    public Scope EnterScope()
    {
        Monitor.Enter(_monitor);
        return new Scope(_monitor);
    }

    public readonly ref struct Scope(object monitor)
    {
        public void Dispose() => Monitor.Exit(monitor);
    }
}
#endif
