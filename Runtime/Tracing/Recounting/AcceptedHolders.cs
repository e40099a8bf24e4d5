namespace MemTrace;

/// <summary>The names that were passed to <c>Without</c>. Immutable.</summary>
internal sealed class AcceptedHolders(string[] names)
{
    public static AcceptedHolders None { get; } = new([]);

    public AcceptedHolders With(string[] holders)
    {
        ArgumentNullException.ThrowIfNull(holders);
        foreach (string name in holders)
            ArgumentException.ThrowIfNullOrWhiteSpace(name, nameof(holders));
        return new([.. names, .. holders]);
    }

    /// <summary>Whether one of them names this row, or a field that refers to its service.</summary>
    public bool Includes(string row, string[] fields) => Names(row) || Array.Exists(fields, Names);

    // A class stands for all its rows.
    private bool Names(string row) => Array.Exists(names, name => row == name || HolderNames.IsOfClass(row, name));
}
