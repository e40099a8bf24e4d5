namespace MemTrace.Tests.Subject;

/// <summary>Replaces all of a cache many times, beside readings that a long list makes slow. It needs half of a heap of 256 MB.</summary>
internal static class TurnoverRun
{
    private const int Pages = 4000;

    public static void Print()
    {
        // Strings in objects, because no kind of value may stay alive for the walk's sake.
        Link[] pages = [.. Enumerable.Range(0, Pages).Select(_ => NewPage())];
        Link? order = null;
        for (int count = 0; count < 1_000_000; count++)
            order = new Link(order);
        object[] roots = [pages, order!];
        long live = GC.GetTotalMemory(forceFullCollection: true);
        var trace = new MemoryTrace("root");
        using IDisposable watch = trace.WatchAll(roots);

        var writer = new Thread(() =>
        {
            for (int write = 0; write < 25 * Pages; write++)
                pages[write % Pages] = NewPage();
        });
        writer.Start();
        while (!writer.Join(0))
            trace.Measure();

        trace.Measure();
        Console.WriteLine($"incomplete at rest: {trace.LastRecount!.IsIncomplete}");
        Console.WriteLine(
            $"share of the heap: {(double)trace.TotalBytes / live:P0}".Replace(" %", "%", StringComparison.Ordinal)
        );
        GC.KeepAlive(roots);
    }

    private static Link NewPage() => new(new string('x', 12_000));

    private sealed record Link(object? Next);
}
