using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers that the code divides, and reports share by share. Where the shares cannot be followed, each is an estimate by itself; but one whose rest is reported too, on the same path, is right:
/// the shares are taken to add up to the whole.
/// </summary>
internal sealed partial class Evaluator
{
    private const int MaximumShares = 4;

    /// <summary>Notes a share of a copy's bytes; true where it and those before it are taken to be the whole.</summary>
    /// <param name="isWrong">By itself the amount is not the copy's bytes, nor those of some of its entries.</param>
    private bool CompletesShares(CopyObject copy, IOperation number, bool isWrong, bool isPart)
    {
        if (!isWrong && copy.Shares.Length == 0)
            return false;
        var location = WhereWritten(number, copy.Site).Location;
        var share = new ReportedShare(location, location.SourceTree?.GetRoot(Context.CancellationToken).FindNode(location.SourceSpan, getInnermostNodeForTie: true) is { } amount && IsRest(amount));
        var others = copy.Shares.Where(s => !s.Location.Equals(share.Location)).ToArray();
        var isComplete = isWrong || isPart ? others.Any(other => share.IsRest || other.IsRest) || (share.IsRest && copy.IsPartlyReported) : share.IsRest && others.Length > 0;
        if (isWrong && !copy.Shares.Contains(share) && copy.Shares.Length < MaximumShares)
            copy = copy with { Shares = copy.Shares.Append(share).ToImmutableArray() };
        if (isComplete)
        {
            Verdict.Of(copy.Site).Divided.UnionWith(others.Select(s => s.Location).Append(share.Location));
            copy = copy with { IsImprecise = true };
        }

        S.Put(copy);
        return isComplete;
    }

    /// <summary>The number is what is left of another: <c>bytes - hot</c>, <c>bytes % page</c>, the half that is rounded up; or one of several that a function makes of it.</summary>
    private static bool IsRest(SyntaxNode amount)
    {
        return Leaves(amount) || amount.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(name => name.Meant != name ? IsRest(name.Meant) : WrittenTo(name.Identifier.ValueText).Any(Leaves));

        static bool Leaves(SyntaxNode number) => number.DescendantNodesAndSelf().Any(node => node switch
        {
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression or (int)SyntaxKind.ModuloExpression } => true,
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.DivideExpression, Left: ParenthesizedExpressionSyntax { Expression.RawKind: (int)SyntaxKind.AddExpression } } => true,
            AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SubtractAssignmentExpression or (int)SyntaxKind.ModuloAssignmentExpression } => true,
            AssignmentExpressionSyntax { Left: DeclarationExpressionSyntax } => true,
            _ => false,
        });

        IEnumerable<SyntaxNode> WrittenTo(string variable) => MemberAround(amount)?.DescendantNodes().Where(node => node switch
        {
            VariableDeclaratorSyntax { Initializer: not null } declared => declared.Identifier.ValueText == variable,
            AssignmentExpressionSyntax { Left: IdentifierNameSyntax assigned } => assigned.Identifier.ValueText == variable,
            AssignmentExpressionSyntax { Left: DeclarationExpressionSyntax parts } => parts.DescendantNodes().OfType<SingleVariableDesignationSyntax>().Any(part => part.Identifier.ValueText == variable),
            _ => false,
        }) ?? Enumerable.Empty<SyntaxNode>();
    }

    /// <summary>
    /// A plain number that is subtracted from a copy's bytes, and is no part of them that gets lost: it is reported by itself, <c>trace.Add(header); trace.Add(bytes - header);</c>,
    /// or is what the sum began with, <c>var before = total;</c>.
    /// </summary>
    private bool IsAccountedApart(SyntaxNode subtraction)
    {
        var (from, number) = subtraction switch
        {
            BinaryExpressionSyntax binary => (binary.Left, binary.Right),
            { Increment: { } step } => (step.Target, step.Amount),
            _ => default,
        };
        if (number is null || MemberAround(subtraction) is not { } member)
            return false;
        var (whole, text) = (from.Text, number.Text);
        return member.DescendantNodes().Any(node => node switch
        {
            ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } argument => (argument.Expression.Text == text || argument.Expression.Meant.IsSameAs(number.Meant)) && IsReport(call, argument),
            VariableDeclaratorSyntax { Initializer.Value: var value } declared => declared.Identifier.ValueText == text && value.Text == whole,
            _ => false,
        });

        bool IsReport(InvocationExpressionSyntax call, ArgumentSyntax argument) =>
            Context.Graphs.ModelOf(call.SyntaxTree).GetSymbolInfo(call, Context.CancellationToken).Symbol is IMethodSymbol method &&
            Contracts.For(method).Parameter(call.ArgumentList.Arguments.IndexOf(argument)).Reports is not null;
    }

    private static MemberDeclarationSyntax? MemberAround(SyntaxNode node) => node.FirstAncestorOrSelf<MemberDeclarationSyntax>();
}
