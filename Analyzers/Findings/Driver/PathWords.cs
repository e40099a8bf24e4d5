using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Driver;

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
        if (verdict is { Cause: null, Example: { Kind: ViolationKind.Unreleased, Copy.IsKeptWithoutOwner: true } })
            return ": it is left to an object that does not own it";
        return verdict.Cause is { } cause ? "when " + Decision(cause) : "";
    }

    /// <summary>Such as <c>'applied' is true</c>.</summary>
    public static string Decision(Trail step)
    {
        var node = ((SourceSite)step.Site).Node;
        var call = node.Parent is ConditionalAccessExpressionSyntax whole ? whole : node;
        var holds = step.Step is TrailStep.True or TrailStep.ReturnedTrue;
        return step switch
        {
            { Step: TrailStep.Exception } => $"{Quote(call)} throws",
            { IsResult: true } => $"{Quote(call)} returns {(holds ? "true" : "false")}",
            _ when SwitchedOn(node) is { } subject => $"{Quote(subject)} is {(holds ? "" : "not ")}{Quote(node)}",
            _ when IsTestedForNull(node) => $"{Quote(node)} is {(holds ? "" : "not ")}null",
            _ => $"{Quote(node)} is {(holds ? "true" : "false")}",
        };
    }

    /// <summary>The first step of a path.</summary>
    public static string Source(Acquisition source) =>
        source switch
        {
            { Kind: AcquisitionKind.Field } => $"'{source.Name}' holds it",
            { Kind: AcquisitionKind.Parameter } => $"'{source.Name}' receives it",
            { Name.Length: > 0 } => $"it comes from '{source.Name}'",
            _ => "it comes from here",
        };

    /// <summary>What has last happened to the copy before its fault. Null if that does not explain the fault.</summary>
    public static string? LastEvent(Violation example)
    {
        var copy = example.Copy;
        var isLoss = example.Kind is ViolationKind.Unreported or ViolationKind.Unreleased;
        var isAfterRelease = example.Kind is ViolationKind.ReleasedTwice or ViolationKind.UsedAfterRelease;
        if (copy.Has(PlaceFlags.Stored))
            return isLoss && copy.StoredIn is { } keeper ? $"it is stored in {keeper.Words}" : null;
        if (!isAfterRelease && example.Kind != ViolationKind.ReportedTwice)
            return null;
        if (copy.Has(CopyFlags.Transferred))
            return "its ownership is transferred here";

        // Work that goes on in the background is found at the release, which is then not recorded yet.
        return !isAfterRelease ? "it is already counted here"
            : copy.LaterUse is null ? "it is released here"
            : null;
    }

    /// <summary>The last step of a path. Null if the fault is that something does not happen.</summary>
    public static string? Fault(Verdict verdict, Violation example) =>
        example.Kind switch
        {
            _ when verdict.Kind == FindingKind.ReleasedBySecondDisposal => "a second disposal releases it again",
            _ when example.StaysInOwner => "its owner still holds it after this",
            ViolationKind.BorrowKept => example.Reason,
            ViolationKind.ReportedTwice => "this counts it a second time",
            ViolationKind.ReleasedTwice => "this leads to a second release",
            ViolationKind.ReleasedUnreported => "it is released here, but was not counted",
            ViolationKind.UsedAfterRelease => "it is used here",
            ViolationKind.NotDisposed => "it is still held after the disposal",
            ViolationKind.WrongTrace => "it is released from another trace here",
            ViolationKind.Queued => "it is stored here, and waits for its count",
            ViolationKind.Resized => "its size changes here",
            _ => null,
        };

    /// <summary>Source text on one line.</summary>
    public static string Short(SyntaxNode node)
    {
        var code = node.DescendantTokens()
            .Where(token => !token.Span.IsEmpty)
            .Take(MaxLength + 1)
            .Select(token => (token.HasLeadingTrivia ? " " : "") + token.Text + (token.HasTrailingTrivia ? " " : ""));
        var text = string.Join(" ", string.Concat(code).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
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
