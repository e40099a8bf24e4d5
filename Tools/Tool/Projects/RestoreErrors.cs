using System.Text.RegularExpressions;

namespace MemTrace.Tool.Projects;

/// <summary>What the output of a solution's failed restore says about its projects.</summary>
internal sealed partial class RestoreErrors(IReadOnlyList<string> output)
{
    private readonly List<string> _errors = [.. output.Where(Sdk.IsError)];

    /// <summary>A missing or incompatible package fails only the projects that need it. Any other error may have stopped all.</summary>
    public bool AreLimitedTo(IEnumerable<string> projects) =>
        _errors.Count > 0
        && _errors.TrueForAll(line => PackageError().IsMatch(line) && projects.Any(project => Names(line, project)));

    /// <summary>Null if no error names the project.</summary>
    public ProjectProblem? Of(string project) =>
        _errors.FindAll(line => Names(line, project)) is [_, ..] own ? ProjectProblem.OfCommand("restore", own) : null;

    private static bool Names(string line, string project) =>
        line.StartsWith(project, StringComparison.Ordinal) || line.Contains($"[{project}", StringComparison.Ordinal);

    [GeneratedRegex(": error NU1(10[0-3]|20[1-3]):")]
    private static partial Regex PackageError();
}
