using System.Text.Json.Serialization;

namespace MemTrace.Hosting;

/// <summary>What a full collection has left, and the part of it that the roots did not hold.</summary>
/// <remarks>The roots' bytes are those of that time. With later ones, a holder that has shrunk would look like a missing root.</remarks>
internal sealed record LiveHeap([property: JsonIgnore] long Collection, long Bytes, long OutsideBytes)
{
    /// <summary>Returns the earlier figures, unless a full collection has ended since. It starts none.</summary>
    public static LiveHeap? Update(LiveHeap? earlier, long heldBytes)
    {
        GCMemoryInfo last = new[] { GCKind.Background, GCKind.FullBlocking }
            .Select(GC.GetGCMemoryInfo)
            .MaxBy(info => info.Index);
        return last.Index == (earlier?.Collection ?? 0)
            ? earlier
            : new LiveHeap(last.Index, last.PromotedBytes, Math.Max(0, last.PromotedBytes - heldBytes));
    }
}
