using System.Composition;
using MemTrace.Analyzers.Findings;
using MemTrace.CodeFixes.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Reporting;

/// <summary>Annotates a member that returns cached bytes, or a copy of them.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1007AnnotateResultFix)), Shared]
public sealed class MT1007AnnotateResultFix() : MemTraceFix("MT1007")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        fault.Subject is SubjectKind.Borrow or SubjectKind.Payload ? [HandOn.Proposal(fault, fault.Node)] : [];
}
