namespace MemTrace.CodeFixes.Reporters;

/// <summary>One name of a trace. Two names are equal if they stand for the same object.</summary>
/// <param name="Text">The name in a title. It is empty for a copy that reports itself.</param>
/// <param name="Identity">What <see cref="TraceIdentities"/> gives for the name.</param>
internal sealed record TraceName(string Text, string Identity)
{
    /// <summary>A trace that has no other name, such as a reporting method of the class itself.</summary>
    public TraceName(string text)
        : this(text, text) { }

    /// <summary>The other arguments of a budget's calls, or null.</summary>
    public string? Category { get; init; }

    public string TextWithCategory => Category is null ? Text : $"{Text} ({Category})";

    /// <summary>The name for the receiver of a call.</summary>
    public static TraceName OfReceiver(string receiver, string identity)
    {
        const string This = "this.";
        var text = receiver.StartsWith(This, StringComparison.Ordinal) ? receiver.Substring(This.Length) : receiver;
        return new(text.TrimEnd('.', '!'), identity);
    }

    public bool Equals(TraceName? other) => Identity == other?.Identity;

    public override int GetHashCode() => Identity.GetHashCode();
}
