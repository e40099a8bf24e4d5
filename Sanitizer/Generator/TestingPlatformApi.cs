using Microsoft.CodeAnalysis;

namespace MemTrace.Sanitizer.Generator;

/// <summary>The differences between versions of Microsoft.Testing.Platform that its template must know.</summary>
internal sealed record TestingPlatformApi(bool IsVersion1, bool HasOldRegistration)
{
    public string Defines =>
        (IsVersion1 ? "#define MEMTRACE_PLATFORM_1\n" : "")
        + (HasOldRegistration ? "#define MEMTRACE_OLD_REGISTRATION\n" : "");

    public static TestingPlatformApi? Of(Compilation compilation) =>
        compilation.GetTypeByMetadataName("Microsoft.Testing.Platform.TestHost.ITestHostManager") is { } manager
            ? new(
                IsVersion1: manager.ContainingAssembly.Identity.Version.Major == 1,
                HasOldRegistration: manager.GetMembers("AddTestSessionLifetimeHandler").IsEmpty
            )
            : null;
}
