using System;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Keys that several elements have: <c>latest[segment.Level] = segment;</c> in a loop. A count, a level or a kind is no name for one of them, as an id or an index is.
/// </summary>
internal static class SharedKeys
{
    private static readonly string[] s_shared = ["Category", "Color", "Count", "Day", "Generation", "Group", "Kind", "Length", "Level", "Month", "Priority", "Size", "State", "Status", "Term", "Tier", "Type", "Year"];

    /// <summary>Whether an assignment in a loop may write over what an earlier round has put under the same key.</summary>
    public static bool IsUsedBy(IOperation store) =>
        store is IAssignmentOperation { Target: IPropertyReferenceOperation { Arguments: [{ Value: var key }] } } && MemberOf(key) is { } member && IsShared(member) && Loops.IsInLoop(store.Syntax);

    private static ISymbol? MemberOf(IOperation key) => key switch
    {
        IConversionOperation { OperatorMethod: null } conversion => MemberOf(conversion.Operand),
        IPropertyReferenceOperation { Arguments.Length: 0, Instance: not null } property => property.Property,
        IFieldReferenceOperation { Instance: not null } field => field.Field,
        _ => null,
    };

    private static bool IsShared(ISymbol member) =>
        member is IPropertySymbol { Type: { TypeKind: TypeKind.Enum } or { SpecialType: SpecialType.System_Boolean } } or IFieldSymbol { Type: { TypeKind: TypeKind.Enum } or { SpecialType: SpecialType.System_Boolean } } ||
        s_shared.Any(name => member.Name.EndsWith(name, StringComparison.OrdinalIgnoreCase));
}
