using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Running;

/// <summary>Connects a run to the environment and the end of this process.</summary>
internal static class ProcessLifetime
{
    public static Run StartRun(Ledger ledger)
    {
        // The base directory may be a test host's. The checker's own folder may be a shadow copy, or none.
        Settings settings = typeof(Run).Assembly.Location is { Length: > 0 } checker
            ? Settings.Read(AppContext.BaseDirectory, Path.GetDirectoryName(checker))
            : Settings.Read(AppContext.BaseDirectory);

        // A child process must not inherit the folder: a test may kill its child, and that is no lost report.
        string? statusFolder = Environment.GetEnvironmentVariable(StatusFile.FolderVariable);
        Environment.SetEnvironmentVariable(StatusFile.FolderVariable, null);

        // Test frameworks replace Console.Error.
        var console = TextWriter.Synchronized(new StreamWriter(Console.OpenStandardError()) { AutoFlush = true });
        var run = new Run(ledger, settings, console, statusFolder);
        var exitCode = new Lazy<int>(run.Finish);

        AppDomain domain = AppDomain.CurrentDomain;
        domain.FirstChanceException += (_, thrown) => ledger.CurrentTest?.LastException = thrown.Exception;
        domain.ProcessExit += Finish;
        domain.DomainUnload += Finish;
        domain.UnhandledException += Finish;

        // A later handler may keep the process alive. Its exit then replaces this report.
        if (statusFolder is null)
            StopSignals.OnStop(() => run.Finish());
        return run;

        void Finish(object? sender, EventArgs arguments)
        {
            if (exitCode.Value != 0 && Environment.ExitCode == 0)
                Environment.ExitCode = exitCode.Value;
        }
    }
}
