using System.Composition;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Releasing;

/// <summary>Releases the bytes from the trace or counter that got the report.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT2006SameTraceFix)), Shared]
public sealed class MT2006SameTraceFix() : MemTraceFix("MT2006")
{
    private const string Key = "MemTrace.MT2006.Trace";

    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        fault.Updates.Find(update => update.Node == fault.Node) is { Account: CounterAccount } wrong
            ? ForCounter(fault, wrong)
            : ForTrace(fault);

    private static IEnumerable<FixProposal> ForCounter(Fault fault, AccountUpdate wrong)
    {
        // The content of a field is counted by another member.
        var reports = new CopyUpdates(fault).Reports is [_, ..] own
            ? own
            : fault.Updates.FindAll(update => update.Adds);
        var counters = reports
            .GroupBy(report => report.Account.Name, (_, same) => same.First().Account)
            .Where(other => other.Name != wrong.Account.Name);
        if (
            counters.ToList() is not [var counter]
            || StatementHost.Of(wrong.Node, fault) is not { Returns: false } host
            || host.Expression != wrong.Node
        )
            return [];
        var subtraction = Accounts.LockedAt(fault, counter, wrong.Node).Subtract(wrong.AmountText);
        var edit = subtraction.Body.IsDefault
            ? new SourceEdit(fault.Source).Replace(wrong.Node, subtraction.Head.TrimEnd(';'))
            : host.Replace([subtraction]);
        edit.Terms.Restated.Add(wrong.Node);
        return [new($"Release {fault.CopyName} from '{counter.Name.Text}'", Key, [edit])];
    }

    private static IEnumerable<FixProposal> ForTrace(Fault fault)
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
                    Key,
                    [new SourceEdit(fault.Source).Replace(wrong, trace)]
                ),
            ]
            : [];
    }
}
