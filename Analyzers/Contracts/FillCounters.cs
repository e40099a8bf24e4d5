using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// The field, or property, that counts how many slots of an owned array are filled, told by the syntax of their type: <c>_slots[_count++] = …</c>,
/// <c>_slots[_count] = …; _count++;</c> or <c>_slots[--_count]</c>. No cursor is meant, which looks at the slot it stands at, or starts again at the end.
/// </summary>
internal static class FillCounters
{
    public static ISymbol? Of(ISymbol array)
    {
        if (array.Field?.Type is not IArrayTypeSymbol)
            return null;
        ISymbol? found = null;
        var (isFilled, isAsked) = (false, false);
        foreach (var declaration in array.ContainingType.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax()))
        {
            foreach (var slot in declaration.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Where(access => NameOf(access.Expression) == array.Name))
            {
                if (slot.ArgumentList.Arguments is not [{ Expression: var index }] || Counter(index) is not { } name ||
                    array.ContainingType.GetMembers(name).FirstOrDefault() is not { } counter || !RingCounters.MayCount(counter) || counter.IsStatic != array.IsStatic)
                {
                    continue;
                }

                var isQuestion = IsAskedForNull(slot);
                if ((found is not null && !SymbolEqualityComparer.Default.Equals(found, counter)) || !(isQuestion || IsEndOfFilled(slot, index, name)))
                    return null;
                found = counter;
                isAsked |= isQuestion;
                isFilled |= !isQuestion && !(index is PostfixUnaryExpressionSyntax && slot.Parent is AssignmentExpressionSyntax write && FlagWrites.IsDefault(write.Right, null));
            }

            if (found is not null && declaration.DescendantNodes().OfType<AssignmentExpressionSyntax>().Any(step => NameOf(step.Left) == found.Name && CounterSteps.Wraps(step)))
                return null;
        }

        return isFilled && !(isAsked && IsCursor(found!, array)) ? found : null;
    }

    /// <summary><c>if (_slots[_count] == null)</c> in front of a store there.</summary>
    private static bool IsAskedForNull(ElementAccessExpressionSyntax slot) => slot.Parent switch
    {
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.EqualsExpression or (int)SyntaxKind.NotEqualsExpression } test => test.Bound.IsKind(SyntaxKind.NullLiteralExpression),
        IsPatternExpressionSyntax { Pattern: ConstantPatternSyntax or UnaryPatternSyntax { Pattern: ConstantPatternSyntax } } => true,
        _ => false,
    };

    /// <summary>It is set to another place by code that leaves the slots as they are.</summary>
    private static bool IsCursor(ISymbol counter, ISymbol array) =>
        Writes.Of(counter.ContainingType, counter.Name, CancellationToken.None).Any(write => write.Node is { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Increment: null } &&
            write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == array.Name) != true);

    private static string? Counter(ExpressionSyntax index) => index switch
    {
        PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PostIncrementExpression } raised => NameOf(raised.Operand),
        PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PreDecrementExpression } lowered => NameOf(lowered.Operand),
        _ => NameOf(index),
    };

    private static bool IsEndOfFilled(ElementAccessExpressionSyntax slot, ExpressionSyntax index, string counter)
    {
        var isWritten = slot.Parent is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } write && write.Left == slot;
        if (index is PostfixUnaryExpressionSyntax)
            return isWritten;
        if (index is PrefixUnaryExpressionSyntax)
            return true;

        // Where the counter stands nothing is, before it is raised and after it is lowered.
        var member = slot.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        return member is not null && Writes.In(member, counter).Any(write => write.Node.Increment is { } step && (isWritten || !step.IsUp || step.Amount is not null));
    }

    private static string? NameOf(ExpressionSyntax expression) => expression switch
    {
        PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } sure => NameOf(sure.Operand),
        _ => MemberNames.WrittenIn(expression),
    };
}
