using System.Collections.Immutable;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What other threads may have put into the object's own collections meanwhile: where the code looks again under the lock, or after it has waited, <c>if (_pages.ContainsKey(id)) return;</c>,
/// somebody may have been quicker.
/// </summary>
internal sealed partial class Evaluator
{
    private static readonly HashSet<string> s_lookUps =
        ["TryGetValue", "ContainsKey", "Contains", "Count", "IsEmpty", "Any", "GetValueOrDefault", "TryAdd", "TryPeek", "Find", "FirstOrDefault", "Exists"];

    /// <summary>The fields whose collections the type changes, or does not, as far as somebody asked.</summary>
    private readonly Dictionary<ISymbol, bool> _areChanged = new(SymbolEqualityComparer.Default);

    private void LetOthersChangeCollections(SyntaxNode at)
    {
        S.Rewrite(value => value is TermValue { Kind: TermKind.Member, Data: IPropertySymbol { Name: "Count" or "IsEmpty" }, Arguments: [TermValue { Kind: TermKind.Member, Data: ISymbol { Field: not null } field, Arguments: [{ } instance] }] } && instance.Equals(Value.This) && IsChangedInMembers(field)
            ? new UnknownValue(Ids.Of(null, value, "before"))
            : null);
        foreach (var variable in S.Variables.Where(v => v.Key.Member is ISymbol { Field: not null } && Value.This.Equals(v.Key.Instance) && S.Object<ContainerObject>(v.Value) is { Acquires: null, Owner: not null }).ToArray())
        {
            if (!IsAsBefore(variable.Key.Instance, (ISymbol)variable.Key.Member!) && IsAskedNext((ISymbol)variable.Key.Member!, at))
                ForgetMissing(variable.Key, S.Object<ContainerObject>(variable.Value)!);
        }
    }

    /// <summary>What was not there may be there now.</summary>
    private void ForgetMissing(Variable field, ContainerObject container)
    {
        if (!container.AllItems.Any(item => item is not ConstantValue { IsNull: true }))
        {
            S.Forget(key => Recency.Mentions(key, container.Id));
            S.Remove(field);
            return;
        }

        S.Put(Changed(container) with { Absent = default, IsEmpty = null, Keyed = container.Keyed.Where(k => k.Item is not ConstantValue { IsNull: true }).ToImmutableArray() });
    }

    /// <summary>The next that the body does with the field is to look whether something is there.</summary>
    private static bool IsAskedNext(ISymbol field, SyntaxNode at) => NextUse(field, at) is { } use && use.Parent switch
    {
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name, Parent: var call } asked => asked.Expression == use && s_lookUps.Contains(name) && (name == "TryAdd" || call?.Parent is not ExpressionStatementSyntax),
        ElementAccessExpressionSyntax slot => slot.Expression == use && IsTested(slot),
        _ => false,
    };

    /// <summary>The type's members add to the field's collection, or take from it.</summary>
    private bool IsChangedInMembers(ISymbol field)
    {
        if (!_areChanged.TryGetValue(field, out var areChanged))
        {
            areChanged = NamedInType(field).Any(name => IsChangedAt(name) && name.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is null);
            _areChanged.Add(field, areChanged);
        }

        return areChanged;
    }

    /// <summary>The slot was free when it was looked at; before this thread came to exchange it, another did.</summary>
    private Value SlotWonByAnother(IArrayElementReferenceOperation slot, IOperation at)
    {
        if (Evaluate(slot.ArrayReference) is not ReferenceValue array || S.Object(array.Id) is not ContainerObject container)
            return Unknown(at);
        var key = Evaluate(slot.Indices[0]);
        S.Put(container = container with { Keyed = container.Keyed.Where(k => !IsSameKey(k.Key, key)).ToImmutableArray() });
        var theirs = SomeItem(container, key, at) ?? Unknown(at);
        MarkNotNull(theirs);
        return theirs;
    }
}
