using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Counts the buffers in a collection, as for a holder of cached bytes.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1011CountCollectionFix)), Shared]
public sealed class MT1011CountCollectionFix() : MemTraceFix("MT1011")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        HolderFix.Proposals(fault).Concat(HolderWatch.Proposals(fault));
}
