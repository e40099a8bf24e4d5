using MemTrace;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new());
builder.Services.AddMemTrace(options => (options.TraceLimit, options.CheckInterval) = ("1MB", TimeSpan.FromHours(1)));
builder.Services.AddTracedMemoryCache().AddMemoryCache(options => options.TrackStatistics = true);
using IHost host = builder.Build();
host.Start();
var cache = (MemoryCache)host.Services.GetRequiredService<IMemoryCache>();
MemoryTrace root = host.Services.GetRequiredService<MemoryTrace>();

for (int key = 0; key < 100; key++)
    cache.Set(key, new object[] { new byte[100_000], builder.Environment });
long? kept = cache.GetCurrentStatistics()?.CurrentEntryCount;
cache.Clear();

Console.WriteLine($"{kept} entries were kept, and {root.TotalBytes} bytes are left after Clear.");
return (kept, root.TotalBytes) == (9, 0) ? 0 : 1;
