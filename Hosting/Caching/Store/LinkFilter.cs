using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Keeps a linked parent from inheriting the <see cref="EntryToken"/> of each entry that it uses. Thread-safe.</summary>
/// <remarks>
/// A task that a factory starts stays linked to the factory's entry, which would grow with each read of that task. So a
/// scratch entry stands between child and parent, and passes on only the expiry and the user's tokens.
/// </remarks>
internal sealed class LinkFilter
{
    private static readonly MemoryCache s_scratch = new(new MemoryCacheOptions { TrackLinkedCacheEntries = true });

    // Code that has created no entry is spared the scratch entries.
    private readonly AsyncLocal<bool> _mayHaveParent = new();

    /// <summary>Ends the scope of a scratch entry. To dispose it instead passes nothing on.</summary>
    public static void Close(ICacheEntry? scratch)
    {
        if (scratch is null)
            return;

        using (scratch)
        {
            for (int index = scratch.ExpirationTokens.Count - 1; index >= 0; index--)
            {
                if (scratch.ExpirationTokens[index] is EntryToken)
                    scratch.ExpirationTokens.RemoveAt(index);
            }

            if (scratch is { ExpirationTokens.Count: 0, AbsoluteExpiration: null })
                return;

            // Only an entry with a value passes its options on.
            scratch.Value = null;
        }

        s_scratch.Remove(scratch.Key);
    }

    /// <summary>Begins the scope of a scratch entry, if one is needed.</summary>
    public ICacheEntry? Open() => _mayHaveParent.Value ? s_scratch.CreateEntry(new object()) : null;

    public void NoteParent() => _mayHaveParent.Value = true;
}
