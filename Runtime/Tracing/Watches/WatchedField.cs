namespace MemTrace;

/// <summary>What the function of a watch has returned. The value is null if there is nothing to walk.</summary>
/// <remarks>The field of a gauge is walked after the watches of its kind, and its owner ends no other walk.</remarks>
internal readonly record struct WatchedField(object? Owner, object? Value, WatchKind Kind, bool IsOfGauge = false);
