namespace MemTrace.Sanitizer.Tracking;

/// <summary>All that the pool's events say about an array. Two arrays may have the same id.</summary>
internal readonly record struct BufferId(int Hash, int Length)
{
    public static BufferId Of(Array array) => new(array.GetHashCode(), array.Length);
}
