using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

/// <summary>The logger of the category <c>MemTrace</c>. A provider that throws loses its line, and stops nothing else.</summary>
internal sealed class GuardedLogger(ILoggerFactory loggers) : ILogger
{
    private readonly ILogger _logger = loggers.CreateLogger("MemTrace");

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => _logger.BeginScope(state);

    // Log asks the providers, where their exceptions are caught. Events are rare, so that costs nothing.
    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        try
        {
            if (_logger.IsEnabled(logLevel))
                _logger.Log(logLevel, eventId, state, exception, formatter);
        }
        catch (Exception)
        {
            // The log is where this would be reported.
        }
    }
}
