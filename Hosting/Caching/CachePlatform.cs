using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>What the traced cache can use in this process. Tests register another one to run the fallbacks.</summary>
internal sealed record CachePlatform(bool HasKnownInternals, bool CanCompile)
{
    public static CachePlatform Detect() => new(DirectEntryAccess.IsSupported, RuntimeFeature.IsDynamicCodeSupported);
}
