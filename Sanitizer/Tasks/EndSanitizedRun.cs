using System.Diagnostics;
using MemTrace.Sanitizer.Running;
using Microsoft.Build.Framework;

namespace MemTrace.Sanitizer.Tasks;

/// <summary>Prints the summaries of a VSTest run, and fails if one failed or is lost.</summary>
public sealed class EndSanitizedRun : ITask
{
    private static readonly TimeSpan s_exitTimeout = TimeSpan.FromMinutes(1);

    public IBuildEngine BuildEngine { get; set; } = null!;

    public ITaskHost? HostObject { get; set; }

    /// <summary>The output of <see cref="BeginSanitizedRun" />. It is deleted.</summary>
    [Required]
    public string StatusFolder { get; set; } = "";

    /// <summary>The path of the test project.</summary>
    [Required]
    public string Project { get; set; } = "";

    public bool Execute()
    {
        Environment.SetEnvironmentVariable(StatusFile.FolderVariable, null);
        string[] files = Directory.GetFiles(StatusFolder);
        if (files.Length == 0)
            Print(
                $"MemTrace sanitizer, {Path.GetFileNameWithoutExtension(Project)}: nothing was checked. It saw no test and no pool call."
            );

        bool passed = true;
        foreach (string file in files)
            passed &= Judge(ReadWhenUnlocked(file));

        Directory.Delete(StatusFolder, recursive: true);
        return passed;
    }

    /// <summary>An adapter that runs the tests in a process of its own may not wait for its exit.</summary>
    private static string[] ReadWhenUnlocked(string file)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < s_exitTimeout; )
        {
            try
            {
                return File.ReadAllLines(file);
            }
            catch (IOException)
            {
                Thread.Sleep(20);
            }
        }

        return [];
    }

    private bool Judge(string[] lines)
    {
        string? verdict = lines.LastOrDefault();
        if (verdict is not (StatusFile.Passed or StatusFile.Failed))
        {
            LogError(
                "MEMTRACE12",
                "The sanitizer's report is missing. The test process crashed, hung or was killed before it wrote one."
            );
            return false;
        }

        string summary = string.Join(Environment.NewLine, lines.Take(lines.Length - 1));
        Print(summary);
        if (verdict == StatusFile.Failed)
            LogError("MEMTRACE11", $"{lines[0]} {lines[lines.Length - 2].Trim()}");
        return verdict == StatusFile.Passed;
    }

    // The terminal logger hides other messages. To all other loggers, this is an ordinary one.
    private void Print(string text) =>
        BuildEngine.LogMessageEvent(
            new ExtendedBuildMessageEventArgs(
                "TLTESTOUTPUT",
                text,
                null,
                nameof(EndSanitizedRun),
                MessageImportance.High
            )
        );

    private void LogError(string code, string text) =>
        BuildEngine.LogErrorEvent(
            new BuildErrorEventArgs(null, code, Project, 0, 0, 0, 0, text, null, nameof(EndSanitizedRun))
        );
}
