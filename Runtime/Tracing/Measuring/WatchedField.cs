namespace MemTrace;

/// <summary>What the function of a watch has returned. The value is null if there is nothing to walk.</summary>
internal readonly record struct WatchedField(object? Owner, object? Value, WatchKind Kind);
