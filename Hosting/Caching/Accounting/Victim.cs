using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>An entry that is no longer charged, and must still be removed from the real cache.</summary>
internal readonly record struct Victim(TracedEntry Traced, ICacheEntry Entry, EvictionReason Reason);
