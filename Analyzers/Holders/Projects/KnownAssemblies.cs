namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>What the name of an assembly says about it.</summary>
internal static class KnownAssemblies
{
    /// <summary>A clone supplies these as projects. They count as libraries, so a clone and the packages give the same findings.</summary>
    public static bool IsRuntime(string name) => name is "MemTrace" or "MemTrace.Hosting";
}
