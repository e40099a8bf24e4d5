using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Benchmarks;

/// <summary>Calls of the traced cache beside those of the plain one.</summary>
internal static class SpeedTable
{
    private const int Calls = 200_000;

    public static void Print()
    {
        Console.WriteLine($"Processor time of a call, with its collections. The median of {Rounds.Count} rounds.\n");
        Console.WriteLine("| Call | Entries | Plain, ns | Traced, ns | Ratio |\n|---|---:|---:|---:|---:|");
        foreach (int entries in (int[])[10_000, 1_000_000])
        {
            string[] keys = [.. Enumerable.Range(0, 2 * entries).Select(number => $"user:{number:D8}")];
            using Contender plain = new(isTraced: false, keys),
                traced = new(isTraced: true, keys);
            Contender[] both = [plain, traced];
            PrintRow("`Get`", both, one => one.Get());
            PrintRow("`Set`, a short string", both, one => one.Replace("value"));

            traced.Root.LimitBytes = traced.Root.TotalBytes;
            PrintRow("`Set` of a new key at the limit", both, one => one.AddAtLimit("value"));
            PrintRow("`Get` at the limit", both, one => one.Get());

            traced.Root.LimitBytes = long.MaxValue;
            PrintRow("`Set`, a new array of 256 bytes", both, one => one.Replace(new byte[256]));
            PrintRow("`Set`, a new record with two strings", both, one => one.Replace(ValueKinds.NewRow(1)));

            Array.ForEach(both, one => one.Fill(() => ValueKinds.NewRow(1)));
            traced.Root.LimitBytes = traced.Root.TotalBytes;
            PrintRow("`Set` of a new key and record at the limit", both, one => one.AddAtLimit(ValueKinds.NewRow(1)));
        }
    }

    private static void PrintRow(string name, Contender[] both, Action<Contender> call)
    {
        // The first calls run code that is not yet optimized.
        Array.ForEach(both, contender => Time(contender, call));
        double[][] rounds = Rounds.Run(both, contender => Time(contender, call));
        Console.WriteLine(
            $"| {name} | {both[0].Entries:N0} | {rounds.Median(round => round[0]):N0} | {rounds.Median(round => round[1]):N0} "
                + $"| {rounds.Ratio(round => round[1] / round[0])} |"
        );
    }

    private static double Time(Contender contender, Action<Contender> call)
    {
        TimeSpan before = Environment.CpuUsage.TotalTime;
        for (int calls = 0; calls < Calls; calls++)
            call(contender);
        return (Environment.CpuUsage.TotalTime - before).TotalNanoseconds / Calls;
    }

    /// <summary>A cache that holds a moving window of half of the keys.</summary>
    private sealed class Contender : IDisposable
    {
        private readonly CacheHost _host;
        private readonly string[] _keys;
        private readonly bool _isTraced;
        private readonly Random _random = new(1);
        private int _oldest;

        public Contender(bool isTraced, string[] keys)
        {
            (_host, _keys, _isTraced) = (new CacheHost(isTraced, long.MaxValue), keys, isTraced);
            Fill(() => "value");
        }

        public int Entries => _keys.Length / 2;

        public MemoryTrace Root => _host.Root;

        public void Fill(Func<object> create)
        {
            ((MemoryCache)_host.Cache).Clear();
            for (int offset = 0; offset < Entries; offset++)
                _host.Cache.Set(KeyAt(offset), create());
        }

        public void Get() => _host.Cache.TryGetValue(KeyAt(_random.Next(Entries)), out _);

        public void Replace(object value) => _host.Cache.Set(KeyAt(_random.Next(Entries)), value);

        // With SizeLimit, the plain cache would drop the new entry. So it removes its oldest key, which needs no search.
        public void AddAtLimit(object value)
        {
            if (!_isTraced)
                _host.Cache.Remove(KeyAt(0));
            _host.Cache.Set(KeyAt(Entries), value);
            _oldest++;
        }

        public void Dispose() => _host.Dispose();

        private string KeyAt(int offset) => _keys[(_oldest + offset) % _keys.Length];
    }
}
