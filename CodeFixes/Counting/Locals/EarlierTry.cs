using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Lets a <c>try</c> statement start sooner, so that its subtraction also covers an earlier addition.</summary>
internal static class EarlierTry
{
    /// <summary>Moves the statements before it into its block. Returns false if they would then mean something else.</summary>
    /// <param name="edit">Gets the changes.</param>
    /// <param name="guarded">Its <c>finally</c> block has the subtraction.</param>
    /// <param name="scope">The statements after the new addition.</param>
    public static bool TryExtend(SourceEdit edit, TryStatementSyntax guarded, List<StatementSyntax> scope)
    {
        if (scope.IndexOf(guarded) is var count && count <= 0)
            return count == 0;

        var before = scope.GetRange(0, count);
        var onlySubtracts = guarded is { Catches: [], Finally.Block.Statements: [_] };
        if (!onlySubtracts || !before.TrueForAll(CanMove))
            return false;

        foreach (var statement in before)
            edit.Remove(statement);
        edit.InsertAtStart(guarded.Block, [.. before.Select(statement => Indented(statement, edit.Source.Layout))]);
        return true;
    }

    /// <summary>A <c>using</c> declaration would end sooner, and a string of several lines would change with its indentation.</summary>
    private static bool CanMove(StatementSyntax statement) =>
        statement is not LocalDeclarationStatementSyntax { UsingKeyword.RawKind: not 0 }
        && !statement.ContainsDirectives
        && !statement.DescendantTokens().Any(token => token.Text.Contains("\n"));

    private static NewStatement Indented(StatementSyntax statement, SourceLayout layout) =>
        NewStatement.Moved(statement) with
        {
            Head = statement.ToString().Replace("\n", "\n" + layout.Unit),
        };
}
