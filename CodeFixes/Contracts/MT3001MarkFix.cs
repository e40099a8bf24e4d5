using System.Composition;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Contracts;

/// <summary>Marks a member that hands out copies.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT3001MarkFix)), Shared]
public sealed class MT3001MarkFix() : MemTraceFix("MT3001", "MT5001")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault)
    {
        if (fault.Diagnostic.Id == "MT3001" || fault.CopyFacts.LacksTracks)
            yield return HandOn.Proposal(fault, fault.Node);
    }
}
