using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

/// <summary>The objects that are known to be shared. It keeps none of them alive. Thread-safe.</summary>
internal sealed class SharedObjectTable(MemoryTrace trace, ILogger logger)
{
    private const int MinKeysOfApplicationState = 8;
    private const int LimitToApplicationStateRatio = 8;

    private readonly ConditionalWeakTable<object, SharedObject> _known = [];

    /// <summary>The object's record, unless that is out of date.</summary>
    public SharedObject? Find(object value, TypeShape shape)
    {
        if (!shape.WasShared || !_known.TryGetValue(value, out SharedObject? shared))
            return null;

        bool mayHaveChanged = shared.HasLeft && !shape.IsLeaf && !shared.IsApplicationState;
        if (mayHaveChanged)
            _known.Remove(value);
        return mayHaveChanged ? null : shared;
    }

    /// <returns>The new record, or that of a thread which was faster.</returns>
    public SharedObject Add(object value, TypeShape shape, SharedObject shared)
    {
        shape.WasShared = true;
        return _known.GetOrAdd(value, shared);
    }

    /// <summary>Notes that a key has reached an object, and decides whether the object is application state.</summary>
    /// <remarks>
    /// A static catalog that every value points to would fill the limit, and no eviction would free it. No walk can prove
    /// that the application holds it too. So only one object of each type is presumed to be such, which bounds the error.
    /// </remarks>
    public void NoteUse(object value, TypeShape shape, SharedObject shared, int keyHash)
    {
        if (shape.IsLeaf || shared.IsApplicationState)
            return;

        shared.NoteKey(keyHash);
        bool looksLikeCatalog = shared.KeyCount >= MinKeysOfApplicationState && IsLarge(shared.ReachableBytes);
        if (looksLikeCatalog && shape.TryClaimSingleton(value))
        {
            shared.IsApplicationState = true;
            logger.SharedObjectNotCounted(value.GetType(), shared.ReachableBytes);
        }
    }

    private bool IsLarge(long bytes) => bytes >= trace.LowestLimit() / LimitToApplicationStateRatio;
}
