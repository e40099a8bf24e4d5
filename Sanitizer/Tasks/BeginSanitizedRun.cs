using MemTrace.Sanitizer.Running;
using Microsoft.Build.Framework;

namespace MemTrace.Sanitizer.Tasks;

/// <summary>Sets the environment that VSTest and its test processes inherit. MSBuild keeps one for each project.</summary>
public sealed class BeginSanitizedRun : ITask
{
    private const string ShutdownVariable = "VSTEST_TESTHOST_SHUTDOWN_TIMEOUT";

    public IBuildEngine BuildEngine { get; set; } = null!;

    public ITaskHost? HostObject { get; set; }

    /// <summary>A new folder for the status files of this run.</summary>
    [Output]
    public string StatusFolder { get; } = Path.Combine(Path.GetTempPath(), $"memtrace-{Guid.NewGuid():N}");

    public bool Execute()
    {
        Directory.CreateDirectory(StatusFolder);
        Environment.SetEnvironmentVariable(StatusFile.FolderVariable, StatusFolder);

        // By default VSTest kills its host after 100 ms, which is too soon for the report.
        if (Environment.GetEnvironmentVariable(ShutdownVariable) is null)
            Environment.SetEnvironmentVariable(ShutdownVariable, "60000");
        return true;
    }
}
