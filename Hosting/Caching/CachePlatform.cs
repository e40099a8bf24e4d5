namespace MemTrace.Hosting;

/// <summary>What the traced cache can use in this process. Tests register another one to size values as Native AOT does.</summary>
internal sealed record CachePlatform(bool CanCompile);
