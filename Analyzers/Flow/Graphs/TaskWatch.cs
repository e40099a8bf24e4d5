using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Who looks at how a task has ended, by the syntax from the place that starts it on.</summary>
internal enum TaskWatch
{
    None,

    /// <summary>It is asked, <c>task.IsFaulted</c>, has a continuation, or is waited for in a try with a finally alone.</summary>
    Asked,

    /// <summary>It is waited for in a try with a handler.</summary>
    Handled,
}

/// <summary>Finds the <see cref="TaskWatch"/> of a call.</summary>
internal static class TaskWatches
{
    public static TaskWatch Of(SyntaxNode start) => LaterUses(start).Prepend(start).Max(At);

    /// <summary>The try statements of the same function in whose block the node stands, the innermost first.</summary>
    public static IEnumerable<TryStatementSyntax> TriesAround(SyntaxNode node) =>
        node.Ancestors().TakeWhile(outer => outer is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax)).OfType<TryStatementSyntax>().Where(statement => statement.Block.Span.Contains(node.Span));

    private static TaskWatch At(SyntaxNode task) =>
        TriesAround(task).Where(statement => statement.Block.DescendantNodes().Any(node => node.Span.End >= task.Span.End && IsWaiting(node)))
            .Select(statement => statement.Catches.Count > 0 ? TaskWatch.Handled : TaskWatch.Asked)
            .Append(task.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ContinueWith" or "IsFaulted" or "IsCanceled" or "IsCompletedSuccessfully" or "Exception" or "Status" } ? TaskWatch.Asked : TaskWatch.None)
            .Max();

    private static bool IsWaiting(SyntaxNode node) => node is AwaitExpressionSyntax or IdentifierNameSyntax { Identifier.ValueText: "Wait" or "WaitAll" or "Result" or "GetResult" };

    /// <summary>Where the variable or list is named again that the task was put into.</summary>
    private static IEnumerable<SyntaxNode> LaterUses(SyntaxNode start)
    {
        var name = start.Ancestors().TakeWhile(outer => outer is not StatementSyntax).Select(outer => outer switch
        {
            VariableDeclaratorSyntax declared => declared.Identifier.ValueText,
            AssignmentExpressionSyntax { Left: var target } => ((target as ElementAccessExpressionSyntax)?.Expression ?? target) is IdentifierNameSyntax assigned ? assigned.Identifier.ValueText : null,
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add" or "Enqueue", Expression: IdentifierNameSyntax list } } => list.Identifier.ValueText,
            _ => null,
        }).FirstOrDefault(found => found is not null);
        return name is null || start.Ancestors().OfType<BlockSyntax>().LastOrDefault() is not { } body ? []
            : body.DescendantNodes().OfType<IdentifierNameSyntax>().Where(use => use.SpanStart >= start.Span.End && use.Identifier.ValueText == name);
    }
}
