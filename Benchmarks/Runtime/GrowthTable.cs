namespace MemTrace.Benchmarks;

/// <summary>The processor time of a measurement of growth against that of one recount. Its work takes next to none.</summary>
internal static class GrowthTable
{
    // A small heap is measured several times, because the clock is coarse.
    private const int ObjectsInARound = 1_000_000;

    public static Dictionary<string, (int Objects, Func<int, object> Create)> Heaps { get; } =
        new()
        {
            ["`Dictionary` of arrays"] = (3_000_000, objects =>
                Enumerable.Range(0, objects).ToDictionary(key => key, _ => new byte[24])
            ),
            ["Small lists"] = (3_000_000, objects =>
                Enumerable.Range(0, objects / 2).Select(key => new List<int> { key }).ToArray()
            ),
            ["Lists of 900 types"] = (30_000, NewListsOfManyTypes),
        };

    public static void Print()
    {
        Console.WriteLine(
            "| Heap | Objects | Recount, ms | Steady work ÷ a recount | A leak and a drift ÷ a recount |"
        );
        Console.WriteLine("|---|---:|---:|---:|---:|");
        foreach ((string name, (int objects, Func<int, object> create)) in Heaps)
        {
            var service = new Service(create(objects), []);
            Action<MemoryTrace>[] contenders =
            [
                trace => trace.Recount(service),
                trace => trace.MeasureGrowth(() => { }, service).ThrowIfGrowing(),
                trace => MeasureFaults(trace, service),
            ];

            // The first calls compile a reader for each type.
            Array.ForEach(contenders, contender => Time(contender, calls: 1));
            int calls = CallsInARound(objects);
            TimeSpan[][] rounds = Rounds.Run(contenders, contender => Time(contender, calls));
            Console.WriteLine(
                $"| {name} | {objects:N0} | {rounds.Median(round => round[0].TotalMilliseconds):N0} "
                    + $"| {rounds.Ratio(round => round[1] / round[0])} | {rounds.Ratio(round => round[2] / round[0])} |"
            );
        }
    }

    public static int CallsInARound(int objects) => Math.Clamp(ObjectsInARound / objects, 1, 5);

    private static void MeasureFaults(MemoryTrace trace, Service service)
    {
        MemoryGrowth growth = trace.MeasureGrowth(
            () =>
            {
                service.Leaked.Add(new object());
                trace.Add(1000);
            },
            service
        );
        if (growth is not { Holders.Count: 1, DriftBytesPerRun: > 0 })
            throw new InvalidOperationException($"A fault was missed. {growth}");
    }

    // A small heap with many types costs most, as the services of a web host do.
    private static object[] NewListsOfManyTypes(int objects)
    {
        Type[] elements = [.. Enumerable.Range(1, 30).Select(rank => typeof(int).MakeArrayType(rank))];
        Type[] lists =
        [
            .. from first in elements
            from second in elements
            select typeof(List<>).MakeGenericType(typeof(Tuple<,>).MakeGenericType(first, second)),
        ];
        return
        [
            .. Enumerable.Range(0, objects / 2).Select(at => Activator.CreateInstance(lists[at % lists.Length], 4)!),
        ];
    }

    private static TimeSpan Time(Action<MemoryTrace> contender, int calls) =>
        Rounds.CpuTimeOf(() => contender(new MemoryTrace("root")), calls);

    private sealed record Service(object Items, List<object> Leaked);
}
