using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Tool.Projects;

/// <summary>Why a project, or a part of it, could not be checked.</summary>
/// <param name="Summary">A clause such as <c>'dotnet restore' fails</c>.</param>
/// <param name="Details">The errors of the SDK or the compiler, one on each line.</param>
internal sealed record ProjectProblem(string Summary, IReadOnlyList<string> Details)
{
    /// <summary>A command of the SDK has failed. By itself, that does not say whether any code is left unchecked.</summary>
    public bool IsCommandFailure { get; init; }

    /// <summary>The lines of that command, which still name the projects.</summary>
    public IReadOnlyList<string> Output { get; private init; } = [];

    public static ProjectProblem OfCommand(string verb, IReadOnlyList<string> output) =>
        new($"'dotnet {verb}' fails", Sdk.ErrorsIn(output)) { IsCommandFailure = true, Output = output };

    public static ProjectProblem OfCompiler(List<Diagnostic> errors) =>
        new("some code does not compile", [.. Describe(errors)]);

    private static IEnumerable<string> Describe(List<Diagnostic> errors) =>
        errors
            .OrderBy(error => error.Location.SourceTree?.FilePath, StringComparer.Ordinal)
            .ThenBy(error => error.Location.SourceSpan.Start)
            .Select(error => CSharpDiagnosticFormatter.Instance.Format(error, CultureInfo.InvariantCulture));
}
