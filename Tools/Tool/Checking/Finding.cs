using System.Globalization;
using MemTrace.Tool.Coverage;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Checking;

/// <summary>A diagnostic as the reports need it.</summary>
/// <param name="Rule">Its rule.</param>
/// <param name="Severity">The severity that a build gives it.</param>
/// <param name="Message">Its text.</param>
/// <param name="Place">Null if it is about the whole project.</param>
/// <param name="Steps">Its path.</param>
/// <param name="Member">The documentation ID of the member or type that has it. Null outside of C# declarations.</param>
internal sealed record Finding(
    DiagnosticDescriptor Rule,
    DiagnosticSeverity Severity,
    string Message,
    SourceRange? Place,
    IReadOnlyList<Step> Steps,
    string? Member
)
{
    /// <summary>A pragma, an attribute or the baseline hides it.</summary>
    public bool IsSuppressed { get; init; }

    public bool IsWarningOrError => Severity >= DiagnosticSeverity.Warning;

    /// <summary>An undecided copy that the project has not turned into a warning or an error.</summary>
    public bool IsDoubt => Rule.Id == AnalyzerRules.Undecided.Id && !IsWarningOrError;

    /// <summary>
    /// Equal for the same finding in two frameworks or projects, whose messages may differ. One place can make several copies
    /// undecided, and the first step tells them apart.
    /// </summary>
    public (string Rule, SourceRange? Place, object? Subject) Identity =>
        (
            Rule.Id,
            Place,
            Member is null ? Message
            : Rule.Id == AnalyzerRules.Undecided.Id && Steps is [var first, ..] ? first.Place
            : null
        );

    public static Finding Of(Diagnostic diagnostic, Compilation compilation) =>
        new(
            diagnostic.Descriptor,
            diagnostic.Severity,
            diagnostic.GetMessage(CultureInfo.InvariantCulture),
            SourceRange.Of(diagnostic.Location),
            [
                .. from step in AnalyzerRules.StepsOf(diagnostic)
                let place = SourceRange.Of(step.Location)
                where place is not null
                select new Step(place, step.Text),
            ],
            EnclosingMember.IdAt(diagnostic.Location, compilation)
        )
        {
            IsSuppressed = diagnostic.IsSuppressed,
        };

    /// <summary>Each finding once, the most severe first. It stays suppressed only if it is suppressed everywhere.</summary>
    public static List<Finding> Merge(IEnumerable<Finding> findings) =>
        [
            .. findings
                .OrderBy(finding => finding.IsSuppressed)
                .ThenByDescending(finding => finding.Severity)
                .ThenBy(finding => finding.IsDoubt)
                .ThenBy(finding => finding.Place?.Path, StringComparer.Ordinal)
                .ThenBy(finding => finding.Place?.Span.Start)
                .ThenBy(finding => finding.Rule.Id, StringComparer.Ordinal)
                .ThenBy(finding => finding.Message, StringComparer.Ordinal)
                .DistinctBy(finding => finding.Identity),
        ];
}

internal sealed record Step(SourceRange Place, string Text);
