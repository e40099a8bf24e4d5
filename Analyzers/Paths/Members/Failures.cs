using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Paths.Members;

/// <summary>Turns a failure of the analysis into an undecided verdict, so that it neither breaks a build nor goes unnoticed.</summary>
internal static class Failures
{
    public const string Prefix = "the analysis failed with ";

    /// <summary>Raised for a defect of the analysis, and not for one of its limits. A verdict may be filtered out, so tests listen here.</summary>
    public static event Action<Exception>? DefectCaught;

    public static Verdict? Catch(Site site, Action analyze) =>
        Catch(analyze) is { } reason ? Verdict.Undecided(null, new(site, ReasonFor(reason)), site) : null;

    /// <summary>A failure is a defect of the analysis, or else one of its limits on size.</summary>
    public static Reason ReasonFor(string failure) =>
        new(failure, failure.StartsWith(Prefix, StringComparison.Ordinal) ? Remedy.ReportBug : Remedy.SplitMember);

    /// <summary>Why the analysis has failed. Null if it has not.</summary>
    public static string? Catch(Action analyze)
    {
        try
        {
            analyze();
            return null;
        }
        catch (InsufficientExecutionStackException)
        {
            return "the member is nested too deeply";
        }
        catch (NotSupportedException limit)
        {
            return limit.Message;
        }
        catch (Exception defect) when (defect is not OperationCanceledException)
        {
            DefectCaught?.Invoke(defect);
            return $"{Prefix}{defect.GetType().Name} in {defect.TargetSite?.DeclaringType?.Name}.{defect.TargetSite?.Name}";
        }
    }
}
