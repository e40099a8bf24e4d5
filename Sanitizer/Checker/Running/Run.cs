using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Running;

/// <summary>Delivers the results of one process: the report, the summary and the exit code.</summary>
internal sealed class Run
{
    public const int FailureExitCode = 86;

    private readonly Ledger _ledger;
    private readonly Settings _settings;
    private readonly TextWriter _console;
    private readonly string _pathStem;
    private readonly StreamWriter? _status;

    /// <param name="ledger">The source of the results.</param>
    /// <param name="settings">The settings of the program.</param>
    /// <param name="console">Gets the summary, unless there is a status folder.</param>
    /// <param name="statusFolder">Where MSBuild expects a <see cref="StatusFile" />, if it does.</param>
    public Run(Ledger ledger, Settings settings, TextWriter console, string? statusFolder)
    {
        _ledger = ledger;
        _settings = settings;
        _console = console;
        string id = Guid.NewGuid().ToString("N").Substring(0, 8);
        _pathStem = Path.Combine(
            settings.ReportFolder,
            FormattableString.Invariant($"{settings.Project}.{DateTime.UtcNow:yyyyMMdd-HHmmss}.{id}")
        );
        if (statusFolder is not null)
            _status = new StreamWriter(
                File.Open(Path.Combine(statusFolder, id), FileMode.CreateNew, FileAccess.Write, FileShare.None)
            );
    }

    private string ReportPath => _pathStem + ".json";

    /// <summary>A service may run for hours and then be killed, so its faults do not wait for the summary.</summary>
    public void PrintNewFaults()
    {
        while (_status is null && _ledger.Faults.OutsideOfTests.TryDequeue(out Fault? fault))
            _console.WriteLine($"MemTrace sanitizer: {RunSummary.Describe(fault)}");
    }

    /// <summary>Returns the path of a file with the summary, or null if it cannot be written.</summary>
    public string? WriteSummary()
    {
        // Of a run that passes, Microsoft.Testing.Platform shows only this path. So the name has the totals.
        Report report = _ledger.CreateReport();
        string path = $"{_pathStem}.{RunSummary.Totals(report).Replace(", ", ".").Replace(' ', '-')}.txt";
        return TryWrite(path, RunSummary.Write(report, _settings.Project, ReportPath), out _) ? path : null;
    }

    /// <summary>Writes the results, and returns the exit code. With a status folder, call it only once.</summary>
    public int Finish()
    {
        Report report = _ledger.CreateReport();
        bool failed = report.Fails(_settings.LeaksAreErrors);
        bool isWritten = TryWrite(
            ReportPath,
            ReportFormat.Write(report, _settings.Project, _settings.Framework, failed),
            out string? error
        );
        failed |= !isWritten;
        string summary = RunSummary.Write(
            report,
            _settings.Project,
            isWritten ? ReportPath : $"could not be written, so the run fails. {error}"
        );
        if (_status is null)
        {
            _console.WriteLine(summary);
            return failed ? FailureExitCode : 0;
        }

        using (_status)
        {
            _status.WriteLine(summary);
            _status.WriteLine(failed ? StatusFile.Failed : StatusFile.Passed);
        }

        // MSBuild fails the run. A test adapter would take another exit code for a crash.
        return 0;
    }

    private bool TryWrite(string path, string text, out string? error)
    {
        try
        {
            // A reader never sees half a file.
            Directory.CreateDirectory(_settings.ReportFolder);
            File.WriteAllText(path + ".tmp", text + Environment.NewLine);
            File.Delete(path);
            File.Move(path + ".tmp", path);
            error = null;
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            error = exception.Message;
            return false;
        }
    }
}
