namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>What the name of an assembly says about it.</summary>
internal static class KnownAssemblies
{
    /// <summary>A clone supplies these as projects. They count as libraries, so a clone and the packages give the same findings.</summary>
    public static bool IsRuntime(string name) => name is "MemTrace" or "MemTrace.Hosting";

    public static bool IsCacheLibrary(string? name) =>
        name
            is "Microsoft.Extensions.Caching.Abstractions"
                or "Microsoft.Extensions.Caching.Memory"
                or "ZiggyCreatures.FusionCache"
                or "BitFaster.Caching";

    public static bool IsTestFramework(string name) =>
        name
            is "xunit.core"
                or "xunit.v3.core"
                or "nunit.framework"
                or "TUnit.Core"
                or "MSTest.TestFramework"
                or "Microsoft.VisualStudio.TestPlatform.TestFramework";
}
