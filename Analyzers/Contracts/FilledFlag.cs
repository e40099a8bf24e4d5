using System;
using System.Collections.Immutable;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// The member that says whether an owned field is filled, told by the syntax of their type: wherever the field is filled the flag is set, <c>_page = …; _hasPage = true;</c> or
/// <c>if (Interlocked.Exchange(ref _loaded, 1) == 1) return; _page = …;</c>, and who takes the flag back looks at the field. Any member will do that is false, zero or null until then.
/// </summary>
/// <param name="Field">The flag, or what stores it.</param>
/// <param name="SetTo">The constant that it is set to; null where there are several, or another value.</param>
/// <param name="IsOnlyWitness">Nobody asks the field itself whether it is null: where the flag is taken back, what the field still refers to is the owner's no more.</param>
/// <param name="HasOtherStates">Besides its beginning there are other values with which the field is empty.</param>
internal sealed record FilledFlag(IFieldSymbol Field, object? SetTo, bool IsOnlyWitness, bool HasOtherStates)
{
    /// <summary>The flags of an owned field.</summary>
    public static ImmutableArray<FilledFlag> Of(ISymbol owned, Func<SyntaxTree, SemanticModel> modelOf)
    {
        if (owned.Field is not { IsStatic: false, IsReadOnly: false, ContainingType: { } type } field)
            return ImmutableArray<FilledFlag>.Empty;
        var flags = type.GetMembers().OfType<IFieldSymbol>().Where(flag => MaySay(flag, field)).ToArray();
        if (flags.Length == 0)
            return ImmutableArray<FilledFlag>.Empty;
        var writes = Writes.Of(type, owned.Name, CancellationToken.None).Where(write => write.Value is null || !FlagWrites.IsDefault(write.Value, null)).ToArray();
        if (writes.Length == 0 || writes.Any(write => write.Kind != WriteKind.Assigned))
            return ImmutableArray<FilledFlag>.Empty;
        var nodes = type.DeclaringSyntaxReferences.SelectMany(reference => reference.GetSyntax().DescendantNodes()).ToArray();
        var fills = writes.Select(write => write.Node).ToArray();
        var calls = new PrivateCalls(type);
        return flags.Select(flag => Of(flag, owned.Name, fills, nodes, calls, modelOf)).OfType<FilledFlag>().ToImmutableArray();
    }

    private static bool MaySay(IFieldSymbol flag, IFieldSymbol owned) =>
        flag is { IsStatic: false, IsReadOnly: false, IsConst: false } && !SymbolEqualityComparer.Default.Equals(flag, owned) &&
        (flag.AssociatedSymbol is IPropertySymbol { SetMethod: { } setter } ? setter.DeclaredAccessibility : flag.DeclaredAccessibility) == Accessibility.Private &&
        (flag.Type.SpecialType == SpecialType.System_Boolean || flag.Type.TypeKind == TypeKind.Enum || FlagWrites.BeginsAsNull(flag.Type) ||
         NumericTypes.IsNumeric(flag.Type) && owned.Type is not IArrayTypeSymbol);

    private static FilledFlag? Of(IFieldSymbol flag, string owned, SyntaxNode[] fills, SyntaxNode[] nodes, PrivateCalls calls, Func<SyntaxTree, SemanticModel> modelOf)
    {
        var writes = FlagWrites.Of(flag, owned, calls, modelOf);
        if (writes is null)
            return null;
        var sets = writes.Where(write => write.IsSet).ToArray();

        // Of the states of an object one says that the field is filled, where the others come with its end.
        var filling = sets.Where(IsFilling).ToArray();
        var isState = flag.Type.TypeKind == TypeKind.Enum && filling.Length > 0 && filling.Length < sets.Length && FlagWrites.ConstantOf(filling) is not null && sets.Except(filling).All(set => IsSurelyEmptiedWith(set.Node, owned));
        if (isState)
            sets = filling;
        var isNumber = NumericTypes.IsNumeric(flag.Type) && !FlagWrites.IsNullable(flag.Type);
        var isFlag = sets.Length > 0 && (!isNumber || nodes.Any(node => IsComparedWithConstant(node, (flag.AssociatedSymbol ?? flag).Name, modelOf))) &&
                     fills.All(fill => calls.Always(fill, place => sets.SelectMany(set => calls.Leading(set.Node)).Any(set => IsAlongWith(set, place)))) &&
                     (flag.Type.TypeKind == TypeKind.Enum || isNumber || filling.Length == sets.Length) &&
                     writes.Where(write => !write.IsSet).All(write => IsEmptiedWith(write.Node, flag, owned) && !fills.Any(fill => IsInOtherCase(write.Node, fill, owned)));
        return isFlag ? new FilledFlag(flag, FlagWrites.ConstantOf(sets), flag.Type.SpecialType == SpecialType.System_Boolean || !nodes.Any(node => IsAskedForNull(node, owned)), isState) : null;

        bool IsFilling(FlagWrite set) => calls.Always(set.Node, place => fills.SelectMany(fill => calls.Leading(fill)).Any(fill => MemberOf(fill) == MemberOf(place)));
    }

    private static bool IsAskedForNull(SyntaxNode node, string owned) => node switch
    {
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.EqualsExpression or (int)SyntaxKind.NotEqualsExpression or (int)SyntaxKind.CoalesceExpression } test => MemberNames.WrittenIn(test.Subject) == owned,
        IsPatternExpressionSyntax test => MemberNames.WrittenIn(test.Expression) == owned,
        ConditionalAccessExpressionSyntax access => MemberNames.WrittenIn(access.Expression) == owned,
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceAssignmentExpression } write => MemberNames.WrittenIn(write.Left) == owned,
        _ => false,
    };

    /// <summary>A number that is only compared with others, as a version is, says nothing.</summary>
    private static bool IsComparedWithConstant(SyntaxNode node, string flag, Func<SyntaxTree, SemanticModel> modelOf) =>
        (node switch { BinaryExpressionSyntax comparison => comparison.Subject, SwitchStatementSyntax choice => choice.Expression, _ => null })
        ?.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == flag) == true &&
        (node is not BinaryExpressionSyntax { Bound: var bound } || FlagWrites.ConstantIn(bound, modelOf) is not null);

    /// <summary>Who takes the flag back looks at the field; a timer or a name that goes says less of it.</summary>
    private static bool IsEmptiedWith(SyntaxNode reset, IFieldSymbol flag, string owned) =>
        flag.Type.IsReferenceType
            ? IsSurelyEmptiedWith(reset, owned)
            : MemberOf(reset) is { } member && CalledMembers.Reached(member, flag.ContainingType).SelectMany(source => source.DescendantNodes()).OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == owned);

    /// <summary>Another case of the switch that fills the field takes the flag back without a look at the field.</summary>
    private static bool IsInOtherCase(SyntaxNode reset, SyntaxNode fill, string owned) =>
        reset.FirstAncestorOrSelf<SwitchSectionSyntax>() is { Parent: { } choice } section && choice.Contains(fill) && !section.Contains(fill) &&
        !section.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == owned);

    private static bool IsSurelyEmptiedWith(SyntaxNode write, string owned) => MemberOf(write) is var member &&
        (member is MethodDeclarationSyntax { Identifier.ValueText: "Dispose" or "DisposeAsync" } ||
         member is not null && Writes.In(member, owned).Any(end => end.Kind == WriteKind.Assigned && FlagWrites.IsDefault(end.Value!, null)));

    private static MemberDeclarationSyntax? MemberOf(SyntaxNode node) => node.FirstAncestorOrSelf<MemberDeclarationSyntax>();

    /// <summary>Code that fills the field comes by where the flag is set: in the same block, or before, in a condition or a statement around it.</summary>
    private static bool IsAlongWith(SyntaxNode set, SyntaxNode fill)
    {
        // `_loading ??= LoadAsync()`
        if (set.Contains(fill))
            return true;
        var statement = set.FirstAncestorOrSelf<StatementSyntax>();
        while (statement?.Parent is BlockSyntax { Parent: BlockSyntax } inner && !inner.Contains(fill))
            statement = inner;
        if (statement is null || MemberOf(set) != MemberOf(fill) || statement is not (ExpressionStatementSyntax or LocalDeclarationStatementSyntax or IfStatementSyntax or SwitchStatementSyntax or BlockSyntax))
            return false;
        var isBefore = set.SpanStart < fill.SpanStart;
        return isBefore && statement.Contains(fill) || statement.Parent is BlockSyntax or SwitchSectionSyntax && (isBefore ? statement.Parent.Contains(fill) : fill.FirstAncestorOrSelf<StatementSyntax>()?.Parent == statement.Parent);
    }
}
