using System;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Immutable collections answer a change with a new collection. Where that takes the place of the old one, <c>_queue = _queue.Dequeue(out var batch);</c>, the
/// two are one that is changed, as a mutable one is.
/// </summary>
internal sealed partial class Evaluator
{
    private static bool IsAnsweredAnew(IMethodSymbol method) =>
        IsImmutable(method.ContainingType) && method.OriginalDefinition.ReturnType is INamedTypeSymbol answer && (IsImmutable(answer) || answer.Name == "Builder");

    private static bool IsImmutable(INamedTypeSymbol type) =>
        type.Name.StartsWith("Immutable", StringComparison.Ordinal) || type.Name.StartsWith("IImmutable", StringComparison.Ordinal);

    private Value? KnownImmutable(IInvocationOperation call, IMethodSymbol method, ContainerObject container, Passed[] arguments, Value[] values)
    {
        if (method.Name is "GetRange" or "Slice" or "FindAll" or "ConvertAll")
            return KnownCollectionCall(call, method, new ReferenceValue(container.Id), container, arguments, values);
        if (!IsReplaced(container, call.Syntax))
        {
            // What the new one lets go or replaces, the old one still has.
            LookBefore(container, call, method, values);
            if (S.IsDead || S.Object(container.Id) is not ContainerObject looked)
                return Impossible();
            container = looked;
            var id = Fresh(Ids.Of(Frame, call.Syntax, "container"));
            S.Put(container = container with { Id = id, IsMany = false, IsNotNull = true, Owner = null });
        }

        // The result is held while an argument is assigned, or a delegate runs.
        var mark = _held;
        var changed = Hold(new ReferenceValue(container.Id));
        switch (method.Name)
        {
            case "Dequeue" or "Pop":
                if (TakeItem(container, call, fromEnd: method.Name == "Pop") is not { } taken)
                    return Impossible();
                MarkNotNull(taken);
                if (call.Arguments.FirstOrDefault(a => a.Parameter?.RefKind == RefKind.Out) is { } output)
                    Assign(output.Value, taken, call);
                break;
            case "Replace" when values.Length >= 2:
                RemoveItem(container, item => item.Equals(values[0]), call);
                AddItem(S.Get(changed)!, values[1], call);
                break;
            case "SetItem" when method.ContainingType.TypeArguments.Length == 1:
                ItemAt(container, values[0], call);
                if (S.Object<ContainerObject>(S.Get(changed)) is { } looked)
                    Store(looked, values[0], values[1], call);
                break;
            case "Reverse" or "Sort":
                Reorder(S.Get(changed), isReversed: method.Name == "Reverse" && values.Length == 0);
                break;
            default:
                KnownCollectionCall(call, method, S.Get(changed)!, container, arguments, values);
                break;
        }

        var result = S.Get(changed) ?? Value.Null;
        Drop(mark);
        return result;
    }

    private void LookBefore(ContainerObject container, IInvocationOperation call, IMethodSymbol method, Value[] values)
    {
        var isKeyed = method.ContainingType.TypeArguments.Length == 2;
        if (method.Name is "Dequeue" or "Pop")
            SomeEnd(container, call, fromEnd: method.Name == "Pop", isNext: true);
        else if (method.Name is "RemoveAt" or "SetItem" && !isKeyed)
            ItemAt(container, values[0], call);
        else if (isKeyed && (method.Name == "Remove" || (method.Name == "SetItem" && container.Owner is not null)))
            ContainsKey(container, values[0], call);
    }

    /// <summary>Nothing will lead to the old collection any more: at most the place that the new one is assigned to does.</summary>
    private bool IsReplaced(ContainerObject container, SyntaxNode call)
    {
        var old = new ReferenceValue(container.Id);
        var names = S.Variables.Count(v => v.Value.Contains(part => part.Equals(old)) && !(v.Value.Equals(old) && v.Key.Owner is Flow.Frame or Evaluator)) +
                    S.Objects.Values.OfType<ContainerObject>().Count(c => c.AllItems.Any(item => item.Contains(part => part.Equals(old))));
        return !container.IsMany && names <= (IsAssignedBack(call) ? 1 : 0);
    }

    /// <summary><c>list = list.RemoveAt(0).Add(batch)</c>, seen from either call.</summary>
    private static bool IsAssignedBack(SyntaxNode call)
    {
        var (first, last) = (call, call);
        while (first is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member })
            first = member.Expression;
        while (last.Parent is MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax next })
            last = next;
        return last.Parent is AssignmentExpressionSyntax assignment && assignment.IsKind(SyntaxKind.SimpleAssignmentExpression) && assignment.Right == last &&
               SyntaxFactory.AreEquivalent(WithoutThis(assignment.Left), WithoutThis(first));

        static SyntaxNode WithoutThis(SyntaxNode place) => place is MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax, Name: var name } ? name : place;
    }
}
