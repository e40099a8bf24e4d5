namespace MemTrace.Benchmarks;

/// <summary>What a registration costs: to make it, and then in each young collection.</summary>
internal static class WatchTable
{
    private const int Owners = 200_000;
    private const int YoungCollections = 25;

    // The first is the baseline. Each returns what must stay alive for the registration to last.
    private static readonly Dictionary<string, Func<MemoryTrace, Owner, object>> s_contenders = new()
    {
        ["`WeakReference`"] = (_, owner) => new WeakReference(owner),
        ["`Watch`, with a function that captures nothing"] = (node, owner) =>
            node.Watch(owner, static self => self.Field),
        ["`Watch`, with a function that captures"] = (node, owner) => node.Watch(owner, _ => owner.Field),
        ["`Watch(collection)`"] = (node, owner) => node.Watch(owner),
    };

    public static void Print()
    {
        Cost[][] rounds = Rounds.Run([.. s_contenders.Values], Measure);
        Console.WriteLine(
            $"| {Owners:N0} owners | Registration, ns | Against the first row | Young collection, ms | Against the first row |"
        );
        Console.WriteLine("|---|---:|---:|---:|---:|");
        foreach ((int row, string name) in s_contenders.Keys.Index())
        {
            Console.WriteLine(
                $"| {name} | {rounds.Median(round => round[row].Registering.TotalNanoseconds) / Owners:N0} "
                    + $"| {rounds.Ratio(round => round[row].Registering / round[0].Registering)} "
                    + $"| {rounds.Median(round => round[row].YoungPause.TotalMilliseconds):F2} "
                    + $"| {rounds.Ratio(round => round[row].YoungPause / round[0].YoungPause)} |"
            );
        }
    }

    private static Cost Measure(Func<MemoryTrace, Owner, object> register)
    {
        // The last contender's handles are freed by finalizers.
        GC.WaitForPendingFinalizers();
        Owner[] owners = [.. Enumerable.Range(0, Owners).Select(_ => new Owner(Field: null))];
        MemoryTrace node = new MemoryTrace("root").Child("field");
        TimeSpan start = Environment.CpuUsage.TotalTime;
        object[] registrations = Array.ConvertAll(owners, owner => register(node, owner));
        TimeSpan registering = Environment.CpuUsage.TotalTime - start;

        GC.Collect();
        GC.Collect();
        TimeSpan youngPause = Enumerable.Range(0, YoungCollections).Min(_ => TimeYoungCollection());
        GC.KeepAlive((node, owners, registrations));
        return new Cost(registering, youngPause);
    }

    private static TimeSpan TimeYoungCollection()
    {
        TimeSpan before = GC.GetTotalPauseDuration();
        GC.Collect(0);
        return GC.GetTotalPauseDuration() - before;
    }

    private sealed record Owner(object? Field);

    private readonly record struct Cost(TimeSpan Registering, TimeSpan YoungPause);
}
