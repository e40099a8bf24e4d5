using MemTrace.Sanitizer.Running;
using Microsoft.Build.Framework;

namespace MemTrace.Sanitizer.Tasks;

/// <summary>Sets the environment that VSTest and its test processes inherit. MSBuild keeps one for each project.</summary>
public sealed class BeginSanitizedRun : ITask
{
    private const string ShutdownVariable = "VSTEST_TESTHOST_SHUTDOWN_TIMEOUT";

    public IBuildEngine BuildEngine { get; set; } = null!;

    public ITaskHost? HostObject { get; set; }

    /// <summary>Where to create the <see cref="StatusFolder" />. The tool names a folder that it deletes after Ctrl+C too.</summary>
    public string ParentFolder { get; set; } = Path.GetTempPath();

    /// <summary>A new folder for the status files of this run.</summary>
    [Output]
    public string StatusFolder => field ??= Path.Combine(ParentFolder, $"memtrace-{Guid.NewGuid():N}");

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
