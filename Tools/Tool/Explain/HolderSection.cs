using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Map;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Explain;

/// <summary>Prints the state of a holder and the reason for it, with the chain of each store.</summary>
internal static class HolderSection
{
    /// <summary>Prints the fields with the name, and the holders whose bytes pass the methods. Returns whether there is one.</summary>
    public static bool Write(
        IEnumerable<LoadedProject> projects,
        string name,
        IReadOnlyList<SyntaxNode> methods,
        TextWriter output
    )
    {
        var holders = AllHolders.Of(SolutionHolders.Analyze([.. projects]), out var failure);
        if (failure is not null)
            output.WriteLine($"Holders may be missing: {failure}.");
        var lines = holders
            .SelectMany(holder =>
                Outline.Under(
                    $"{HolderDiagnostic.NameOf(holder)}: {WordFor(holder.State)}",
                    holder
                        .Stores.Where(store => IsNamed(holder) || PassesMethod(store))
                        .DistinctBy(store => store.Syntax)
                        .SelectMany(Describe)
                )
            )
            .ToList();
        output.WriteSection("Holders", lines);
        return lines.Count > 0;

        bool IsNamed(Holder holder) =>
            holder.Kind == HolderKind.Field && NamedMembers.Matches(holder.Symbol, holder.Symbol.Name, name);

        bool PassesMethod(HolderStore store) =>
            store.Steps.Any(step => methods.Any(method => method.Contains(step.Syntax)));
    }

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
