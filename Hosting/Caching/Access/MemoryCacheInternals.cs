using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>All non-public members of <see cref="MemoryCache"/> that are used. A call throws if its member is missing.</summary>
internal static class MemoryCacheInternals
{
    private const string Library = "Microsoft.Extensions.Caching.Memory";
    private const string Entry = $"{Library}.CacheEntry, {Library}";
    private const string EntryReference = $"{Library}.CacheEntry&, {Library}";
    private const string Storage = $"{Library}.MemoryCache+CoherentState, {Library}";
    private const string Subscriptions = $"{Library}.CacheEntry+CacheEntryTokens, {Library}";

    // An UnsafeAccessor cannot return a field of a non-public type.
    private static readonly FieldInfo? s_storage = typeof(MemoryCache).GetField(
        "_coherentState",
        BindingFlags.Instance | BindingFlags.NonPublic
    );

    public static object? StorageOf(MemoryCache cache) => s_storage?.GetValue(cache);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern bool TryGetValue(
        [UnsafeAccessorType(Storage)] object storage,
        object key,
        [UnsafeAccessorType(EntryReference)] out object? entry
    );

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void StartScanForExpiredItemsIfNeeded(MemoryCache cache, DateTime now);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_LastAccessed")]
    public static extern void SetLastAccess([UnsafeAccessorType(Entry)] object entry, DateTime now);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void EntryExpired(MemoryCache cache, [UnsafeAccessorType(Entry)] object entry);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void SetExpired([UnsafeAccessorType(Entry)] object entry, EvictionReason reason);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_cache")]
    public static extern ref MemoryCache CacheOf([UnsafeAccessorType(Entry)] object entry);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_LastAccessed")]
    public static extern DateTime LastAccessOf([UnsafeAccessorType(Entry)] object entry);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_EvictionReason")]
    public static extern EvictionReason ReasonOf([UnsafeAccessorType(Entry)] object entry);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "GetOrCreateTokens")]
    [return: UnsafeAccessorType(Subscriptions)]
    public static extern object EnsureSubscriptions([UnsafeAccessorType(Entry)] object entry);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_expirationTokens")]
    public static extern ref List<IChangeToken>? TokensIn([UnsafeAccessorType(Subscriptions)] object subscriptions);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_expirationTokenRegistrations")]
    public static extern ref List<IDisposable>? RegistrationsIn(
        [UnsafeAccessorType(Subscriptions)] object subscriptions
    );

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_postEvictionCallbacks")]
    public static extern ref List<PostEvictionCallbackRegistration>? CallbacksIn(
        [UnsafeAccessorType(Subscriptions)] object subscriptions
    );
}
