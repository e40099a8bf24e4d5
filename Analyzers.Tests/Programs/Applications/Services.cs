namespace Zipper_SummedByIndexInTry.Correct
{
    public sealed class Doc
    {
        public string Name { get; init; } = "";

        [MemoryBytes]
        public long Bytes { get; init; }
    }

    public interface IDocs
    {
        [TracksMemory]
        IReadOnlyList<Doc> Copy(string folder);
    }

    public interface IMemory
    {
        void Add([ReportsMemory] long bytes);
    }

    public sealed class Zipper(IDocs docs, IMemory memory, Action<string> add)
    {
        public bool Zip(string folder)
        {
            try
            {
                var all = docs.Copy(folder);
                long total = 0;
                for (var i = 0; i < all.Count; i++)
                    total += all[i].Bytes;
                memory.Add(total);
                foreach (var doc in all)
                    add(doc.Name);
                return true;
            }
            catch (IOException)
            {
                return false;
            }
        }
    }
}

namespace Zipper_SummedByIndexInTry_AddedLast.Faulty
{
    public sealed class Doc
    {
        public string Name { get; init; } = "";

        [MemoryBytes]
        public long Bytes { get; init; }
    }

    public interface IDocs
    {
        [TracksMemory]
        IReadOnlyList<Doc> Copy(string folder);
    }

    public interface IMemory
    {
        void Add([ReportsMemory] long bytes);
    }

    public sealed class Zipper(IDocs docs, IMemory memory, Action<string> add)
    {
        public bool Zip(string folder)
        {
            try
            {
                var all = docs.Copy(folder); // MT1002
                long total = 0;
                for (var i = 0; i < all.Count; i++)
                    total += all[i].Bytes;
                foreach (var doc in all)
                    add(doc.Name);
                memory.Add(total);
                return true;
            }
            catch (IOException)
            {
                return false;
            }
        }
    }
}

namespace LeaseReader.Correct
{
    class LeaseReader(Cache cache, Trace trace, Stream target)
    {
        private int _failures;

        public async Task<long> CopyAllAsync(IEnumerable<int> shards, CancellationToken ct)
        {
            var order = new List<int>();
            order.AddRange(shards.Distinct());
            order.Sort((a, b) => b.CompareTo(a));
            long copied = 0;
            foreach (var shard in order)
            {
                var lease = await cache.RentAsync();
                trace.Report(lease);
                try
                {
                    if (lease.IsEmpty)
                        continue;
                    await target.WriteAsync(new byte[lease.Count], ct);
                    copied += lease.TotalBytes;
                }
                catch (IOException) when (_failures++ < shard)
                {
                    await Task.Delay(10, ct);
                }
                finally
                {
                    lease.Dispose();
                }
            }
            return copied;
        }
    }
}

namespace LeaseReader_KeptWhenWriteFails.Faulty
{
    class LeaseReader(Cache cache, Trace trace, Stream target)
    {
        private int _failures;

        public async Task<long> CopyAllAsync(IEnumerable<int> shards, CancellationToken ct)
        {
            var order = new List<int>();
            order.AddRange(shards.Distinct());
            order.Sort((a, b) => b.CompareTo(a));
            long copied = 0;
            foreach (var shard in order)
            {
                var lease = await cache.RentAsync(); // MT2001
                trace.Report(lease);
                try
                {
                    if (lease.IsEmpty)
                        continue;
                    await target.WriteAsync(new byte[lease.Count], ct);
                    copied += lease.TotalBytes;
                    lease.Dispose();
                }
                catch (IOException) when (_failures++ < shard)
                {
                    await Task.Delay(10, ct);
                }
            }
            return copied;
        }
    }
}

namespace CacheWarmer.Correct
{
    class CacheWarmer(Cache cache, Trace trace, Func<long, Task<bool>> isHot)
    {
        public async Task<int> WarmAsync(IReadOnlyCollection<long> regions, CancellationToken ct)
        {
            var pending = new Queue<long>(regions);
            var warmed = 0;
            var deferred = 0;
            while (pending.Count > 0 && !ct.IsCancellationRequested)
            {
                var region = pending.Dequeue();
                if (!await isHot(region))
                {
                    if (++deferred > regions.Count)
                        break;
                    pending.Enqueue(region);
                    continue;
                }
                var batch = cache.Take(region, region + 1);
                trace.Report(batch);
                if (batch.Count == 0)
                    continue;
                await Task.Run(() => Touch(batch), ct);
                warmed++;
            }
            return warmed;
        }

        private static long Touch(Batch batch)
        {
            var sum = 0L;
            foreach (var record in batch)
                sum += record.Term;
            return sum;
        }
    }
}

namespace CacheWarmer_NeverReported.Faulty
{
    class CacheWarmer(Cache cache, Trace trace, Func<long, Task<bool>> isHot)
    {
        public async Task<int> WarmAsync(IReadOnlyCollection<long> regions, CancellationToken ct)
        {
            var pending = new Queue<long>(regions);
            var warmed = 0;
            var deferred = 0;
            while (pending.Count > 0 && !ct.IsCancellationRequested)
            {
                var region = pending.Dequeue();
                if (!await isHot(region))
                {
                    if (++deferred > regions.Count)
                        break;
                    pending.Enqueue(region);
                    continue;
                }
                var batch = cache.Take(region, region + 1); // MT1001
                if (batch.Count == 0)
                    continue;
                await Task.Run(() => Touch(batch), ct);
                warmed++;
            }
            return warmed;
        }

        private static long Touch(Batch batch)
        {
            var sum = 0L;
            foreach (var record in batch)
                sum += record.Term;
            return sum;
        }
    }
}

namespace Rates_StatsObjectOfWorker.Correct
{
    public sealed class Quote
    {
        public string Pair { get; init; } = "";
        public decimal Rate { get; init; }

        [MemoryBytes]
        public int Bytes { get; init; }
    }

    public interface IQuoteCache
    {
        [TracksMemory]
        Quote? Latest(string pair);
    }

    public interface IFxMemory
    {
        void Add([ReportsMemory] long bytes);
    }

    public sealed class WorkerStats
    {
        public long Quotes { get; private set; }
        public long Bytes { get; private set; }

        public void Seen(int bytes)
        {
            Quotes++;
            Bytes += bytes;
        }
    }

    public sealed class Converter(IQuoteCache quotes, IFxMemory memory)
    {
        private readonly WorkerStats _stats = new();

        public string Describe() => $"{_stats.Quotes} quotes, {_stats.Bytes} bytes";

        public decimal? Convert(decimal amount, string from, string to)
        {
            if (from == to)
                return amount;
            var quote = quotes.Latest(from + to);
            if (quote is null)
                return null;
            _stats.Seen(quote.Bytes);
            memory.Add(quote.Bytes);
            return quote.Rate == 0 ? null : amount * quote.Rate;
        }
    }
}

namespace Rates_StatsObjectOfWorker_StatsAdded.Faulty
{
    public sealed class Quote
    {
        public string Pair { get; init; } = "";
        public decimal Rate { get; init; }

        [MemoryBytes]
        public int Bytes { get; init; }
    }

    public interface IQuoteCache
    {
        [TracksMemory]
        Quote? Latest(string pair);
    }

    public interface IFxMemory
    {
        void Add([ReportsMemory] long bytes);
    }

    public sealed class WorkerStats
    {
        public long Quotes { get; private set; }
        public long Bytes { get; private set; }

        public void Seen(int bytes)
        {
            Quotes++;
            Bytes += bytes;
        }
    }

    public sealed class Converter(IQuoteCache quotes, IFxMemory memory)
    {
        private readonly WorkerStats _stats = new();

        public string Describe() => $"{_stats.Quotes} quotes, {_stats.Bytes} bytes";

        public decimal? Convert(decimal amount, string from, string to)
        {
            if (from == to)
                return amount;
            var quote = quotes.Latest(from + to);
            if (quote is null)
                return null;
            _stats.Seen(quote.Bytes);
            memory.Add(_stats.Bytes); // MT5001
            return quote.Rate == 0 ? null : amount * quote.Rate;
        }
    }
}

namespace OutboxWorker.Correct
{
    public sealed class OutboxPage
    {
        public IReadOnlyList<string> Events => [];
        public bool Last => false;

        [MemoryBytes]
        public long Bytes => 0;
    }

    public interface IOutbox
    {
        [TracksMemory]
        Task<OutboxPage> ReadAsync(long after, CancellationToken ct);
        Task AckAsync(long upTo);
    }

    public interface IPublisher
    {
        Task PublishAsync(string body, CancellationToken ct);
    }

    public interface ILogger
    {
        void Error(Exception e, string text);
    }

    public sealed class WorkerMemory
    {
        public void Add([ReportsMemory] long bytes) { }
    }

    public abstract class BackgroundService
    {
        protected abstract Task ExecuteAsync(CancellationToken stoppingToken);
    }

    public sealed class OutboxWorker(IOutbox outbox, IPublisher publisher, WorkerMemory memory, ILogger logger)
        : BackgroundService
    {
        private long _position;

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                try
                {
                    var page = await outbox.ReadAsync(_position, stoppingToken);
                    memory.Add(page.Bytes);
                    foreach (var body in page.Events)
                    {
                        await publisher.PublishAsync(body, stoppingToken);
                        _position++;
                    }
                    await outbox.AckAsync(_position);
                    if (page.Last)
                        await Task.Delay(TimeSpan.FromSeconds(1), stoppingToken);
                }
                catch (OperationCanceledException)
                {
                    break;
                }
                catch (Exception e)
                {
                    logger.Error(e, "outbox");
                    await Task.Delay(TimeSpan.FromSeconds(10), CancellationToken.None);
                }
            }
        }
    }
}

namespace OutboxWorker_CountedAfterPublishing.Faulty
{
    public sealed class OutboxPage
    {
        public IReadOnlyList<string> Events => [];
        public bool Last => false;

        [MemoryBytes]
        public long Bytes => 0;
    }

    public interface IOutbox
    {
        [TracksMemory]
        Task<OutboxPage> ReadAsync(long after, CancellationToken ct);
        Task AckAsync(long upTo);
    }

    public interface IPublisher
    {
        Task PublishAsync(string body, CancellationToken ct);
    }

    public interface ILogger
    {
        void Error(Exception e, string text);
    }

    public sealed class WorkerMemory
    {
        public void Add([ReportsMemory] long bytes) { }
    }

    public abstract class BackgroundService
    {
        protected abstract Task ExecuteAsync(CancellationToken stoppingToken);
    }

    public sealed class OutboxWorker(IOutbox outbox, IPublisher publisher, WorkerMemory memory, ILogger logger)
        : BackgroundService
    {
        private long _position;

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                try
                {
                    var page = await outbox.ReadAsync(_position, stoppingToken); // MT1002
                    foreach (var body in page.Events)
                    {
                        await publisher.PublishAsync(body, stoppingToken);
                        _position++;
                    }
                    await outbox.AckAsync(_position);
                    memory.Add(page.Bytes);
                    if (page.Last)
                        await Task.Delay(TimeSpan.FromSeconds(1), stoppingToken);
                }
                catch (OperationCanceledException)
                {
                    break;
                }
                catch (Exception e)
                {
                    logger.Error(e, "outbox");
                    await Task.Delay(TimeSpan.FromSeconds(10), CancellationToken.None);
                }
            }
        }
    }
}

namespace ImportWithOptions.Correct
{
    class Importer(Cache cache, Trace trace)
    {
        public sealed class Settings
        {
            public bool Verify { get; set; }
            public int Limit { get; set; }
            public Action<long>? Progress { get; set; }
        }

        public long Import(Action<Settings> configure, long first, long end)
        {
            var settings = new Settings { Verify = false, Limit = 1000 };
            configure(settings);
            long imported = 0;
            for (var at = first; at < end && imported < settings.Limit; at += 64)
            {
                var batch = cache.Take(at, Math.Min(end, at + 64));
                trace.Report(batch);
                imported += batch.Count;
                settings.Progress?.Invoke(imported);
            }
            if (settings.Verify)
            {
                var check = cache.Take(first, end);
                trace.Report(check);
                if (check.Count < imported)
                    throw new InvalidDataException($"{check.Count} of {imported}");
            }
            return imported;
        }
    }
}

namespace ImportWithOptions_CheckNeverReported.Faulty
{
    class Importer(Cache cache, Trace trace)
    {
        public sealed class Settings
        {
            public bool Verify { get; set; }
            public int Limit { get; set; }
            public Action<long>? Progress { get; set; }
        }

        public long Import(Action<Settings> configure, long first, long end)
        {
            var settings = new Settings { Verify = false, Limit = 1000 };
            configure(settings);
            long imported = 0;
            for (var at = first; at < end && imported < settings.Limit; at += 64)
            {
                var batch = cache.Take(at, Math.Min(end, at + 64));
                trace.Report(batch);
                imported += batch.Count;
                settings.Progress?.Invoke(imported);
            }
            if (settings.Verify)
            {
                var check = cache.Take(first, end); // MT1001
                if (check.Count < imported)
                    throw new InvalidDataException($"{check.Count} of {imported}");
            }
            return imported;
        }
    }
}

namespace Hosted_StopAndDispose.Late
{
    public interface IHostedService
    {
        Task StartAsync(CancellationToken ct);
        Task StopAsync(CancellationToken ct);
    }

    public sealed class Report
    {
        public string Title { get; init; } = "";
        public bool Draft { get; init; }

        [MemoryBytes]
        public long Bytes { get; init; }
    }

    public interface IReportCache
    {
        [TracksMemory]
        Report Render(string title);
    }

    public interface IReportMemory
    {
        void Add([ReportsMemory] Report report);
    }

    public interface ISmtp
    {
        Task SendAsync(string title, CancellationToken ct);
    }

    public sealed class DigestService(IReportCache cache, IReportMemory memory, ISmtp smtp, string[] titles)
        : IHostedService,
            IAsyncDisposable
    {
        [OwnsMemory]
        private readonly List<Report> _pending = new();

        public Task StartAsync(CancellationToken ct)
        {
            foreach (var title in titles)
                _pending.Add(cache.Render(title)); // MT1006
            return Task.CompletedTask;
        }

        private async Task DrainAsync(CancellationToken ct)
        {
            var reports = _pending.ToArray();
            _pending.Clear();
            foreach (var report in reports)
                memory.Add(report);
            foreach (var report in reports.Where(r => !r.Draft))
                await smtp.SendAsync(report.Title, ct);
        }

        public Task StopAsync(CancellationToken ct) => DrainAsync(ct);

        public async ValueTask DisposeAsync() => await DrainAsync(CancellationToken.None);
    }
}

namespace Hosted_StopAndDispose_NotCleared.Faulty
{
    public interface IHostedService
    {
        Task StartAsync(CancellationToken ct);
        Task StopAsync(CancellationToken ct);
    }

    public sealed class Report
    {
        public string Title { get; init; } = "";
        public bool Draft { get; init; }

        [MemoryBytes]
        public long Bytes { get; init; }
    }

    public interface IReportCache
    {
        [TracksMemory]
        Report Render(string title);
    }

    public interface IReportMemory
    {
        void Add([ReportsMemory] Report report);
    }

    public interface ISmtp
    {
        Task SendAsync(string title, CancellationToken ct);
    }

    public sealed class DigestService(IReportCache cache, IReportMemory memory, ISmtp smtp, string[] titles)
        : IHostedService,
            IAsyncDisposable
    {
        [OwnsMemory]
        private readonly List<Report> _pending = new();

        public Task StartAsync(CancellationToken ct)
        {
            foreach (var title in titles)
                _pending.Add(cache.Render(title)); // MT1006
            return Task.CompletedTask;
        }

        private async Task DrainAsync(CancellationToken ct)
        {
            var reports = _pending.ToArray();
            foreach (var report in reports)
                memory.Add(report); // MT1004
            foreach (var report in reports.Where(r => !r.Draft))
                await smtp.SendAsync(report.Title, ct);
        }

        public Task StopAsync(CancellationToken ct) => DrainAsync(ct);

        public async ValueTask DisposeAsync() => await DrainAsync(CancellationToken.None);
    }
}

namespace Quota_PrivateChargeWithReason.Correct
{
    public sealed class Export
    {
        public int Rows { get; init; }
        public string Format { get; init; } = "csv";

        [MemoryBytes]
        public long Bytes { get; init; }
    }

    public interface IExportCache
    {
        [TracksMemory]
        Export Build(Guid report);
    }

    public interface IQuota
    {
        void Consume(string tenant, [ReportsMemory] long bytes);
        long Left(string tenant);
    }

    public sealed class QuotaExceededException(string tenant) : Exception(tenant);

    public class ExportEndpoint(IExportCache exports, IQuota quota, Action<string> audit)
    {
        private void Charge(string tenant, string reason, long bytes)
        {
            quota.Consume(tenant, bytes);
            audit($"{DateTime.UtcNow:O} {tenant} {reason} {bytes}");
        }

        public string Run(string tenant, Guid report)
        {
            if (quota.Left(tenant) <= 0)
                throw new QuotaExceededException(tenant);
            var export = exports.Build(report);
            Charge(tenant, "export", export.Bytes);
            return export.Format is "csv" or "tsv"
                ? $"{export.Rows} rows"
                : throw new NotSupportedException(export.Format);
        }
    }
}

namespace Quota_PrivateChargeWithReason_RowsCharged.Faulty
{
    public sealed class Export
    {
        public int Rows { get; init; }
        public string Format { get; init; } = "csv";

        [MemoryBytes]
        public long Bytes { get; init; }
    }

    public interface IExportCache
    {
        [TracksMemory]
        Export Build(Guid report);
    }

    public interface IQuota
    {
        void Consume(string tenant, [ReportsMemory] long bytes);
        long Left(string tenant);
    }

    public sealed class QuotaExceededException(string tenant) : Exception(tenant);

    public class ExportEndpoint(IExportCache exports, IQuota quota, Action<string> audit)
    {
        private void Charge(string tenant, string reason, long bytes)
        {
            quota.Consume(tenant, bytes);
            audit($"{DateTime.UtcNow:O} {tenant} {reason} {bytes}");
        }

        public string Run(string tenant, Guid report)
        {
            if (quota.Left(tenant) <= 0)
                throw new QuotaExceededException(tenant);
            var export = exports.Build(report);
            Charge(tenant, "export", export.Rows); // MT1005
            return export.Format is "csv" or "tsv"
                ? $"{export.Rows} rows"
                : throw new NotSupportedException(export.Format);
        }
    }
}
