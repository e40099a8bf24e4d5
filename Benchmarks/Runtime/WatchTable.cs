using System.Runtime.CompilerServices;

namespace MemTrace.Benchmarks;

/// <summary>The processor time to register a watched field, and to read it.</summary>
internal static class WatchTable
{
    private const int Owners = 100_000;
    private const int MostElements = 1_000_000;

    public static void Print()
    {
        double[][] adds = Rounds.Run<Func<Action<object>>, double>([NewWeakTable, NewTrace], create =>
            Register(create())
        );
        Console.WriteLine($"Watch: a registration takes {adds.Median(round => round[1]):N0} ns.");
        Console.WriteLine($"Against ConditionalWeakTable.Add: {adds.Ratio(round => round[1] / round[0])}\n");

        int[] counts = [1000, 10_000, 100_000, MostElements];
        Reading[][] rounds = Rounds.Run(counts, Read);
        Console.WriteLine("| Arrays in a list | Reading, ms | Against the row above | First reading allocates, MiB |");
        Console.WriteLine("|---:|---:|---:|---:|");
        for (int row = 0; row < counts.Length; row++)
        {
            string growth =
                row == 0 ? "" : rounds.Ratio(round => round[row].Milliseconds / round[row - 1].Milliseconds);
            double time = rounds.Median(round => round[row].Milliseconds);
            double scratch = rounds.Median(round => round[row].ScratchBytes) / (1 << 20);
            Console.WriteLine($"| {counts[row]:N0} | {time:F2} | {growth} | {scratch:F2} |");
        }
    }

    private static Action<object> NewWeakTable()
    {
        ConditionalWeakTable<object, object> table = [];
        return owner => table.Add(owner, "");
    }

    private static Action<object> NewTrace()
    {
        MemoryTrace node = new MemoryTrace("root").Child("field");
        return owner => node.Watch(owner, static self => self);
    }

    private static double Register(Action<object> add)
    {
        object[] owners = [.. Enumerable.Range(0, Owners).Select(_ => new object())];

        // The last contender's handles are freed by a finalizer.
        GC.WaitForPendingFinalizers();
        TimeSpan start = Environment.CpuUsage.TotalTime;
        Array.ForEach(owners, add);
        return (Environment.CpuUsage.TotalTime - start).TotalNanoseconds / Owners;
    }

    private static Reading Read(int count)
    {
        List<byte[]> items = [.. Enumerable.Range(0, count).Select(_ => new byte[64])];
        var root = new MemoryTrace("root");
        using IDisposable watch = root.Watch(root, _ => items);
        long before = GC.GetAllocatedBytesForCurrentThread();
        root.Measure();
        long scratch = GC.GetAllocatedBytesForCurrentThread() - before;

        int repeats = MostElements / count;
        TimeSpan start = Environment.CpuUsage.TotalTime;
        for (int repeat = 0; repeat < repeats; repeat++)
            root.Measure();
        return new Reading((Environment.CpuUsage.TotalTime - start).TotalMilliseconds / repeats, scratch);
    }

    private readonly record struct Reading(double Milliseconds, long ScratchBytes);
}
