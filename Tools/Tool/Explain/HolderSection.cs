using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Map;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Prints the state of a holder and the reason for it, with the chain of each store.</summary>
/// <param name="all">The holders of the whole solution.</param>
internal sealed class HolderSection(AllHolders all)
{
    public AllHolders All => all;

    public static HolderSection Of(IEnumerable<LoadedProject> projects) =>
        new(new(SolutionHolders.Analyze([.. projects])));

    /// <summary>Prints the fields with the name. Returns whether there is one.</summary>
    public bool WriteNamed(string name, TextWriter output)
    {
        var fields = NamedMembers.FieldsIn(all.Found.Projects, name).Select(pair => pair.Field).ToList();
        if (fields is [])
            return false;

        // The search for minor holders adds nothing to a field that the check has found.
        var (named, failure) = (NamedIn(all.Found.Holders), all.Found.Failure);
        if (fields.Except(named.Select(holder => holder.Symbol), SymbolEqualityComparer.Default).Any())
            (named, failure) = (NamedIn(all.Holders), all.Failure);

        Write(named.SelectMany(holder => Describe(holder, holder.Stores)), failure, output);
        return named.Count > 0;

        List<Holder> NamedIn(IEnumerable<Holder> holders) =>
            [
                .. holders.Where(holder =>
                    holder.Kind == HolderKind.Field && NamedMembers.Matches(holder.Symbol, holder.Symbol.Name, name)
                ),
            ];
    }

    /// <summary>Prints the holders whose bytes pass the method.</summary>
    public void WriteFor(SyntaxNode method, TextWriter output) =>
        Write(StoresThrough(method).SelectMany(stores => Describe(stores.Key, stores)), all.Failure, output);

    /// <summary>One line for each of those holders, with the worst store.</summary>
    public IEnumerable<string> SummaryFor(SyntaxNode method) =>
        from stores in StoresThrough(method)
        let worst = stores.MaxBy(store => store.Verdict.State)!.Verdict
        select $"{HolderMessage.NameOf(stores.Key)} gets cached bytes through it. That store is {WordFor(worst.State)}: {worst.Reason}.{RuleAt(stores.Key)}";

    private static void Write(IEnumerable<string> lines, string? failure, TextWriter output) =>
        output.WriteSection("Holders", failure is null ? lines : lines.Append($"Holders may be missing: {failure}."));

    private string RuleAt(Holder holder) =>
        all.Found.For([holder], default).FirstOrDefault() is { } finding
            ? $" A build shows {finding.Rule.Id} in line {finding.Location.GetLineSpan().StartLinePosition.Line + 1}."
            : "";

    /// <summary>The worst holders come first.</summary>
    private IEnumerable<IGrouping<Holder, HolderStore>> StoresThrough(SyntaxNode method) =>
        from holder in all.Holders
        from store in holder.Stores
        where store.Steps.Any(step => method.Contains(step.Syntax))
        group store by holder into stores
        orderby stores.Max(store => store.Verdict.State) descending
        select stores;

    private static List<string> Describe(Holder holder, IEnumerable<HolderStore> stores) =>
        Outline.Under(
            $"{HolderMessage.NameOf(holder)}: {WordFor(holder.State)}",
            stores.DistinctBy(store => store.Syntax).SelectMany(Describe)
        );

    private static List<string> Describe(HolderStore store) =>
        Outline.Under(
            $"The store at {HolderMessage.LineOf(store.Syntax.GetLocation())} is {WordFor(store.Verdict.State)}: {HolderMessage.ReasonOf(store.Verdict)}.{ExcuseOf(store.Verdict)}",
            store.Steps.Select(step => $"{HolderMessage.LineOf(step.Syntax.GetLocation())}: {step.Text}")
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
