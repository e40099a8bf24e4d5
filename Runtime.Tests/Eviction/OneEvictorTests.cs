namespace MemTrace.Tests.Eviction;

public sealed class OneEvictorTests
{
    [Fact]
    public void MustRejectAndAReservation_AdmitTheSameSizes_AndEvictNothingInVain()
    {
        (int seeds, int admitted, int refused) = (LongTests.Scale(2000), 0, 0);
        for (int seed = 0; seed < seeds; seed++)
        {
            Outcome reserved = Ask(seed, (root, _, bytes) =>
                root.TryReserve(bytes, out MemoryReservation? _) || root.TryReserve(bytes, out MemoryReservation? _)
            );
            Outcome guarded = Ask(seed, (_, pressure, bytes) => !pressure.MustReject(bytes));

            Assert.Equal((seed, reserved), (seed, guarded));
            Assert.False(guarded is { IsAdmitted: false, HasEvicted: true }, $"Seed {seed} evicts in vain.");
            admitted += guarded.IsAdmitted && guarded.HasEvicted ? 1 : 0;
            refused += guarded.IsAdmitted ? 0 : 1;
        }

        Assert.InRange(Math.Min(admitted, refused), seeds / 10, seeds);
    }

    // The entries differ widely in size, and only some are persisted.
    private static Outcome Ask(int seed, Func<MemoryTrace, MemoryPressure, long, bool> admits)
    {
        var random = new Random(seed);
        var root = new MemoryTrace("store");
        var pressure = new MemoryPressure(new TraceMemoryUsage(root));
        for (int group = random.Next(1, 4); group > 0; group--)
        {
            var cache = new EntryCache(root.Child($"{group}"));
            pressure.Register(cache);
            for (int index = 1, last = random.Next(1, 20); index <= last; index++)
                cache.Append([new LogEntry(index, 1, 0, new byte[1 << random.Next(15)])]);
            cache.MarkPersisted(random.NextInt64(cache.LastIndex + 1));
        }

        root.LimitBytes = root.TotalBytes + 100;
        return new(admits(root, pressure, random.NextInt64(root.TotalBytes)), pressure.Evictions > 0);
    }

    private sealed record Outcome(bool IsAdmitted, bool HasEvicted);
}
