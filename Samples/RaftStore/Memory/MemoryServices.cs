using DotNext.Net.Cluster.Consensus.Raft;
using MemTrace;

namespace RaftStore;

internal static class MemoryServices
{
    /// <summary>Replaces the plain log, state machine and request handler with those that use MemTrace.</summary>
    public static void AddTracedStore(this IServiceCollection services, NodeSettings settings)
    {
        services.AddMemTrace(options =>
        {
            (options.Name, options.LimitBytes) = (settings.Name, settings.LimitBytes);
            options.CheckInterval = TimeSpan.FromMilliseconds(100);
            MemoryBudget.SetMarks(options);
        });
        services.AddSingleton<MemoryBudget>();
        services.AddSingleton(provider =>
        {
            // Every entry is read into an array of its own.
            var options = new EntryCacheOptions { PayloadPolicy = PayloadPolicy.Own };
            var cache = new EntryCache(provider.GetRequiredService<MemoryBudget>().Log, options);
            provider.GetRequiredService<MemoryPressure>().Register(cache);
            return cache;
        });
        services.AddSingleton<IPersistentState, CachedLog>();
        services.AddSingleton<StoreStateMachine, QueuedStateMachine>();
        services.AddSingleton<KeyRequests, ReservedKeyRequests>();
    }
}
