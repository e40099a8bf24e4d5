using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// The field, or property, that counts how many slots of an owned ring are in use, told by the syntax of their type: <c>_slots[(_head + _count) % _slots.Length] = …</c>,
/// or beside an end that goes round, <c>_slots[_tail] = …; _count++;</c>; with a counter that is raised, and lowered where slots are emptied.
/// </summary>
internal static class RingCounters
{
    public static ISymbol? Of(ISymbol array)
    {
        if (array.Field?.Type is not IArrayTypeSymbol)
            return null;
        var type = array.ContainingType;
        var stores = type.DeclaringSyntaxReferences.SelectMany(reference => reference.GetSyntax().DescendantNodes()).OfType<AssignmentExpressionSyntax>()
            .Where(write => write.Left is ElementAccessExpressionSyntax { ArgumentList.Arguments.Count: 1 } slot && MemberNames.WrittenIn(slot.Expression) == array.Name).ToArray();
        return stores.Select(IndexOf).Select(index => EndOf(index) is { } name ? type.GetMembers(name).FirstOrDefault() : null).FirstOrDefault(member => member is not null && !member.IsStatic && MayCount(member) && IsCounter(member)) ??
               stores.Where(store => !FlagWrites.IsDefault(store.Right, null)).Select(store => CountedBeside(store, type)).FirstOrDefault(member => member is not null);
    }

    private static ExpressionSyntax IndexOf(AssignmentExpressionSyntax store) => ((ElementAccessExpressionSyntax)store.Left).ArgumentList.Arguments[0].Expression.Meant;

    /// <summary>A number that only the type itself changes: <c>public int Count { get; private set; }</c> is as good as a field.</summary>
    public static bool MayCount(ISymbol member) => member switch
    {
        IFieldSymbol field => field is { IsVolatile: false, IsImplicitlyDeclared: false } && NumericTypes.IsNumeric(field.Type),
        IPropertySymbol property => property is { SetMethod.DeclaredAccessibility: Accessibility.Private } && NumericTypes.IsNumeric(property.Type),
        _ => false,
    };

    /// <summary><c>_slots[_tail] = …; _tail = (_tail + 1) % _slots.Length; _count++;</c>: what is counted beside an end that goes round.</summary>
    private static ISymbol? CountedBeside(AssignmentExpressionSyntax store, INamedTypeSymbol type)
    {
        var index = IndexOf(store);
        var names = index.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText).ToArray();
        var tail = names.FirstOrDefault(name => type.GetMembers(name).Any(end => MayCount(end) && end.Field is { IsReadOnly: false }));
        if (tail is null || store.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member || !(CounterSteps.IsWrapped(index) || Writes.Of(type, tail, CancellationToken.None).Any(GoesRound)))
            return null;
        var counted = type.GetMembers().Where(other => other.Name != tail && !other.IsStatic && MayCount(other) && Writes.In(member, other.Name).Any(write => write.Kind == WriteKind.Raised) && IsLowered(other)).ToArray();
        return counted.Length == 1 ? counted[0] : null;
    }

    /// <summary><c>_tail = (_tail + 1) % _slots.Length</c>, or <c>if (++_tail == _slots.Length) _tail = 0;</c>.</summary>
    private static bool GoesRound(Write write) =>
        write.Node is AssignmentExpressionSyntax step && (CounterSteps.Wraps(step) || (FlagWrites.IsDefault(step.Right, null) && step.FirstAncestorOrSelf<IfStatementSyntax>()?.Condition.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Any(name => name.Identifier.ValueText == MemberNames.WrittenIn(step.Left)) == true));

    private static bool IsLowered(ISymbol counter) =>
        Writes.Of(counter.ContainingType, counter.Name, CancellationToken.None).Any(write => write.Node.Increment is { IsUp: false });

    /// <summary>It goes down where a slot is emptied; where none ever is, it goes up, or back to zero.</summary>
    private static bool IsCounter(ISymbol counter) =>
        IsLowered(counter) || Writes.Of(counter.ContainingType, counter.Name, CancellationToken.None).All(write => write.Kind == WriteKind.Declared || write.Node.Increment is { IsUp: true } || (write.Value is { } value && FlagWrites.IsDefault(value, null)));

    /// <summary>The second summand of an index that begins again at the end of the ring.</summary>
    private static string? EndOf(ExpressionSyntax index) =>
        index is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.ModuloExpression or (int)SyntaxKind.BitwiseAndExpression, Left: ParenthesizedExpressionSyntax { Expression: BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } end } }
            ? MemberNames.WrittenIn(end.Right is PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PostIncrementExpression } raised ? raised.Operand : end.Right)
            : null;
}
