namespace MemTrace.Tests.Eviction;

public sealed class ForecastTests
{
    [Theory]
    [InlineData(PayloadPolicy.Share)]
    [InlineData(PayloadPolicy.Copy)]
    [InlineData(PayloadPolicy.Own)]
    public void KeptForecast_IsWhatEvictionFrees_ToTheByte(PayloadPolicy policy)
    {
        for (int seed = 0; seed < LongTests.Scale(4000); seed++)
        {
            var random = new Random(seed);
            MemoryTrace group = new MemoryTrace("store").Child("group");
            group.LimitBytes = long.MaxValue;
            using var cache = new EntryCache(group, new() { PayloadPolicy = policy });
            new MemoryPressure(new TraceMemoryUsage(group)).Register(cache);
            (List<CachedEntries> copies, byte[] slab, long forecast) = ([], new byte[500], 0);
            for (int steps = random.Next(60); steps > 0; steps--)
            {
                Change(cache, copies, slab, random);
                if (steps == 1 || random.Next(3) == 0)
                    forecast = group.Own.Quotas[0].Caches!.Forecast();
            }

            (long before, long unpersisted) = (group.TotalBytes, group.FindCaches()[0].UnpersistedBytes);
            cache.Evict(random.Next(2) == 0 ? EvictionScope.Half : EvictionScope.All);
            cache.Evict(EvictionScope.All);

            MemoryParts left = group.GetStatistics().Parts;
            Assert.Equal((seed, before - group.TotalBytes, left.Resident + left.Shared), (seed, forecast, unpersisted));
        }
    }

    private static void Change(EntryCache cache, List<CachedEntries> copies, byte[] slab, Random random)
    {
        long index = random.NextInt64(cache.FirstIndex, cache.LastIndex + 1);
        CachedEntries? copy = copies.Count == 0 ? null : copies[random.Next(copies.Count)];
        switch (cache.Count == 0 ? -1 : random.Next(14))
        {
            case 0:
                cache.MarkPersisted(index);
                break;
            case 1:
                cache.CompactTo(index);
                break;
            case 2:
                cache.TruncateFrom(index);
                break;
            case 3 or 4:
                copies.Add(cache.CopyRange(index, cache.LastIndex + 1, maxBytes: 300));
                break;
            case 5 or 6 when copy is { IsReported: false }:
                random.GetItems([cache.Trace, cache.Trace.Child("inside"), cache.Trace.Parent!], 1)[0].Report(copy);
                break;
            case 7 when copy is not null:
                copies.Remove(copy);
                copy.Dispose();
                break;
            default:
                cache.Append([new LogEntry(cache.LastIndex + 1, 1, 0, Payload(), Payload())]);
                break;
        }

        Memory<byte> Payload() => random.Next(5) == 0 ? slab.AsMemory(1, 9) : new byte[50 * random.Next(3)];
    }
}
