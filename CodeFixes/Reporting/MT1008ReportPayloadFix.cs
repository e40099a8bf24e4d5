using System.Composition;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Reporting;

/// <summary>Counts a copy of payload while it is in scope.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1008ReportPayloadFix)), Shared]
public sealed class MT1008ReportPayloadFix() : MemTraceFix("MT1008")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) => LocalCopyFix.Proposals(fault);
}
