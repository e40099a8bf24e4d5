using System.Composition;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Adds or corrects the update of a counter, in the form that the other updates of its type have.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT2008UpdateCounterFix)), Shared]
public sealed class MT2008UpdateCounterFix() : MemTraceFix("MT2008")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault)
    {
        var proposals = CounterUpdateFix.Proposals(fault, IsMeant).ToList();
        if (proposals is [])
            fault.Refuse($"the fix cannot tell how to write an update of '{fault.Local}'. Correct the update by hand.");
        else if (!proposals.Exists(proposal => proposal.Edits.Any()))
            fault.Refuse(CounterFindings.NoUpdateHelps);
        return proposals;

        bool IsMeant(Account account) =>
            account.Name.Text.Split('.')[^1] == fault.Local || account is TraceAccount { IsOwn: true };
    }
}
