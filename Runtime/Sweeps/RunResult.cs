namespace MemTrace;

/// <summary>The outcome of one run of a sweep. Immutable.</summary>
/// <param name="Injected">Null if the run has met no fault.</param>
/// <param name="Changes">The counts that are not back where they started.</param>
internal sealed record RunResult(InjectedFault? Injected, CountChange[] Changes)
{
    public bool Hangs { get; init; }

    public bool HasFailed => Hangs || Changes is not [];

    public RunResult Without(string[] nodes) =>
        this with
        {
            Changes = Array.FindAll(Changes, change =>
                change.IsInvalidRelease || !Array.Exists(nodes, change.IsAtOrBelow)
            ),
        };

    /// <summary>The lines of its failure.</summary>
    public IEnumerable<string> Describe()
    {
        string problem = Hangs ? "The work does not end" : "Counts are not back where they started";
        yield return Injected is null ? $"{problem} without any fault." : $"{problem} after {Injected.Fault}.";
        if (Injected is not null)
            yield return $"  Called from: {Injected.Caller}";
        if (Hangs && Injected is not null)
            yield return "  It still waited after run.Token was canceled.";
        foreach (CountChange change in Changes)
            yield return $"  {change.Text}";

        if (Injected is not null)
            yield return $"  To repeat only this run, pass only: \"{Injected.Fault}\"";
        else if (NamePossibleCaches() is [_, ..] names)
            yield return $"  A release is lost, unless that is a cache. Empty a cache at the end of the work, or call Without({names}).";
    }

    // The name of a root trace is no part of the advice, unless the root itself has the count.
    private string NamePossibleCaches() =>
        string.Join(
            ", ",
            Changes
                .Where(change => change.MayBeACache)
                .Select(change => $"\"{change.Path.Split('/', 2)[^1]}\"")
                .Distinct()
        );
}
