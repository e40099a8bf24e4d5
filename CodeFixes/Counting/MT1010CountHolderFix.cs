using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Counts the bytes that a field keeps, or a copy that is held across an <c>await</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1010CountHolderFix)), Shared]
public sealed class MT1010CountHolderFix() : MemTraceFix("MT1010")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        HolderFix.Proposals(fault).Concat(HolderWatch.Proposals(fault));
}
