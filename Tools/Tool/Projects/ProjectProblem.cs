namespace MemTrace.Tool.Projects;

/// <summary>Why a project, or a part of it, could not be checked.</summary>
/// <param name="Summary">A clause such as <c>'dotnet restore' fails</c>.</param>
/// <param name="Details">The errors of the SDK or the compiler, one on each line.</param>
internal sealed record ProjectProblem(string Summary, IReadOnlyList<string> Details)
{
    /// <summary>A command of the SDK has failed. By itself, that does not say whether any code is left unchecked.</summary>
    public bool IsCommandFailure { get; init; }
}
