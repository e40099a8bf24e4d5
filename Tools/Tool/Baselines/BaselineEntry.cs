namespace MemTrace.Tool.Baselines;

/// <summary>One <c>SuppressMessage</c> attribute of a baseline.</summary>
/// <param name="Rule">The rule's id, or a check id for a part of the member, such as <c>MT1010/await</c>.</param>
/// <param name="Member">The documentation ID of its target.</param>
/// <param name="Attribute">Its source text, which keeps a justification that the user has written.</param>
/// <param name="Builds">Where the warning was found. Empty if the file does not say.</param>
internal sealed record BaselineEntry(string Rule, string Member, string Attribute, IReadOnlyList<Build> Builds)
{
    /// <summary>The number of findings that it accepts. Null if it accepts all.</summary>
    public int? Max { get; init; }

    public (string CheckId, string Member) Key => (Rule, Member);
}

/// <summary>A project for one target framework. Projects in the same folder share a baseline.</summary>
/// <param name="Project">The path of the project file, relative to the baseline.</param>
/// <param name="Framework">Empty if it is not known.</param>
internal readonly record struct Build(string Project, string Framework);
