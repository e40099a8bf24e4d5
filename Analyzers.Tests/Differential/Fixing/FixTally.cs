namespace MemTrace.Analyzers.Tests.Differential.Fixing;

/// <summary>What the fixes did to a number of programs. Not thread-safe.</summary>
internal sealed class FixTally
{
    private readonly SortedDictionary<string, (int Found, int Fixed)> _rules = new(StringComparer.Ordinal);

    /// <summary>The programs that have a fault when they run, and a warning.</summary>
    public int Programs { get; private set; }

    /// <summary>The actions that the light bulb offered.</summary>
    public int Offers { get; private set; }

    /// <summary>The offered actions that changed nothing.</summary>
    public List<string> Declined { get; } = [];

    /// <summary>A listing of each program that a fix made worse.</summary>
    public List<string> Broken { get; } = [];

    /// <summary>A listing of each fixed program that keeps a second fault, which the analyzers miss before and after.</summary>
    public List<string> Missed { get; } = [];

    /// <summary>The share of all warnings that one run of <c>dotnet format</c> removed.</summary>
    public double Share => (double)_rules.Values.Sum(rule => rule.Fixed) / _rules.Values.Sum(rule => rule.Found);

    public void Add(FixedProgram program)
    {
        Programs++;
        Offers += program.Offers;
        Declined.AddRange(program.Declined);
        foreach ((string rule, int found) in program.Before.CountBy(finding => finding.Id))
        {
            int left = Math.Min(found, program.After.Count(finding => finding.Id == rule));
            (int Found, int Fixed) total = _rules.GetValueOrDefault(rule);
            _rules[rule] = (total.Found + found, total.Fixed + found - left);
        }
    }

    public override string ToString() =>
        string.Join(
            '\n',
            [
                $"{Programs} faulty programs, {Broken.Count} broken by a fix; {Declined.Count} of {Offers} offers declined",
                $"{Missed.Count} keep another fault that no rule finds",
                .. _rules.Select(rule => $"{rule.Key}: {rule.Value.Fixed} of {rule.Value.Found} fixed"),
                $"all rules: {Share:P1} fixed",
            ]
        );
}
