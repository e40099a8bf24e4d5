using System.Diagnostics;
using MemTrace.Sanitizer.Reporting;

namespace MemTrace.Sanitizer.Testing;

/// <summary>One execution of a test. The ledger's lock guards its collections, its count and its fault.</summary>
internal sealed class TestScope(string name, OptOut optOut = OptOut.None)
{
    private volatile bool _hasEnded;

    public string Name => name;

    public OptOut OptOut => optOut;

    /// <summary>Background work inherits the scope, and may outlive the test.</summary>
    public bool HasEnded => _hasEnded;

    public FaultRecord? FirstFault { get; set; }

    /// <summary>How many of the arrays that it returned are in the quarantine now.</summary>
    public int QuarantinedArrays { get; set; }

    public Exception? LastException { get; set; }

    public Dictionary<Site, long> RentalCounts { get; } = [];

    /// <summary>The routes of the buffers that it returned, each with the sequence number of its last return.</summary>
    public Dictionary<Route, long> Returns { get; } = [];

    /// <summary>Whether xunit, and not the test, caught the last exception. Its stack ends at the method that caught it.</summary>
    public bool ThrewIntoXunit() =>
        LastException is { } exception
        && new StackTrace(exception).GetFrames()?.LastOrDefault()?.GetMethod()?.DeclaringType?.FullName is { } catcher
        && catcher.StartsWith("Xunit.", StringComparison.Ordinal)
        && catcher.Contains(".ExceptionAggregator");

    public void End()
    {
        _hasEnded = true;
        LastException = null;
        RentalCounts.Clear();
        Returns.Clear();
    }
}
