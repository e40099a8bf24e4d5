using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Writes the updates of one account for changes of one field, into one edit. A method returns false if it finds no safe way.</summary>
internal sealed class ChangeWriter(Fault fault, Pairing pairing, ElementSize size, SourceEdit edit)
{
    private readonly HashSet<(SyntaxNode Member, string Name)> _newNames = [];

    public SourceEdit Edit => edit;

    /// <summary>Whether the account measures the field already. If not, the same run of fixes may give it other bytes to count.</summary>
    public bool IsCountedAlready { get; init; }

    /// <summary>The elements to insert in place of those that have views.</summary>
    public Dictionary<CollectionChange, string> Copies { get; init; } = [];

    /// <summary>For the fields whose count is new. Any other goes on subtracting an element at its removal.</summary>
    public LateSubtraction? Late { get; init; }

    /// <summary>Adds the updates that a change does not have.</summary>
    public bool TryComplete(CollectionChange change, AddTiming timing = AddTiming.OnSuccess) =>
        TryCount(
            change,
            change.Inserts && !pairing.UpdatesOf(change, adds: true).Any(),
            change.Removes && !IsSubtracted(change),
            timing
        );

    /// <summary>Replaces an update that does not run exactly when the change happens.</summary>
    public bool TryRecount(CollectionChange change, AddTiming timing = AddTiming.OnSuccess)
    {
        if (
            pairing.UpdatesOf(change, change.Inserts).ToList() is not [{ Statement: { } old } update]
            || old.Contains(change.Node)
            || pairing.MayCountSomethingElse(update)
        )
            return false;
        var between = TextSpan.FromBounds(
            Math.Min(old.Span.End, change.Node.Span.End),
            Math.Max(old.SpanStart, change.Node.SpanStart)
        );
        if (
            Accounts.IsReadIn(fault, pairing.Account, between)
            || !TryCount(change, change.Inserts, change.Removes && !(change.Inserts && IsSubtracted(change)), timing)
        )
            return false;
        DeadCode.Remove(Edit, fault.Source, Bodies.Member(old), [old], [], fault.CancellationToken);
        return true;
    }

    /// <summary>Corrects the amount that is subtracted for a removal. The wrong amount shows how the code names the element.</summary>
    public bool TryCorrect(CollectionChange change)
    {
        if (pairing.UpdatesOf(change, adds: false).ToList() is not [var update])
            return false;
        var element = update
            .Amount.DescendantNodesAndSelf()
            .OfType<ExpressionSyntax>()
            .FirstOrDefault(part => SymbolEqualityComparer.Default.Equals(fault.TypeOf(part), change.ValueType));
        if (
            element is null
            || (!Effects.IsPure(element) && size.Uses(ElementSize.Value) != 1)
            || (change.Key is { } key && !Effects.IsPure(key))
        )
            return false;
        update.ReplaceAmount(Edit, size.For(change.Key?.ToString(), element.ToString()));
        return true;
    }

    /// <summary>Adds updates, whatever the change has already.</summary>
    public bool TryCount(CollectionChange change, bool adds, bool subtracts, AddTiming timing = AddTiming.OnSuccess)
    {
        edit.FollowsCollection = true;
        subtracts &= pairing.Account.CanSubtract;
        if (!adds && !subtracts)
            return true;

        var account = change.IsShared ? Accounts.LockedAt(fault, pairing.Account, change.Node) : pairing.Account;
        if (subtracts && Late is not null && !pairing.Follows(change.Store))
            account = Late.Defer(change, account, stem => NewName(stem, change));
        if (account is null)
            return true;
        var updates = new ChangeUpdates(fault, change, account, size, stem => NewName(stem, change));
        if (Copies.TryGetValue(change, out var copy))
            updates.ReplaceElement(copy);

        // Another thread may remove the element at once. If that subtraction comes first, a trace throws and a counter is negative.
        if (
            change.IsShared
            && account is TraceAccount { CanSubtract: true } or CounterAccount { IsNew: true }
            && timing == AddTiming.OnSuccess
        )
            timing = AddTiming.BeforeAttempt;
        if (adds)
            updates.Add(timing);
        if (subtracts)
            updates.Subtract(
                mayReset: IsCountedAlready
                    && pairing.CountsOnly(change.Store)
                    && Accounts.IsOwnCounter(account, change.Store)
            );
        return updates.Code.TryWrite(Edit);
    }

    private bool IsSubtracted(CollectionChange change) =>
        pairing.UpdatesOf(change, adds: false).Any()
        || (
            change.Form == ChangeForm.Clear
            && Bodies
                .Around(change.Node)
                .DescendantNodes()
                .OfType<IdentifierNameSyntax>()
                .Any(name =>
                    name.Identifier.ValueText == pairing.Account.Name.Text
                    && Expressions.IsWritten(name)
                    && !fault.Updates.Exists(update => update.Node.Contains(name))
                )
        );

    private string NewName(string stem, CollectionChange change)
    {
        var name = NewNames.For(stem, change.Node);
        for (var number = 2; !_newNames.Add((Bodies.Member(change.Node), name)); number++)
            name = NewNames.For(stem + number, change.Node);
        return name;
    }
}
