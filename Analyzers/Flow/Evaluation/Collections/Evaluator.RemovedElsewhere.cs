using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Elements of a dictionary that the code has from elsewhere, from a list of them in another order or from its caller: <c>var oldest = _order.Dequeue(); _pages.Remove(oldest.Id); oldest.Dispose();</c>
/// What is removed by the key of such a one is that one.
/// </summary>
internal sealed partial class Evaluator
{
    private static readonly ConstantValue s_released = new("released");

    /// <summary>What was reported or released before its collection lets it go.</summary>
    private void NoteDischarged(CopyObject borrowed, ConstantValue how, IOperation at)
    {
        if (!borrowed.IsMany && NamesAfter(at.Syntax) is var names && (names.Contains("Remove") || names.Contains("TryRemove")))
            S.Learn(new TermValue(TermKind.Tuple, "discharged", new ReferenceValue(borrowed.Id), how), true);
    }

    /// <summary>The removed element is the one that the key was read from.</summary>
    private void BecomeRemoved(Value key, Value item, IInvocationOperation remove)
    {
        if (!HasKeys(remove) || IsPutBack(remove))
            return;
        item = ElementOf(item);
        if (S.Object<InstanceObject>(item) is { IsHolder: true } holder)
            BecomeHolder(key, holder, remove);
        else
            BecomeCopy(OwnerOf(key) ?? BesideKey(key), item is TermValue && CopiesIn(item) is [var only] ? new ReferenceValue(only.Id) : item, remove);
    }

    /// <summary>The copy that came in one row with the key: <c>var (id, page) = _order.Dequeue();</c></summary>
    private ReferenceValue? BesideKey(Value key)
    {
        var rows = S.Objects.Values.OfType<ContainerObject>().SelectMany(rest => rest.AllItems).Where(row => row is TermValue { Kind: TermKind.Tuple } && HasPart(row, key));
        var sites = rows.SelectMany(CopiesIn).Select(copy => copy.Site).ToArray();
        return S.Copies.Where(copy => copy is { IsBorrowed: true, IsMany: false } && sites.Contains(copy.Site)).ToArray() is [var one] ? new ReferenceValue(one.Id) : null;
    }

    /// <summary><c>_nodes.Remove(oldest.Id); trace.Report(oldest.Page);</c></summary>
    private void BecomeHolder(Value key, InstanceObject holder, IInvocationOperation remove)
    {
        // What a getter gives of a captured parameter is known by the variable that has it.
        var (found, id) = key is TermValue { Kind: TermKind.Member } asked ? (asked.Subject, asked.Data as ISymbol)
            : S.Variables.Where(variable => variable.Key.Member is IParameterSymbol && variable.Value.Equals(key)).Select(variable => (variable.Key.Instance, variable.Key.Member as ISymbol)).FirstOrDefault();
        if (found is not (UnknownValue or TermValue { Kind: TermKind.Member }) || id is null || NamesAnother(id) ||
            !SymbolEqualityComparer.Default.Equals(id.ContainingType.OriginalDefinition, holder.Type?.OriginalDefinition))
        {
            return;
        }

        var item = new ReferenceValue(holder.Id);
        foreach (var member in Context.Shapes.HeldMembers(holder.Type))
        {
            var borrowed = S.Get(Variable.Of(found, member));
            S.Remove(Variable.Of(found, member));
            BecomeCopy(borrowed as ReferenceValue, S.Get(Variable.Of(item, member)) ?? Value.Null, remove);
        }

        S.Rewrite(value => value.Equals(found) ? item : null);
        if (found is TermValue { Data: ISymbol through, Subject: { } from })
            S.Set(Variable.Of(from, through), item);
    }

    private void BecomeCopy(ReferenceValue? owner, Value item, IInvocationOperation remove)
    {
        if (S.Object<CopyObject>(owner) is not { IsBorrowed: true, IsMany: false } || S.Object<CopyObject>(item) is not { IsBorrowed: false })
            return;
        var done = S.Facts.Where(fact => fact.Value.Truth == true && fact.Key is TermValue { Kind: TermKind.Tuple, Data: "discharged" } discharged && discharged[0].Equals(owner)).Select(fact => ((TermValue)fact.Key)[1]).ToArray();
        S.Rewrite(value => value.Equals(owner) ? item : null);
        foreach (var portion in done.OfType<ConstantValue>().Select(how => how.Content).OfType<long>())
            Report(item, (MemoryPortion)portion, remove);
        if (done.Contains(s_released))
            Release(item, remove);
    }

    /// <summary><c>_pages.Remove(page.Id); _pages[page.Id] = page;</c> What was there before goes, and another one comes.</summary>
    private static bool IsPutBack(IInvocationOperation remove) =>
        remove.Arguments[0].Value.Syntax is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: var name } } &&
        remove.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } member && member.DescendantNodes().Any(node => node switch
        {
            AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax, Right: IdentifierNameSyntax stored } => stored.Identifier.ValueText == name,
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "TryAdd" }, ArgumentList.Arguments: [_, { Expression: IdentifierNameSyntax added }] } => added.Identifier.ValueText == name,
            _ => false,
        });
}
