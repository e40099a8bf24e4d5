using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>A condition that was decided on the way to some code, whether that stands in a branch of the <c>if</c> or behind one whose other branch leaves.</summary>
/// <param name="Condition">Without a <c>!</c> in front of it.</param>
/// <param name="Holds">How it was decided.</param>
/// <param name="Guarded">The branch, or the block in which the <c>if</c> stands.</param>
internal readonly record struct PathCondition(ExpressionSyntax Condition, bool Holds, SyntaxNode Guarded)
{
    /// <summary>Those of the code within its member, the innermost first.</summary>
    public static IEnumerable<PathCondition> Of(SyntaxNode node)
    {
        for (; node.Parent is { } outer and not MemberDeclarationSyntax; node = outer)
        {
            if (outer is IfStatementSyntax chosen && node != chosen.Condition)
                yield return Decided(chosen.Condition, node == chosen.Statement, node);
            foreach (var before in outer is BlockSyntax block ? block.Statements.TakeWhile(statement => statement != node).SelectMany(static statement => statement.Parts).OfType<IfStatementSyntax>() : [])
            {
                if (LeavesMember(before.Statement) || LeavesMember(before.Else?.Statement))
                    yield return Decided(before.Condition, !LeavesMember(before.Statement), outer);
            }
        }
    }

    private static PathCondition Decided(ExpressionSyntax condition, bool holds, SyntaxNode guarded) =>
        condition.Meant is PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalNotExpression } negated ? Decided(negated.Operand, !holds, guarded) : new(condition.Meant, holds, guarded);

    private static bool LeavesMember(StatementSyntax? branch) => branch?.Parts is [.., ReturnStatementSyntax or ThrowStatementSyntax];
}
