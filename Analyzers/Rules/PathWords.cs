using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Rules;

/// <summary>Says what decided a path, in the words of the source.</summary>
internal static class PathWords
{
    private const int MaxLength = 60;

    /// <summary>Such as <c>when 'applied' is true</c>. Empty if no single step is the cause.</summary>
    public static string Cause(Verdict verdict)
    {
        if (
            verdict.Kind == FindingKind.NotReleasedOnException
            && Trail.Between(null, verdict.Example!.Trail).FindLast(step => step.Step == TrailStep.Exception)
                is { } call
        )
            return $": {Quote(((SourceSite)call.Site).Node)} may throw";
        if (verdict.Cause is not { Site: SourceSite { Node: var node } } cause)
            return "";
        var holds = cause.Step == TrailStep.True;
        return "when "
            + node switch
            {
                _ when cause.Step == TrailStep.Exception =>
                    $"{Quote(node.Parent is ConditionalAccessExpressionSyntax whole ? whole : node)} throws",
                _ when SwitchedOn(node) is { } subject => $"{Quote(subject)} is {(holds ? "" : "not ")}{Quote(node)}",
                _ when IsTestedForNull(node) => $"{Quote(node)} is {(holds ? "" : "not ")}null",
                _ => $"{Quote(node)} is {(holds ? "true" : "false")}",
            };
    }

    /// <summary>Source text on one line.</summary>
    public static string Short(SyntaxNode node)
    {
        var text = string.Join(" ", node.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return text.Length <= MaxLength ? text : text.Substring(0, MaxLength - 3) + "...";
    }

    private static string Quote(SyntaxNode node) => $"'{Short(node)}'";

    private static ExpressionSyntax? SwitchedOn(SyntaxNode label) =>
        label.Parent switch
        {
            PatternSyntax pattern => SwitchedOn(pattern),
            SwitchLabelSyntax { Parent.Parent: SwitchStatementSyntax statement } => statement.Expression,
            SwitchExpressionArmSyntax { Parent: SwitchExpressionSyntax expression } when label is PatternSyntax =>
                expression.GoverningExpression,
            _ => null,
        };

    private static bool IsTestedForNull(SyntaxNode node) =>
        node.Parent?.Kind()
            is SyntaxKind.ConditionalAccessExpression
                or SyntaxKind.CoalesceExpression
                or SyntaxKind.CoalesceAssignmentExpression
        && node.SpanStart == node.Parent.SpanStart;
}
