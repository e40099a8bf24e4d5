using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Sizes in a collection of numbers that was there before, <c>_sizes[name] = batch.TotalBytes; trace.Add(_sizes[name]);</c>: the last one that was put there is known until another is.
/// So is an answer or a delegate, until the collection may have changed.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Before that nothing has to be searched for when a collection changes.</summary>
    private bool _hasPut;

    private void PutNumber(Value collection, Value[] keys, Value value)
    {
        if (collection is ConstantValue)
            return;
        foreach (var other in S.Variables.Keys.Where(place => place.Member is Value && collection.Equals(place.Instance)).ToArray())
            S.Remove(other);
        if (value is not (AmountValue or ConstantValue { Content: bool } or TermValue { Kind: TermKind.Closure }) || keys is not [var key])
            return;
        S.Set(new Variable(collection, key), value);
        _hasPut = true;
    }

    private void ForgetPut(Value changed)
    {
        if (!_hasPut)
            return;
        foreach (var put in S.Variables.Where(element => element is { Key.Member: Value, Value: not AmountValue } && element.Key.Instance?.Contains(changed.Equals) == true).ToArray())
            S.Remove(put.Key);
    }

    private Value? NumberUnder(Value collection, Value key) => S.Get(new Variable(collection, key));

    /// <summary>What stands under the key was added to, <c>_sizes[name] += batch.TotalBytes</c>, and nothing is ever taken out of the collection.</summary>
    private bool IsRunningTotal(ElementAccessExpressionSyntax total)
    {
        if (MemberNames.WrittenIn(total.Expression) is null || !IsLasting(total.Expression, Frame))
            return false;
        var uses = NamedInType(SymbolOf(total.Expression)!).ToArray();
        return uses.All(use => !TakesOut(use)) && uses.Any(use => SlotWrittenBy(use)?.Left.IsSameAs(total) == true);
    }

    /// <summary>The collection has less after that, or is in the hands of others.</summary>
    private static bool TakesOut(IdentifierNameSyntax collection) => collection.Qualified.Parent switch
    {
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Clear" or "Remove" or "TryRemove" or "RemoveAt" } => true,
        ArgumentSyntax => true,
        _ => SlotWrittenBy(collection) is { } write && !IsSumWith(write, collection.Identifier.ValueText),
    };

    private static AssignmentExpressionSyntax? SlotWrittenBy(IdentifierNameSyntax collection) =>
        collection.Qualified.Parent is ElementAccessExpressionSyntax { Parent: AssignmentExpressionSyntax write } slot && write.Left == slot ? write : null;

    /// <summary>What is put there has in it what was there: <c>_sizes[name] = _sizes.GetValueOrDefault(name) + batch.TotalBytes</c>, or what <c>_sizes.TryGetValue(name, out var old)</c> gave.</summary>
    private static bool IsSumWith(AssignmentExpressionSyntax write, string collection)
    {
        if (write.IsKind(SyntaxKind.AddAssignmentExpression))
            return true;
        return write.Right is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum &&
            sum.DescendantNodes().OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText).Any(name => name == collection || IsLookedUp(name));

        bool IsLookedUp(string name) => write.FirstAncestorOrSelf<MemberDeclarationSyntax>()!.DescendantNodes().OfType<ArgumentSyntax>().Any(argument =>
            argument.RefKindKeyword.IsKind(SyntaxKind.OutKeyword) && argument.Expression.DescendantTokens().Last().ValueText == name &&
            argument.Parent?.Parent is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: var asked } } && MemberNames.WrittenIn(asked) == collection);
    }
}
