namespace MemTrace.Sanitizer.Running;

/// <summary>How a test process gives its result to MSBuild. VSTest ignores the exit code and hides the output.</summary>
/// <remarks>
/// Each process creates one file when its run starts, and locks it. At the end it writes the summary, and then the
/// verdict as the last line. So an unlocked file without a verdict is a lost report.
/// </remarks>
internal static class StatusFile
{
    /// <summary>The environment variable that names the folder for these files.</summary>
    public const string FolderVariable = "MEMTRACE_SANITIZER_STATUS";

    public const string Passed = "passed";
    public const string Failed = "failed";
}
