using MemTrace.Analyzers.Execution;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>A fault needs only one exact path. So where too many paths leave a doubt, a few of them are followed in full.</summary>
/// <remarks>The search merges nothing, and cuts off the other paths. It can turn a doubt into a fault, and never makes a copy clean.</remarks>
internal static class ProofSearch
{
    public static Outcome AddTo(Outcome known, Inquiry inquiry, ExecutionOptions options)
    {
        var exact = options with
        {
            SeeksProof = true,
            IsRough = false,
            IsSliced = false,
            Reach = options.Reach == Reach.Near ? Reach.Far : options.Reach,
            StatesPerJoin = Refinement.FewStates,
        };
        var search = Search(inquiry, exact);
        var proved = search.Verdicts.FindAll(fault =>
            fault is { Doubt: null, Example: not null } && !known.Verdicts.Exists(old => Outweighs(old, fault))
        );
        var others = known.Verdicts.Where(old => !proved.Exists(fault => IsSame(old, fault)));
        return proved.Count == 0 ? known : new([.. proved, .. others], [.. known.Runs, .. search.Runs]);
    }

    /// <summary>Keeps more paths each time, until it proves a fault, has left out none, or has used its budget.</summary>
    private static Outcome Search(Inquiry inquiry, ExecutionOptions options)
    {
        var search = inquiry.Explore("To find one exact path to a fault", options);
        var effort = search.Runs[0].Effort;
        var hasProof = search.Verdicts.Exists(verdict => verdict is { Doubt: null, IsSuggestion: false });
        return hasProof || !effort.Took(Shortcuts.Pruned) || 3 * effort.Steps > options.Steps
            ? search
            : Search(
                inquiry,
                options with
                {
                    StatesPerJoin = 4 * options.StatesPerJoin,
                    Steps = options.Steps - effort.Steps,
                }
            );
    }

    private static bool Outweighs(Verdict old, Verdict fault) =>
        old.Doubt is null ? IsSame(old, fault) : MayExplain(old, fault);

    /// <summary>The search may have left out the paths on which the copy is lost from sight, and the missing work may be done there.</summary>
    private static bool MayExplain(Verdict doubt, Verdict fault) =>
        doubt is { IsLostFromSight: true, Doubt.IsShortcut: false }
        && doubt.Origin?.Source == fault.Origin?.Source
        && FaultDoubts.IsOmission(fault.Example!);

    private static bool IsSame(Verdict one, Verdict other) =>
        one.Origin?.Site == other.Origin?.Site
        && one.Example?.Kind == other.Example?.Kind
        && one.IsSuggestion == other.IsSuggestion;
}
