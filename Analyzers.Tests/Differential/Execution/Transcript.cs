using System.Collections;

namespace MemTrace.Analyzers.Tests.Differential.Execution;

/// <summary>What a caller can see of one run: its calls, results and exceptions. Reports and releases are left out.</summary>
/// <param name="failingCall">The number of the opaque call that throws, from zero. Null if none does.</param>
public sealed class Transcript(int? failingCall)
{
    private readonly List<string> _events = [];
    private int _calls;

    /// <summary>The events, in order.</summary>
    public IReadOnlyList<string> Events => _events;

    /// <summary>Whether the failing call was reached.</summary>
    public bool HasFailed => _calls > failingCall;

    internal void Call(string name, object? argument)
    {
        _events.Add($"{name}({Describe(argument)})");
        if (_calls++ == failingCall)
            throw new IOException();
    }

    internal void Return(object? result) => _events.Add("returns " + Describe(result));

    internal void Throw(Exception exception) => _events.Add("throws " + exception.GetType().Name);

    private static string Describe(object? value) =>
        value switch
        {
            LedgerCopy copy => "copy " + Ledger.Current.NumberOf(copy),
            IList items => string.Join(", ", items.Cast<object?>().Select(Describe)),
            null or string or bool or int or long => $"{value}",
            _ => "an object",
        };
}
