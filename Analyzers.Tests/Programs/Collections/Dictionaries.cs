namespace DictionarySameKey_OtherKey.Correct
{
    public sealed class ByShard
    {
        public void Run(Cache cache, Trace trace)
        {
            var shards = new Dictionary<int, Batch>();
            shards[0] = cache.Take(0, 10);
            shards[1] = cache.Take(10, 20);
            foreach (var batch in shards.Values)
                trace.Report(batch);
        }
    }
}

namespace DictionarySameKey_Overwritten.Faulty
{
    public sealed class ByShard
    {
        public void Run(Cache cache, Trace trace)
        {
            var shards = new Dictionary<int, Batch>();
            shards[0] = cache.Take(0, 10); // MT1001
            shards[0] = cache.Take(10, 20);
            foreach (var batch in shards.Values)
                trace.Report(batch);
        }
    }
}

namespace SortedDictionaryPairs.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var map = new SortedDictionary<long, Batch> { [1] = cache.Take(1, 2), [2] = cache.Take(2, 3) };
            foreach (var pair in map)
                trace.Report(pair.Value);
        }
    }
}

namespace SortedDictionarySameKey.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var map = new SortedDictionary<long, Batch> { [1] = cache.Take(1, 2), [1] = cache.Take(2, 3) }; // MT1001
            foreach (var pair in map)
                trace.Report(pair.Value);
        }
    }
}

namespace MemoInDictionary_ReportedWhenMade.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        private readonly Dictionary<long, Batch> _memo = [];

        public int At(long at)
        {
            if (!_memo.TryGetValue(at, out var batch))
            {
                batch = cache.Take(at, at + 1);
                trace.Report(batch);
                _memo.Add(at, batch);
            }
            return batch.Count;
        }
    }
}

namespace MemoInDictionary_NeverReported.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        private readonly Dictionary<long, Batch> _memo = [];

        public int At(long at)
        {
            if (!_memo.TryGetValue(at, out var batch))
            {
                batch = cache.Take(at, at + 1); // MT1001
                _memo.Add(at, batch);
            }
            return batch.Count;
        }
    }
}

namespace Groups_EveryGroupReleased.Correct
{
    public class C(Cache cache)
    {
        public int M(string[] topics)
        {
            var byTopic = new Dictionary<string, List<Lease>>();
            foreach (var topic in topics)
            {
                if (!byTopic.TryGetValue(topic, out var list))
                    byTopic[topic] = list = new List<Lease>();
                list.Add(cache.RentReported());
            }
            foreach (var list in byTopic.Values)
            foreach (var lease in list)
                lease.Dispose();
            return byTopic.Count;
        }
    }
}

namespace Groups_FirstOfEachGroupReleased.Faulty
{
    public class C(Cache cache)
    {
        public int M(string[] topics)
        {
            var byTopic = new Dictionary<string, List<Lease>>();
            foreach (var topic in topics)
            {
                if (!byTopic.TryGetValue(topic, out var list))
                    byTopic[topic] = list = new List<Lease>();
                list.Add(cache.RentReported()); // MT2001
            }
            foreach (var list in byTopic.Values)
                list[0].Dispose();
            return byTopic.Count;
        }
    }
}

namespace DictSelectValues.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var map = new Dictionary<long, Batch>();
            for (var i = 0; i < n; i++)
                map.Add(i, cache.Take(i, i + 1));
            trace.Add(map.Sum(p => p.Value.TotalBytes)); // MT1009
        }
    }
}

namespace DictSumKeys.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var map = new Dictionary<long, Batch>();
            for (var i = 0; i < n; i++)
                map.Add(i, cache.Take(i, i + 1)); // MT1001
            Console.WriteLine(map.Sum(p => p.Key));
        }
    }
}

namespace Dictionary_DuplicateReported.Correct
{
    class ByTerm(Cache cache, Trace trace)
    {
        public int Group(long[] indexes)
        {
            var byTerm = new Dictionary<long, Batch>();
            foreach (var index in indexes)
            {
                var batch = cache.Take(index, index + 1);
                if (!byTerm.TryAdd(index / 100, batch))
                    trace.Report(batch);
            }
            foreach (var (_, batch) in byTerm)
                trace.Report(batch);
            return byTerm.Count;
        }
    }
}

namespace Dictionary_DuplicateDropped.Faulty
{
    class ByTerm(Cache cache, Trace trace)
    {
        public int Group(long[] indexes)
        {
            var byTerm = new Dictionary<long, Batch>();
            foreach (var index in indexes)
            {
                var batch = cache.Take(index, index + 1); // MT1002
                byTerm.TryAdd(index / 100, batch);
            }
            foreach (var (_, batch) in byTerm)
                trace.Report(batch);
            return byTerm.Count;
        }
    }
}

namespace DictionaryKeyOverwritten_ReportedBefore.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            var d = new Dictionary<string, Batch>();
            d["a"] = cache.Take();
            trace.Report(d["a"]);
            d["a"] = cache.Take();
            trace.Report(d["a"]);
        }
    }
}

namespace DictionaryKeyOverwritten.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            var d = new Dictionary<string, Batch>();
            d["a"] = cache.Take(); // MT1001
            d["a"] = cache.Take();
            trace.Report(d["a"]);
        }
    }
}

namespace DictionaryCollectionOfLeases_ValuesDisposed.Correct
{
    public sealed class LeaseMap
    {
        public void Run(Cache cache, Trace trace)
        {
            var leases = new Dictionary<string, Lease>();
            leases["left"] = cache.Rent();
            leases["right"] = cache.Rent();
            foreach (var lease in leases.Values)
                trace.Report(lease);
            foreach (var (side, lease) in leases)
                lease.Dispose();
        }
    }
}

namespace DictionaryCollectionOfLeases_ValuesNotDisposed.Faulty
{
    public sealed class LeaseMap
    {
        public void Run(Cache cache, Trace trace)
        {
            var leases = new Dictionary<string, Lease>();
            leases["left"] = cache.Rent(); // MT2001
            leases["right"] = cache.Rent(); // MT2001
            foreach (var lease in leases.Values)
                trace.Report(lease);
            foreach (var (side, lease) in leases)
                Console.WriteLine(side);
        }
    }
}

namespace Dictionary_DeconstructedPairsReported.Correct
{
    class RegionScan(Cache cache, Trace trace)
    {
        public void Scan(IEnumerable<long> regions)
        {
            var byRegion = new Dictionary<long, Batch>();
            foreach (var region in regions)
                byRegion.Add(region, cache.Take(region, region + 64));

            foreach (var (region, batch) in byRegion)
            {
                trace.Report(batch);
                Console.WriteLine($"{region}: {batch.Count}");
            }
        }
    }
}

namespace Dictionary_OnlyKeptRegionsReported.Faulty
{
    class RegionScan(Cache cache, Trace trace)
    {
        public void Scan(IEnumerable<long> regions, HashSet<long> leaders)
        {
            var byRegion = new Dictionary<long, Batch>();
            foreach (var region in regions)
                byRegion.Add(region, cache.Take(region, region + 64)); // MT1002

            foreach (var (region, batch) in byRegion)
            {
                if (!leaders.Contains(region))
                    continue;
                trace.Report(batch);
                Console.WriteLine($"{region}: {batch.Count}");
            }
        }
    }
}

namespace KeysLoop_ReportsByKey.Correct
{
    public sealed class ByTopic
    {
        public void Run(Cache cache, Trace trace)
        {
            var topics = new Dictionary<string, Batch> { ["orders"] = cache.Take(0, 1), ["users"] = cache.Take(1, 2) };
            foreach (var topic in topics.Keys)
                trace.Report(topics[topic]);
        }
    }
}

namespace KeysLoop_CountsValues.Faulty
{
    public sealed class ByTopic
    {
        public void Run(Cache cache, Trace trace)
        {
            var topics = new Dictionary<string, Batch> { ["orders"] = cache.Take(0, 1), ["users"] = cache.Take(1, 2) }; // MT1001, MT1001
            foreach (var topic in topics.Keys)
                Console.WriteLine(topics[topic].Count);
        }
    }
}

namespace RegionGroups_PausedRegionSkippedAfterReport.Correct
{
    sealed class ApplyRound(Cache cache, Trace trace)
    {
        private readonly HashSet<long> _paused = new();
        private long _applied;

        public int Run(IReadOnlyList<(long Region, long First, long End)> ranges)
        {
            var byRegion = new Dictionary<long, List<Batch>>();
            foreach (var (region, first, end) in ranges)
            {
                if (!byRegion.TryGetValue(region, out var list))
                {
                    list = new List<Batch>();
                    byRegion.Add(region, list);
                }
                list.Add(cache.Take(first, end));
            }

            var regions = 0;
            foreach (var (region, list) in byRegion)
            {
                foreach (var batch in list)
                    trace.Report(batch);
                if (_paused.Contains(region))
                    continue;
                foreach (var batch in list)
                    Apply(batch);
                regions++;
            }
            return regions;
        }

        private void Apply(Batch batch) => _applied += batch.Count;
    }
}

namespace RegionGroups_PausedRegionSkippedFirst.Faulty
{
    sealed class ApplyRound(Cache cache, Trace trace)
    {
        private readonly HashSet<long> _paused = new();
        private long _applied;

        public int Run(IReadOnlyList<(long Region, long First, long End)> ranges)
        {
            var byRegion = new Dictionary<long, List<Batch>>();
            foreach (var (region, first, end) in ranges)
            {
                if (!byRegion.TryGetValue(region, out var list))
                {
                    list = new List<Batch>();
                    byRegion.Add(region, list);
                }
                list.Add(cache.Take(first, end)); // MT1002
            }

            var regions = 0;
            foreach (var (region, list) in byRegion)
            {
                if (_paused.Contains(region))
                    continue;
                foreach (var batch in list)
                    trace.Report(batch);
                foreach (var batch in list)
                    Apply(batch);
                regions++;
            }
            return regions;
        }

        private void Apply(Batch batch) => _applied += batch.Count;
    }
}

namespace DictionaryInitializer_ValuesReported.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            var byName = new Dictionary<string, Batch> { ["a"] = cache.Take(0, 1), ["b"] = cache.Take(1, 2) };
            foreach (var (_, b) in byName)
                trace.Report(b);
        }
    }
}

namespace DictionaryInitializer_OneKeyReported.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            var byName = new Dictionary<string, Batch> { ["a"] = cache.Take(0, 1), ["b"] = cache.Take(1, 2) }; // MT1001
            trace.Report(byName["a"]);
        }
    }
}

namespace HandlersInDictionary.Correct
{
    class Handlers
    {
        private readonly Dictionary<string, Action<Batch>> _handlers;

        public Handlers(Trace trace, Sink sink) => _handlers = new() { ["report"] = trace.Report, ["own"] = sink.Own };

        public void Handle(string kind, Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (!_handlers.ContainsKey(kind))
                Sink.Use(kind);
            trace.Report(batch);
        }
    }
}

namespace HandlersInDictionary.Faulty
{
    class Handlers
    {
        private readonly Dictionary<string, Action<Batch>> _handlers;

        public Handlers(Trace trace, Sink sink) => _handlers = new() { ["report"] = trace.Report, ["own"] = sink.Own };

        public void Handle(string kind, Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (!_handlers.ContainsKey(kind))
                Sink.Use(kind);
            else
                _handlers[kind](batch); // MT5001
        }
    }
}

namespace BatchPerKeyLoop_NoneMissing.Correct
{
    public sealed class Matching
    {
        public void Run(Cache cache, Trace trace, IReadOnlyCollection<int> acked)
        {
            var sent = new Dictionary<int, Batch>();
            for (var id = 0; id < 8; id++)
                sent[id] = cache.Take(id, id + 1);
            foreach (var id in acked)
                if (sent.Remove(id, out var batch))
                    trace.Report(batch);
            foreach (var late in sent.Values)
                trace.Report(late);
        }
    }
}

namespace BatchPerKeyLoop_SkipsMissing.Faulty
{
    public sealed class Matching
    {
        public void Run(Cache cache, Trace trace, IReadOnlyCollection<int> acked)
        {
            var sent = new Dictionary<int, Batch>();
            for (var id = 0; id < 8; id++)
                sent[id] = cache.Take(id, id + 1); // MT1002
            foreach (var id in acked)
                if (sent.Remove(id, out var batch))
                    trace.Report(batch);
        }
    }
}

namespace FuncDictionary_TakersByName.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(string name)
        {
            var sources = new Dictionary<string, Func<Batch>>
            {
                ["new"] = cache.Take,
                ["old"] = () => cache.Take(0, 1),
            };
            if (sources.TryGetValue(name, out var take))
                trace.Report(take());
        }
    }
}

namespace FuncDictionary_TakersByName.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M(string name)
        {
            var sources = new Dictionary<string, Func<Batch>>
            {
                ["new"] = cache.Take,
                ["old"] = () => cache.Take(0, 1),
            };
            return sources.TryGetValue(name, out var take) ? take().Count : 0; // MT1001
        }
    }
}
