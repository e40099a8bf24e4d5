using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Reporters;

namespace MemTrace.CodeFixes.Copies;

/// <summary>A call that reports or releases a copy.</summary>
/// <param name="Node">The call.</param>
/// <param name="Method">Who reports or releases.</param>
/// <param name="Argument">The copy, or the number of its bytes; null where the receiver is the copy.</param>
/// <param name="Portion">The portion that is reported.</param>
/// <param name="IsAmount">The argument is a number.</param>
internal sealed record MemoryCall(InvocationExpressionSyntax Node, IMethodSymbol Method, ArgumentSyntax? Argument, MemoryPortion Portion, bool IsAmount)
{
    /// <summary>The statement that is nothing but the call; null where its result is used.</summary>
    public ExpressionStatementSyntax? Statement => Node.Parent switch
    {
        ExpressionStatementSyntax statement => statement,
        AwaitExpressionSyntax { Parent: ExpressionStatementSyntax statement } => statement,
        ConditionalAccessExpressionSyntax { Parent: ExpressionStatementSyntax statement } access when access.WhenNotNull == Node => statement,
        _ => null,
    };

    /// <summary>The code whose comments describe the call.</summary>
    public SyntaxNode Host => (SyntaxNode?)Statement ?? Node;

    /// <summary>The copy is reported, or released, under the name that it has at a place.</summary>
    public bool IsOf(CopyPlace place) => (Argument?.Expression ?? Receiver)?.ToString().TrimEnd('!') == place.Name;

    /// <summary>The name of the trace: the receiver, or else the method. It is empty for a copy that reports itself.</summary>
    public string Trace => Argument is null ? string.Empty
        : (Receiver ?? (Node.Parent as ConditionalAccessExpressionSyntax)?.Expression) is { } receiver and not ThisExpressionSyntax ? TraceChoice.NameOf(receiver.ToString())
        : Method.Name;

    /// <summary>What it is called on; null for a member of the type itself.</summary>
    public ExpressionSyntax? Receiver => (Node.Expression as MemberAccessExpressionSyntax)?.Expression;
}
