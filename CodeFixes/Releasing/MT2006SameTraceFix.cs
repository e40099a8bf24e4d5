using System.Composition;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Releasing;

/// <summary>Releases the bytes from the trace that got the report.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT2006SameTraceFix)), Shared]
public sealed class MT2006SameTraceFix() : MemTraceFix("MT2006")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault)
    {
        if (
            fault.Node is not InvocationExpressionSyntax release
            || TraceIdentities.ReceiverOf(release) is not { } wrong
        )
            return [];
        // The content of a field is reported by another member.
        var reports = fault.Calls.Reports.IsEmpty
            ? MemoryCalls.InType(fault, (_, parameter) => parameter.Reports is not null)
            : fault.Calls.Reports.Select(report => report.Node);
        var identities = new TraceIdentities(fault);
        var traces = reports
            .Select(TraceIdentities.ReceiverOf)
            .GroupBy(receiver => receiver is null ? null : identities.NameOf(receiver))
            .Where(names => names.Key != identities.NameOf(wrong))
            .Select(names => names.First()?.ToString());
        return traces.ToList() is [{ } trace]
            ?
            [
                new(
                    $"Release {fault.CopyName} from '{trace}'",
                    "MemTrace.MT2006.Trace",
                    [new SourceEdit(fault.Source).Replace(wrong, trace)]
                ),
            ]
            : [];
    }
}
