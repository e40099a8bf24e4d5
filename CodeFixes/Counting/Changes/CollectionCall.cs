using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.Analyzers.Collections.ArgumentRole;

namespace MemTrace.CodeFixes.Counting;

/// <summary>A call of a member of a known collection, with its row in the table of collections.</summary>
/// <param name="Method">The member.</param>
/// <param name="Operation">Its row.</param>
/// <param name="Arguments">In the order of the parameters.</param>
internal sealed record CollectionCall(
    IMethodSymbol Method,
    CollectionOperation Operation,
    List<ExpressionSyntax> Arguments
)
{
    /// <summary>Null if no fix can count what the member does.</summary>
    public ChangeForm? Form =>
        (Operation.Effect, Operation.Target) switch
        {
            (CollectionEffect.Insert, _) when this[Elements] is null => ChangeForm.Insert,
            // A call that can refuse some of the elements does not tell which.
            (CollectionEffect.Insert, _) when Arguments is [_] && !Method.ContainingType.IsSet() =>
                ChangeForm.InsertRange,
            (CollectionEffect.Remove, var target) => FormOfRemoval(target),
            _ => null,
        };

    /// <summary>The argument that has a role, or null.</summary>
    public ExpressionSyntax? this[ArgumentRole role] =>
        Arguments.Where((_, index) => CollectionMembers.RoleOf(Method.Parameters[index]) == role).FirstOrDefault();

    /// <summary>Null unless the call has a collection before its dot, and each argument stands at the place of its parameter.</summary>
    public static CollectionCall? Of(IMethodSymbol method, InvocationExpressionSyntax call)
    {
        var arguments = call.ArgumentList.Arguments;
        var isPositional =
            arguments.Count <= method.Parameters.Length && arguments.All(argument => argument.NameColon is null);
        return isPositional && !method.IsStatic && method.KnownOperation() is { } operation
            ? new(method, operation, [.. arguments.Select(argument => argument.Expression)])
            : null;
    }

    /// <summary>An insertion throws for a taken key, a wrong index or a node of another list. Any argument with an effect may throw too.</summary>
    public bool MayRefuse(Fault fault) =>
        Method.ReturnType.SpecialType == SpecialType.System_Boolean
        || this[Neighbor] is not null
        || this[Node] is not null
        || Arguments.Skip(1).Any(argument => argument != this[Element] && !Repetition.IsSafe(fault, argument));

    private static ChangeForm? FormOfRemoval(ElementTarget target) =>
        target switch
        {
            ElementTarget.AtKey or ElementTarget.AtNode or ElementTarget.EqualToProbe or ElementTarget.Output =>
                ChangeForm.Remove,
            ElementTarget.AtIndex => ChangeForm.RemoveAt,
            ElementTarget.Range => ChangeForm.RemoveRange,
            ElementTarget.First => ChangeForm.RemoveFirst,
            ElementTarget.Last => ChangeForm.RemoveLast,
            ElementTarget.Returned => ChangeForm.Take,
            ElementTarget.Yielded => ChangeForm.Drain,
            ElementTarget.Matching => ChangeForm.RemoveWhere,
            ElementTarget.All => ChangeForm.Clear,
            _ => null,
        };
}
