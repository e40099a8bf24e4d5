using System;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Elements that a dictionary is asked for by what they say of themselves: <c>_pages.Remove(oldest.Id); oldest.Dispose();</c> Under which key each was stored is mostly not known,
/// but what came out of the dictionary stands there under its own.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Members that name another element than the one they are read from.</summary>
    private static readonly string[] s_others = ["Child", "Left", "Next", "Parent", "Predecessor", "Previous", "Prev", "Right", "Sibling", "Successor"];

    /// <summary>The element of the dictionary that the key is read from; null where it is from elsewhere, or names another.</summary>
    private Value? UnderOwnKey(ContainerObject container, Value key, IOperation at)
    {
        if (!HasKeys(at))
            return null;
        if (OwnerOf(key) is not { } owner)
            return key is UnknownValue && container.AllItems.Where(item => !IsMany(item) && HasPart(item, key)).ToArray() is [var around] ? around : null;
        return container.AllItems.FirstOrDefault(owner.Equals) ?? container.AllItems.FirstOrDefault(item => CopiesIn(item).Any(copy => copy.Id == owner.Id));
    }

    /// <summary>A row or object with the number in it, <c>new Slot(id, page)</c>.</summary>
    private bool HasPart(Value item, Value number) =>
        item is TermValue { Kind: TermKind.Tuple } row ? row.Arguments.Contains(number) : S.Object<InstanceObject>(item) is { } made && S.MembersOf(made.Id).Any(member => member.Value.Equals(number));

    /// <summary>The only object that the key is made of.</summary>
    private static ReferenceValue? OwnerOf(Value key) => key switch
    {
        ReferenceValue owner => owner,
        TermValue { Kind: TermKind.Member, Data: ISymbol member, Subject: { } subject } when !NamesAnother(member) => OwnerOf(subject),
        TermValue { Kind: TermKind.Tuple or TermKind.Operator } made when made.Arguments.Where(part => part is not ConstantValue).Select(OwnerOf).Distinct().ToArray() is [var only] => only,
        _ => null,
    };

    private static bool NamesAnother(ISymbol member) =>
        member is IPropertySymbol { Type.OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } or IFieldSymbol { Type.OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } ||
        s_others.Any(other => member.Name.TrimStart('_').StartsWith(other, StringComparison.OrdinalIgnoreCase));

    /// <summary><c>page.Dispose(); _pages.Remove(page.Id);</c> Whatever has no other task than to take a released copy out of its collection does not use it.</summary>
    private static bool IsKeyOfRemoved(IOperation read)
    {
        var key = read is IPropertyReferenceOperation or IFieldReferenceOperation ? read.Parent : null;
        while (key is IConversionOperation or ITupleOperation or IPropertyReferenceOperation or IFieldReferenceOperation)
            key = key.Parent;
        if (key?.Syntax is VariableDeclaratorSyntax { Initializer.Value.Used.Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } })
            return CalledMembers.NameOf(call.Expression) is "Remove" or "TryRemove";
        return key is IArgumentOperation { Parent: IInvocationOperation { TargetMethod: { Name: "Remove" or "TryRemove" } remove, Arguments: [var first, ..] } } && first == key && IsSystem(remove.ContainingType);
    }
}
