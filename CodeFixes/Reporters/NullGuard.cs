using Microsoft.CodeAnalysis;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>Guards statements about a copy that may be missing.</summary>
internal static class NullGuard
{
    private const string NullableWarnings = "CS86";

    /// <summary>
    /// The statements as they are, and under a test. Where the compiler checks for null it refuses the first where they need the test; else
    /// the test comes first where the copy may be null.
    /// </summary>
    public static IEnumerable<NewStatement[]> Ways(Fault fault, CopyPlace place, NewStatement[] statements)
    {
        var needsTest = place.NeedsNullTest || HasNullWarning(fault, place);
        if (!(place.MayBeNull || needsTest) || place.Type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T)
            return [statements];
        NewStatement[] guarded = [NewStatement.Block("if (" + place.Name + " is not null)", statements)];
        return fault.Source.Model.GetNullableContext(place.Position).WarningsEnabled() && !needsTest ? [statements, guarded] : [guarded, statements];
    }

    /// <summary>After one warning that a variable may be null, the compiler presumes that it is not, and warns no more.</summary>
    public static bool HasNullWarning(Fault fault, CopyPlace place) => fault.Source.Problems(fault.CancellationToken).Any(problem =>
        problem.Id.StartsWith(NullableWarnings, StringComparison.Ordinal)
        && fault.Source.Text.ToString(problem.Location.SourceSpan) == place.Name
        && fault.Source.MemberAt(problem.Location.SourceSpan.Start).Span.Contains(place.Position));
}
