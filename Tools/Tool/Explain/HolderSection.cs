using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Map;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Prints the state of a holder and the reason for it, with the chain of each store.</summary>
/// <param name="found">The analysis.</param>
/// <param name="holders">Those of the whole solution.</param>
/// <param name="failure">Why holders are missing. Null if the analysis has not failed.</param>
internal sealed class HolderSection(HolderFindings found, IReadOnlyList<Holder> holders, string? failure)
{
    public HolderFindings Found => found;

    private IEnumerable<string> Warning => failure is null ? [] : [$"Holders may be missing: {failure}."];

    public static HolderSection Of(IEnumerable<LoadedProject> projects)
    {
        var found = SolutionHolders.Analyze([.. projects]);
        return new(found, AllHolders.Of(found, out var failure), failure);
    }

    /// <summary>Prints the fields with the name. Returns whether there is one.</summary>
    public bool WriteNamed(string name, TextWriter output)
    {
        var named = holders
            .Where(holder => holder.Kind == HolderKind.Field)
            .Where(holder => NamedMembers.Matches(holder.Symbol, holder.Symbol.Name, name))
            .SelectMany(holder => Describe(holder, holder.Stores))
            .ToList();
        output.WriteSection("Holders", [.. named, .. Warning]);
        return named.Count > 0;
    }

    /// <summary>Prints the holders whose bytes pass the method.</summary>
    public void WriteFor(SyntaxNode method, TextWriter output) =>
        output.WriteSection("Holders", StoresThrough(method).SelectMany(stores => Describe(stores.Key, stores)));

    /// <summary>One line for each of those holders, with the worst store.</summary>
    public IEnumerable<string> SummaryFor(SyntaxNode method) =>
        from stores in StoresThrough(method)
        let worst = stores.MaxBy(store => store.Verdict.State)!.Verdict
        select $"{HolderDiagnostic.NameOf(stores.Key)} gets cached bytes through it. That store is {WordFor(worst.State)}: {worst.Reason}.{RuleAt(stores.Key)}";

    private string RuleAt(Holder holder) =>
        found.For([holder], default).FirstOrDefault() is { } finding
            ? $" A build shows {finding.Id} in line {finding.Location.GetLineSpan().StartLinePosition.Line + 1}."
            : "";

    /// <summary>The worst holders come first.</summary>
    private IEnumerable<IGrouping<Holder, HolderStore>> StoresThrough(SyntaxNode method) =>
        from holder in holders
        from store in holder.Stores
        where store.Steps.Any(step => method.Contains(step.Syntax))
        group store by holder into stores
        orderby stores.Max(store => store.Verdict.State) descending
        select stores;

    private static List<string> Describe(Holder holder, IEnumerable<HolderStore> stores) =>
        Outline.Under(
            $"{HolderDiagnostic.NameOf(holder)}: {WordFor(holder.State)}",
            stores.DistinctBy(store => store.Syntax).SelectMany(Describe)
        );

    private static List<string> Describe(HolderStore store) =>
        Outline.Under(
            $"The store at {HolderDiagnostic.LineOf(store.Syntax)} is {WordFor(store.Verdict.State)}: {HolderDiagnostic.ReasonOf(store.Verdict)}.{ExcuseOf(store.Verdict)}",
            store.Steps.Select(step => $"{HolderDiagnostic.LineOf(step.Syntax)}: {step.Text}")
        );

    private static string ExcuseOf(StoreVerdict verdict) =>
        verdict switch
        {
            { Excuse: null } or { State: HolderState.LeftToPaths } => "",
            { State: HolderState.Undecided } => $" Presumption: {verdict.Excuse}.",
            _ => $" Proof: {verdict.Excuse}.",
        };

    private static string WordFor(HolderState state) =>
        state switch
        {
            HolderState.Cache => "cached",
            HolderState.LeftToPaths => "left to the other rules",
            _ => state.ToString().ToLowerInvariant(),
        };
}
