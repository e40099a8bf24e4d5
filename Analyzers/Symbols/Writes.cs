using System.Collections.Generic;
using System.Linq;
using System.Runtime.CompilerServices;
using System.Threading;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Symbols;

/// <summary>How a variable is written.</summary>
internal enum WriteKind
{
    /// <summary><c>x = value</c>, <c>x += value</c> and the other assignments.</summary>
    Assigned,

    /// <summary><c>(x, y) = value</c>.</summary>
    Deconstructed,

    /// <summary>By one: <c>x++</c>, <c>x += 1</c>, <c>x = x + 1</c>.</summary>
    Raised,

    /// <summary>The same downwards.</summary>
    Lowered,

    /// <summary><c>Fill(ref x)</c>.</summary>
    ByReference,

    /// <summary>The initializer of a field or property.</summary>
    Declared,
}

/// <summary>A place that writes a variable, or a member of this instance, told by the syntax.</summary>
/// <param name="Node">The assignment, step, argument, or declaration.</param>
/// <param name="Kind">How it is written.</param>
/// <param name="Value">What is written, where that is said.</param>
internal readonly record struct Write(SyntaxNode Node, WriteKind Kind, ExpressionSyntax? Value)
{
    /// <summary>It is made with the object: by an initializer, or in a constructor.</summary>
    public bool IsInitial => Kind == WriteKind.Declared || Node.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is not null;
}

/// <summary>What a piece of source writes, by the names of the variables: gone through once for all who ask.</summary>
internal static class Writes
{
    private static readonly ConditionalWeakTable<SyntaxNode, ILookup<string, Write>> s_known = new();

    /// <summary>Where the type's own source writes one of its members.</summary>
    public static IEnumerable<Write> Of(INamedTypeSymbol type, string member, CancellationToken cancellationToken) =>
        type.DeclaringSyntaxReferences.SelectMany(reference => In(reference.GetSyntax(cancellationToken), member));

    /// <summary>Where the source writes a variable of this name, or a member of this instance.</summary>
    public static IEnumerable<Write> In(SyntaxNode source, string name) => s_known.GetValue(source, ReadAll)[name];

    /// <summary>The expression is assigned, stepped or passed by reference.</summary>
    public static bool IsTarget(ExpressionSyntax expression) => expression.Qualified.Parent switch
    {
        AssignmentExpressionSyntax assignment => assignment.Left == expression.Qualified,
        { Increment: not null } => true,
        ArgumentSyntax argument => !argument.RefKindKeyword.IsKind(SyntaxKind.None),
        _ => false,
    };

    private static ILookup<string, Write> ReadAll(SyntaxNode source) =>
        source.DescendantNodes().SelectMany(At).Where(found => found.Name is not null).ToLookup(found => found.Name!, found => found.Write);

    private static IEnumerable<(string? Name, Write Write)> At(SyntaxNode node)
    {
        switch (node)
        {
            case { Increment: { Amount: null } step }:
                return One(MemberNames.WrittenIn(step.Target), step.IsUp ? WriteKind.Raised : WriteKind.Lowered, null);
            case AssignmentExpressionSyntax { Left: TupleExpressionSyntax tuple }:
                return tuple.Arguments.Select(part => (MemberNames.WrittenIn(part.Expression), new Write(node, WriteKind.Deconstructed, null)));
            case AssignmentExpressionSyntax assignment:
                return One(MemberNames.WrittenIn(assignment.Left), WriteKind.Assigned, assignment.Right);
            case ArgumentSyntax { RefKindKeyword.RawKind: not (int)SyntaxKind.None } argument:
                return One(MemberNames.WrittenIn(argument.Expression), WriteKind.ByReference, null);
            case VariableDeclaratorSyntax { Initializer.Value: { } first, Parent.Parent: FieldDeclarationSyntax } field:
                return One(field.Identifier.ValueText, WriteKind.Declared, first);
            case PropertyDeclarationSyntax { Initializer.Value: { } first } property:
                return One(property.Identifier.ValueText, WriteKind.Declared, first);
            default:
                return Enumerable.Empty<(string?, Write)>();
        }

        IEnumerable<(string?, Write)> One(string? name, WriteKind kind, ExpressionSyntax? value)
        {
            yield return (name, new Write(node, kind, value));
        }
    }
}
