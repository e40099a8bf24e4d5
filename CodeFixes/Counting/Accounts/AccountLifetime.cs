using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>An account that outlives an object counts its last elements forever, unless the class itself removes them in <c>Dispose</c>.</summary>
internal static class AccountLifetime
{
    /// <summary>Whether the elements of a field would stay in an account when their object is dropped.</summary>
    public static bool Outlasts(Fault fault, Account account, ISymbol field)
    {
        var outlivesObject =
            !field.IsStatic
            && account is { CanSubtract: true } and not TraceAccount { IsOwn: true }
            && !Accounts.IsOwnCounter(account, field);
        var disposals = DisposeMethod.AllIn(fault);
        var endsInDispose =
            disposals.Count > 0
            && disposals.TrueForAll(method =>
                Empties(fault, method, field) || SubtractsContent(fault, account, method, field)
            );
        return outlivesObject && !endsInDispose;
    }

    /// <summary>The fix counts such a change as it counts any other.</summary>
    private static bool Empties(Fault fault, MethodDeclarationSyntax method, ISymbol field) =>
        fault
            .ChangesOf(field)
            .Where(change => method.Contains(change.Node) && !change.Node.Ancestors().OfType<IfStatementSyntax>().Any())
            .Any(change =>
                change
                    is { Form: ChangeForm.Clear }
                        or { Form: ChangeForm.Assign, Value: null }
                        or { Form: ChangeForm.Remove, Key: null, Node.Parent: WhileStatementSyntax }
            );

    /// <summary><c>trace.Subtract(_queue.Sum(item =&gt; item.Length));</c> or a loop that does the same.</summary>
    private static bool SubtractsContent(Fault fault, Account account, MethodDeclarationSyntax method, ISymbol field) =>
        fault
            .UpdatesOf(account)
            .Where(update => !update.Adds && method.Contains(update.Node))
            .Select(update =>
                update.Node.FirstAncestorOrSelf<CommonForEachStatementSyntax>()?.Expression
                ?? Substitution.ValueOf(fault, update.Amount)
                ?? update.Amount
            )
            .Any(content => Substitution.IsUsedIn(fault, field, content));
}
