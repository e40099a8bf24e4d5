namespace MemTrace.Tests.Subject;

/// <summary>Recounts on one trace, while a fix has put a watch into <see cref="MemoryTrace.Default"/>.</summary>
internal static class DefaultWatchRun
{
    public static void Print()
    {
        var broker = new Broker();
        broker.Ready.Enqueue(new byte[100_000]);
        broker.Poison(new byte[100_000]);
        MemoryTrace.Default.Child("Broker.Ready").Watch(broker.Ready);
        try
        {
            new MemoryTrace("test").Recount(broker).ThrowIfUncounted();
        }
        catch (MemoryMismatchException mismatch)
        {
            Console.WriteLine(mismatch.Message);
        }
    }
}
