using System.Globalization;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Checking;

/// <summary>Something in an edited document that speaks against an edit.</summary>
/// <param name="Location">Where it is.</param>
/// <param name="Reason">Completes "This fix changes nothing, because".</param>
/// <param name="Diagnostic">The new diagnostic, if it is one.</param>
internal sealed record Objection(Location Location, string Reason, Diagnostic? Diagnostic = null)
{
    public static Objection To(Diagnostic added) =>
        new(added.Location, $"it would cause {added.Id}: {added.GetMessage(CultureInfo.InvariantCulture)}", added);

    /// <summary>The user's code is not the cause, so the diagnostic is only a detail.</summary>
    public static Objection ToCompilerProblem(Diagnostic added) =>
        To(added) with
        {
            Reason =
                $"the fix cannot write code here that the compiler accepts. Its edit would cause {added.Id}: {added.GetMessage(CultureInfo.InvariantCulture)}",
        };

    public static Objection ToReleaseOfKeptCopy(Location release) =>
        new(release, "it would release the copy on a path that stores it, returns it or passes it to an owner.");
}
