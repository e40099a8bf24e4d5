using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Verdicts;

namespace MemTrace.Analyzers.Driver;

/// <summary>Turns a failure of the analysis into an undecided verdict, so that it neither breaks a build nor goes unnoticed.</summary>
internal static class Failures
{
    public const string Prefix = "the analysis failed with ";

    public static Verdict? Catch(Site site, Action analyze)
    {
        try
        {
            analyze();
            return null;
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            var reason = failure switch
            {
                InsufficientExecutionStackException => "the member is nested too deeply",
                NotSupportedException => failure.Message,
                _ =>
                    $"{Prefix}{failure.GetType().Name} in {failure.TargetSite?.DeclaringType?.Name}.{failure.TargetSite?.Name}",
            };
            return Verdict.Undecided(null, new(site, reason), site);
        }
    }
}
