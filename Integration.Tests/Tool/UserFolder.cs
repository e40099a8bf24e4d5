using System.Diagnostics;
using MemTrace.Tour.Sdk;

namespace MemTrace.Tool.Tests;

/// <summary>A temporary folder with its own home, NuGet configuration and package cache. It starts with no package source.</summary>
internal sealed class UserFolder : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public UserFolder()
    {
        // Without it, the SDK finds no folder for the build of a file-based app.
        Directory.CreateDirectory(Home);
        Write("nuget.config", "<configuration><packageSources><clear /></packageSources></configuration>");
    }

    public string Path => _folder.Path;

    public string Home => System.IO.Path.Combine(Path, ".home");

    public void Write(string path, string content)
    {
        string file = System.IO.Path.Combine(Path, path);
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(file)!);
        File.WriteAllText(file, content);
    }

    /// <summary>Runs the SDK in a subfolder.</summary>
    public Task<DotNetResult> RunAsync(string folder, params IEnumerable<string> arguments) =>
        RunAsync(folder, [], arguments);

    /// <summary>The same with more environment variables.</summary>
    public Task<DotNetResult> RunAsync(
        string folder,
        Dictionary<string, string> environment,
        IEnumerable<string> arguments,
        Action<Process>? started = null,
        Action<string>? lineWritten = null
    ) =>
        DotNet.RunAsync(
            System.IO.Path.Combine(Path, folder),
            System.IO.Path.Combine(Home, "packages"),
            arguments,
            TestContext.Current.CancellationToken,
            lineWritten,
            environment: new Dictionary<string, string>(environment)
            {
                ["HOME"] = Home,
                ["DOTNET_CLI_HOME"] = Home,
                // NuGet reads its configuration from here on Windows.
                ["APPDATA"] = System.IO.Path.Combine(Home, ".nuget"),
                // In a new home, the SDK would otherwise do its first-run setup.
                ["DOTNET_GENERATE_ASPNET_CERTIFICATE"] = "false",
                ["DOTNET_ADD_GLOBAL_TOOLS_TO_PATH"] = "false",
                ["DOTNET_SKIP_WORKLOAD_INTEGRITY_CHECK"] = "true",
                ["DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE"] = "true",
                // These processes end before compiling their methods again pays off.
                ["DOTNET_TieredPGO"] = "0",
                ["DOTNET_TC_CallCountThreshold"] = "0x2000",
            },
            started: started
        );

    public void Dispose() => _folder.Dispose();
}
