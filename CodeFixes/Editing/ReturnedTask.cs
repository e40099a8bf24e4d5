using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Makes a method <c>async</c>, so that a statement can run when the task that it returns has ended.</summary>
internal static class ReturnedTask
{
    /// <summary>Returns false if no method returns the task, directly or from one arm of a condition.</summary>
    public static bool TryAwait(Fault fault, SourceEdit edit, ExpressionSyntax task, NewStatement inFinally)
    {
        if (
            Bodies.Around(task) is not MethodDeclarationSyntax method
            || StatementHost.Of(task, fault) is not { Returns: true } host
            || host.InArmOf(task).Expression != task
        )
            return false;

        // A handler would get the task's exception, and a disposal would wait for the task.
        if (method.DescendantTokens().Any(token => token.Kind() is SyntaxKind.TryKeyword or SyntaxKind.UsingKeyword))
            return false;
        var hasResult = ResultTypes.Awaited(fault.TypeOf(method.ReturnType)!) is not null;
        var avoidsContext = fault.Type.DescendantTokens().Any(token => token.Text == nameof(Task.ConfigureAwait));

        edit.Insert(method.ReturnType.SpanStart, "async ");
        foreach (var exit in method.DescendantNodes().OfType<ReturnStatementSyntax>())
        {
            if (exit != host.Node && Bodies.Around(exit) == method)
                edit.ReplaceStatement(exit, Exit(exit.Expression!));
        }

        host.InArmOf(task, Exit).Replace([Try(Await(task), "finally", inFinally), .. ReturnAfter(host.Node)], edit);
        return true;

        NewStatement Await(ExpressionSyntax result) =>
            Line(
                $"{(hasResult ? "return " : "")}await {Expressions.AsOperand($"{result}")}{(avoidsContext ? ".ConfigureAwait(false)" : "")};"
            );

        NewStatement[] Exit(ExpressionSyntax result) =>
            fault.SymbolOf(result)?.Name == nameof(Task.CompletedTask)
                ? [Line("return;")]
                : [Await(result), .. ReturnAfter(result.Parent!)];

        NewStatement[] ReturnAfter(SyntaxNode code) =>
            hasResult || code == method.ExpressionBody || code.Parent == method.Body ? [] : [Line("return;")];
    }
}
