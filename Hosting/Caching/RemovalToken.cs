using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>An expiration token that never changes, and releases its entry when the cache unsubscribes.</summary>
/// <remarks>
/// <c>Clear</c> and <c>Compact</c> are not virtual, and their callbacks run later. But they unsubscribe before they return,
/// so no eviction is decided by the bytes of entries that are already gone.
/// </remarks>
internal sealed class RemovalToken(TracedEntry entry) : IChangeToken, IDisposable
{
    public bool HasChanged => false;

    public bool ActiveChangeCallbacks => true;

    public IDisposable RegisterChangeCallback(Action<object?> callback, object? state) => this;

    public void Dispose() => entry.Release();
}
