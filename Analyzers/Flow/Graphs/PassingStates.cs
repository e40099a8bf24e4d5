using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// States that an object passes once, told by the syntax of its type: <c>switch (_state) { case State.Start: _hello = cache.Take(); _state = State.Greeted; break; … }</c>, <c>switch (_step++) { … }</c>.
/// What is stored in one of them, and nowhere else, finds the field empty.
/// </summary>
internal sealed class PassingStates(INamedTypeSymbol type, CancellationToken cancellationToken)
{
    /// <summary>Code that runs in one state.</summary>
    /// <param name="State">The name of the field that says in which.</param>
    /// <param name="Value">The state.</param>
    /// <param name="Body">The code.</param>
    private readonly record struct Stage(string State, ExpressionSyntax Value, SyntaxNode Body);

    /// <summary>The field is filled there alone, and that once.</summary>
    public bool FillOnce(ISymbol owned, SyntaxNode store)
    {
        var fills = Writes.Of(type, owned.Name, cancellationToken).Where(write => write.Kind != WriteKind.Assigned || !FlagWrites.IsDefault(write.Value!, null)).ToArray();
        return fills is [{ Kind: WriteKind.Assigned, Node: var only }] && only.Span.IntersectsWith(store.Span) && !Loops.IsInLoop(only) &&
               StagesOf(only).Any(stage => StateOf(stage) is { } state && IsLeft(stage, state) && IsPassedOnce(state, stage.Value, new List<ExpressionSyntax>()));
    }

    private IFieldSymbol? StateOf(Stage stage) => type.GetMembers().OfType<IFieldSymbol>()
        .FirstOrDefault(field => (field.AssociatedSymbol ?? field).Name == stage.State && (field.AssociatedSymbol is IPropertySymbol { SetMethod: { } setter } ? setter.DeclaredAccessibility : field.DeclaredAccessibility) == Accessibility.Private);

    private Write[] WritesOf(IFieldSymbol state) => Writes.Of(type, (state.AssociatedSymbol ?? state).Name, cancellationToken).ToArray();

    /// <summary>The code goes on to another state, or each look at it does.</summary>
    private bool IsLeft(Stage stage, IFieldSymbol state) =>
        IsCountedUp(state) || WritesOf(state).Any(write => write.Kind == WriteKind.Assigned && stage.Body.Span.Contains(write.Node.Span) && !write.Value!.IsSameAs(stage.Value));

    private bool IsCountedUp(IFieldSymbol state) =>
        WritesOf(state).Where(write => write.Kind != WriteKind.Declared).ToArray() is { Length: > 0 } writes && writes.All(write => write.Kind == WriteKind.Raised);

    /// <summary>The object begins with the state, and never comes back, or comes to it from one that it passes once.</summary>
    private bool IsPassedOnce(IFieldSymbol state, ExpressionSyntax value, List<ExpressionSyntax> after)
    {
        if (IsCountedUp(state))
            return true;
        var writes = WritesOf(state);
        if (after.Exists(later => later.IsSameAs(value)) || writes.Any(write => write.Kind is not (WriteKind.Assigned or WriteKind.Declared) || !IsConstant(write.Value!)))
            return false;
        after.Add(value);
        var first = writes.Where(write => write.Kind == WriteKind.Declared).Select(write => write.Value).FirstOrDefault();
        var isFirst = first is null ? FlagWrites.IsDefault(value, state.Type) : first.IsSameAs(value);
        return writes.Where(write => write.Kind == WriteKind.Assigned && write.Value!.IsSameAs(value)).ToArray() switch
        {
            [] => isFirst,
            [var entry] => !isFirst && StagesOf(entry.Node).Any(before => before.State == (state.AssociatedSymbol ?? state).Name && IsPassedOnce(state, before.Value, after)),
            _ => false,
        };
    }

    private static bool IsConstant(ExpressionSyntax value) => value is LiteralExpressionSyntax or MemberAccessExpressionSyntax;

    private static IEnumerable<Stage> StagesOf(SyntaxNode node)
    {
        foreach (var section in node.AncestorsAndSelf().OfType<SwitchSectionSyntax>())
        {
            if (section is { Labels: [CaseSwitchLabelSyntax { Value: var value }], Parent: SwitchStatementSyntax { Expression: var asked } } && NameOf(asked) is { } state)
                yield return new Stage(state, value, section);
        }

        foreach (var (condition, holds, guarded) in PathCondition.Of(node))
        {
            if (condition is BinaryExpressionSyntax comparison && comparison.IsKind(holds ? SyntaxKind.EqualsExpression : SyntaxKind.NotEqualsExpression) && NameOf(comparison.Subject) is { } state && IsConstant(comparison.Bound))
                yield return new Stage(state, comparison.Bound, guarded);
        }
    }

    private static string? NameOf(ExpressionSyntax asked) => MemberNames.WrittenIn(asked is PostfixUnaryExpressionSyntax step ? step.Operand : asked);
}
