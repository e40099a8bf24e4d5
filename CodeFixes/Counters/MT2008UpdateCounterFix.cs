using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Adds or corrects the update of a counter, in the form that the other updates of its type have.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT2008UpdateCounterFix)), Shared]
public sealed class MT2008UpdateCounterFix() : MemTraceFix("MT2008")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        ChangeCount.Proposals(fault, account =>
            account.Name.Text.Split('.')[^1] == fault.Local || account is TraceAccount { IsOwn: true }
        );
}
