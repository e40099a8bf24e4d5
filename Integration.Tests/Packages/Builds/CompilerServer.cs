using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>The builds in a folder share a compiler process that nobody else uses, so the compiler and the analyzers are loaded once.</summary>
internal static class CompilerServer
{
    /// <summary>The <c>SharedCompilationId</c> of those builds. The first one starts the process.</summary>
    public static string IdOf(UserFolder user) => Path.GetFileName(user.Path) + "-compiler";

    public static Task StopAsync(UserFolder user) =>
        DotNet.RunAsync(
            user.Path,
            packageCache: null,
            [Repository.CompilerServer, "-pipename:" + IdOf(user), "-shutdown"],
            CancellationToken.None
        );
}
