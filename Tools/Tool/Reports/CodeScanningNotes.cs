using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Reports;

/// <summary>Says why GitHub's code scanning would not show a valid SARIF log in full.</summary>
internal static class CodeScanningNotes
{
    private const int MaxShownResults = 5000;
    private const int MaxAcceptedResults = 25_000;

    public static IEnumerable<string> For(SolutionResult result, bool listsUndecided, bool isRootChosen)
    {
        if (!isRootChosen && Folders.RepositoryOf(result.Folder) is { } root && root != result.Folder)
            yield return $"Paths are relative to the solution. For GitHub's code scanning, add --source-root \"{root}\".";
        if (result.Shown(listsUndecided).Count is > MaxShownResults and var count)
        {
            var limit =
                count > MaxAcceptedResults
                    ? $"rejects one with over {MaxAcceptedResults}"
                    : $"shows only {MaxShownResults}";
            yield return $"The log has {count} results, and GitHub {limit}. Use --project or a baseline.";
        }
    }
}
