using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counters;

/// <summary>An account that outlives an object would count its elements forever. So <c>Dispose</c> removes and subtracts them.</summary>
internal sealed class FinalRelease(Fault fault, Pairing pairing, ElementSize size)
{
    private Account Account => pairing.Account;

    /// <summary>False if the release is needed and has no place.</summary>
    public bool TryWrite(SourceEdit edit, List<ISymbol> fields)
    {
        fields = fields.FindAll(IsOutlived);
        if (fields.Count == 0)
            return true;
        if (DisposeMethod.AllIn(fault) is not [_, ..] methods)
            return IsAllowed(Disposals(fields).Obstacle) && TryDeclare(edit, fields);
        return methods.TrueForAll(method =>
            fields.FindAll(field => !Empties(method, field) && !SubtractsContent(method, field)) is not [_, ..] left
            || TryExtend(edit, method, left)
        );
    }

    private Disposals Disposals(List<ISymbol> fields) => new(fault.Source, fields[0].ContainingType);

    private bool IsAllowed(string? obstacle)
    {
        if (obstacle is not null)
            fault.Refuse(obstacle);
        return obstacle is null;
    }

    /// <summary>Emptying a field is harmless only if nothing reads it afterwards: not the rest of the disposal, and no consumer that still runs.</summary>
    private bool TryExtend(SourceEdit edit, MethodDeclarationSyntax method, List<ISymbol> fields)
    {
        var disposals = Disposals(fields);
        var rest = DisposeMethod.Rest(edit, method, code => MayClose(code, fields), disposals.IsGuard);
        var needed = fields.Find(field =>
            rest.Exists(code => disposals.Reaches(code, field, IsDisposed))
            || (
                CollectionChanges.IsConcurrent(field.HeldType())
                && fault.ChangesOf(field).Any(IsTaken)
                && !disposals.IsWaiting
            )
        );
        var obstacle = needed is null
            ? disposals.Obstacle
            : $"'Dispose' would have to empty '{needed.Name}', and its elements may still be needed then. Empty it there yourself, after their last use.";
        return IsAllowed(obstacle)
            && DisposeMethod.TryExtend(
                edit,
                method,
                DisposeMethod.UnlessFinalizing(fault, method, Emptying(fields, method.ParameterList)),
                rest
            );

        static bool IsDisposed(IOperation use) =>
            use.Parent is IInvocationOperation call && call.TargetMethod.IsDisposal();

        static bool IsTaken(CollectionChange change) =>
            change is { Form: ChangeForm.Take or ChangeForm.Drain } or { Form: ChangeForm.Remove, Key: null };
    }

    /// <summary>The owner takes a new <c>Dispose</c> for the end of all counts. So it also empties the fields that were counted before.</summary>
    private bool TryDeclare(SourceEdit edit, List<ISymbol> fields)
    {
        var earlier = pairing.Stores.Where(IsOutlived).Except<ISymbol>(fields, SymbolEqualityComparer.Default).ToList();
        if (earlier.Find(field => !CanEmpty(field, earlier)) is { } unclear)
        {
            fault.Refuse(
                $"the class needs a 'Dispose', and the fix cannot tell what that must subtract for '{unclear.Name}'. Write that 'Dispose' first."
            );
            return false;
        }

        var place = fault.NodeAt(fields[0].Locations[0])!;
        return DisposeMethod.TryDeclare(
            fault,
            edit,
            fields[0].ContainingType,
            Emptying([.. earlier, .. fields], place)
        );
    }

    /// <summary>Each element must be in the count once, with one size: each insertion adds it, and no other field has that addition.</summary>
    private bool CanEmpty(ISymbol field, List<ISymbol> counted)
    {
        var insertions = fault.ChangesOf(field).Where(change => change.Inserts).ToList();
        var ofOthers = counted
            .Where(other => !SymbolFacts.Same(other, field))
            .SelectMany(fault.ChangesOf)
            .SelectMany(AdditionsOf);
        return StoreUses.Obstacle(fault, field, canResize: false) is null
            && pairing.SizesIn(field).ToList() is [var first, ..] sizes
            && sizes.TrueForAll(first.IsSameAs)
            && insertions.TrueForAll(insertion => AdditionsOf(insertion).Count() == 1)
            && !insertions.SelectMany(AdditionsOf).Intersect(ofOthers).Any();

        IEnumerable<AccountUpdate> AdditionsOf(CollectionChange change) => pairing.UpdatesOf(change, adds: true);
    }

    private bool IsOutlived(ISymbol field) =>
        !field.IsStatic
        && Account.CanSubtract
        && Account is not TraceAccount { IsOwn: true }
        && !Accounts.IsOwnCounter(Account, field);

    /// <summary>The fix counts such a change as it counts any other.</summary>
    private bool Empties(MethodDeclarationSyntax method, ISymbol field) =>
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
    private bool SubtractsContent(MethodDeclarationSyntax method, ISymbol field) =>
        fault
            .UpdatesOf(Account)
            .Where(update => !update.Adds && method.Contains(update.Node))
            .Select(update =>
                update.Node.FirstAncestorOrSelf<CommonForEachStatementSyntax>()?.Expression
                ?? Expressions.ValueOf(fault, update.Amount)
                ?? update.Amount
            )
            .Any(content => Expressions.UsesOf(fault, field).Any(content.Contains));

    /// <summary>Whether the code may check the account for leaks, or disposes a collection.</summary>
    private bool MayClose(SyntaxNode code, List<ISymbol> fields) =>
        Accounts.IsReadIn(fault, Account, code.Span)
        || fields
            .SelectMany(field => Expressions.UsesOf(fault, field))
            .Any(use =>
                code.Contains(use)
                && use.Parent is MemberAccessExpressionSyntax { Name.Identifier.Text: nameof(IDisposable.Dispose) }
            );

    private NewStatement[] Emptying(List<ISymbol> fields, SyntaxNode place) =>
        [
            .. fields.SelectMany(
                (field, index) =>
                    Locked(field, Emptying(field, stem => NewNames.For(index == 0 ? stem : stem + (index + 1), place)))
            ),
        ];

    private NewStatement[] Locked(ISymbol field, NewStatement[] statements) =>
        fault.ChangesOf(field).Select(change => Accounts.LockAround(change.Node)).OfType<string>().FirstOrDefault()
            is { } gate
            ? [Block($"lock ({gate})", statements)]
            : statements;

    private NewStatement[] Emptying(ISymbol field, Func<string, string> newName)
    {
        var (change, type, name) = (
            fault.ChangesOf(field).First(),
            field.HeldType(),
            fault.Source.ThisStyle.NameOf(field)
        );
        var locked = Accounts.LockedAt(fault, Account, change.Node);
        var form = change.IsOfSingleValue ? ChangeForm.Assign : ChangeForm.Clear;
        var counted = pairing.SizesIn(field).FirstOrDefault() ?? size;
        var updates = new ChangeUpdates(fault, change with { Form = form }, locked, counted, newName);
        if (change.IsOfSingleValue)
            return [updates.SubtractionInAdvance(), Line($"{name} = {EmptyValueOf(type)};")];
        if (!CollectionChanges.IsConcurrent(type))
            return [updates.SubtractionInAdvance(), Line($"{name}.Clear();")];
        if (type.Name != "Channel")
            return [updates.RemovalOfEach()];
        var old = newName("old");
        return
        [
            Line($"{name}.Writer.TryComplete();"),
            Block($"while ({name}.Reader.TryRead(out var {old}))", locked.Subtract(counted.For(key: null, old))),
        ];
    }

    private static string EmptyValueOf(ITypeSymbol type) =>
        type switch
        {
            { IsValueType: true } => "default",
            { NullableAnnotation: not NullableAnnotation.NotAnnotated } => "null",
            { SpecialType: SpecialType.System_String } => "\"\"",
            IArrayTypeSymbol => "[]",
            _ => "null!",
        };
}
