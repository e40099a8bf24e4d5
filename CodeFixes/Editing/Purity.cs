using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Models;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Decides which code only computes a value, so that a fix may delete it. When in doubt, code has an effect.</summary>
internal sealed class Purity(AnalyzedDocument source, CancellationToken cancellationToken)
{
    private const int MaximumDepth = 4;

    /// <summary>Whether the code has no effect, also through its lambdas, its callees and the queries that it enumerates.</summary>
    public bool IsPure(SyntaxNode code) => IsPure(code, code, 0);

    /// <summary>
    /// Whether an edit deletes a call that may have an effect, or the enumeration of a query that has one. Reports and
    /// releases do not count, because the check judges those.
    /// </summary>
    public bool DropsEffect(SourceEdit edit)
    {
        var changes = edit.Changes;
        var written = new HashSet<string>(
            changes.SelectMany(change => SyntaxFactory.ParseTokens(change.NewText!)).Select(token => token.ValueText)
        );
        return changes
            .Where(change => !change.Span.IsEmpty)
            .SelectMany(change =>
                source.Root.DescendantNodes(change.Span).Where(node => change.Span.Contains(node.Span))
            )
            .Any(node =>
                node switch
                {
                    InvocationExpressionSyntax call => !written.Contains(NameOf(call))
                        && !edit.Terms.Restated.Contains(call)
                        && !IsAccounting(call)
                        && !IsPureCall(call, 0),
                    IdentifierNameSyntax name => !written.Contains(name.Identifier.ValueText) && !IsPureQuery(name, 0),
                    _ => false,
                }
            );
    }

    /// <param name="code">The code.</param>
    /// <param name="scope">The variables that are declared in here may be written.</param>
    /// <param name="depth">How many callees and queries lead here.</param>
    private bool IsPure(SyntaxNode code, SyntaxNode scope, int depth) =>
        depth <= MaximumDepth
        && code.DescendantNodesAndSelf()
            .All(node =>
                node switch
                {
                    InvocationExpressionSyntax call => IsPureCall(call, depth),
                    IdentifierNameSyntax name => IsPureQuery(name, depth),
                    AssignmentExpressionSyntax assignment => IsVariableOf(scope, assignment.Left),
                    PrefixUnaryExpressionSyntax step when Effects.HasEffect(step) => IsVariableOf(scope, step.Operand),
                    PostfixUnaryExpressionSyntax step when Effects.HasEffect(step) => IsVariableOf(scope, step.Operand),
                    _ => !Effects.HasEffect(node) && node is not ThrowStatementSyntax,
                }
            );

    /// <summary>Whether the call itself has no effect, whatever computes its arguments.</summary>
    public bool IsPureCall(InvocationExpressionSyntax call, int depth = 0)
    {
        if (SymbolOf(call) is not IMethodSymbol called)
            return NameOf(call) == "nameof";
        var method = called.ReducedFrom ?? called;
        if (source.Contracts.For(method) is { Bytes: not null } or { SharesReceiver: true })
            return true;
        if (method.IsLibrary())
            return IsPureLibraryMethod(method)
                && call.ArgumentList.Arguments.All(argument => IsPureCallback(argument, depth));
        return HasPureBody(method, depth);
    }

    /// <summary>The models call whole types pure. Some of their methods still write to an argument, as <c>string.CopyTo</c> does.</summary>
    private static bool IsPureLibraryMethod(IMethodSymbol method)
    {
        var mayWrite = method.ReturnsVoid || method.Parameters.Any(IsDestination);
        return !mayWrite
            && (
                method.ContainingType.Name == nameof(MemoryExtensions)
                || ModelTable.Shipped.HasTag(ModelTag.Pure, method.ContainingType.Name, method.Name)
            );
    }

    /// <summary>A method that only reads a span takes a <c>ReadOnlySpan</c>. The array that a method reads comes first, or is <c>params</c>.</summary>
    private static bool IsDestination(IParameterSymbol parameter) =>
        parameter
            is { RefKind: RefKind.Ref or RefKind.Out }
                or { Type.MetadataName: "Span`1" }
                or { Type: IArrayTypeSymbol, Ordinal: > 0, IsParams: false };

    /// <summary>A lambda is judged with the code around it. Any other delegate runs code that is elsewhere.</summary>
    private bool IsPureCallback(ArgumentSyntax argument, int depth) =>
        argument.Expression is AnonymousFunctionExpressionSyntax
        || source.Beside(argument.SyntaxTree)?.Model.GetTypeInfo(argument.Expression, cancellationToken).ConvertedType
            is not { TypeKind: TypeKind.Delegate }
        || (
            SymbolOf(argument.Expression) is IMethodSymbol callback
            && (source.Contracts.For(callback).Bytes is not null || HasPureBody(callback, depth))
        );

    private bool HasPureBody(IMethodSymbol method, int depth) =>
        method is { IsVirtual: false, IsOverride: false, DeclaringSyntaxReferences: [var reference] }
        && source.Contracts.For(method) == MemberContract.None
        && Bodies.Of(reference.GetSyntax(cancellationToken)) is { } body
        && IsPure(body, body, depth + 1);

    /// <summary>A variable with a lazy sequence runs the code that defines it each time that it is enumerated.</summary>
    private bool IsPureQuery(IdentifierNameSyntax name, int depth) =>
        SymbolOf(name) is not ILocalSymbol { DeclaringSyntaxReferences: [var reference] } local
        || !TypeShapes.IsLazy(local.Type)
        || reference.GetSyntax(cancellationToken) is not VariableDeclaratorSyntax { Initializer.Value: var query }
        || IsPure(query, query, depth + 1);

    private bool IsAccounting(InvocationExpressionSyntax call) => IsCounterUpdate(call) || IsReportOrRelease(call);

    private bool IsCounterUpdate(InvocationExpressionSyntax call) =>
        call is { Parent: ExpressionStatementSyntax, ArgumentList.Arguments: [var target, _] }
        && SymbolOf(call) is { Name: nameof(Interlocked.Add), ContainingType.Name: nameof(Interlocked) }
        && SymbolOf(target.Expression) is IFieldSymbol counter
        && source.Contracts.For(counter).Counts;

    /// <summary>A call that may refuse is a decision of the program, and so is not only accounting.</summary>
    private bool IsReportOrRelease(InvocationExpressionSyntax call) =>
        SymbolOf(call) is IMethodSymbol method
        && (
            method.IsDisposal()
            || source.Contracts.For(method.ReducedFrom ?? method) is { Reports: true } or { Releases: true }
        )
        && (method.ReturnType.SpecialType != SpecialType.System_Boolean || call.Parent is ExpressionStatementSyntax);

    private bool IsVariableOf(SyntaxNode scope, ExpressionSyntax target) =>
        SymbolOf(target) is ILocalSymbol { RefKind: RefKind.None } local
        && scope.Span.Contains(local.Locations[0].SourceSpan);

    private static string NameOf(InvocationExpressionSyntax call) =>
        call.Expression.DescendantNodesAndSelf(part => part is not TypeArgumentListSyntax)
            .OfType<SimpleNameSyntax>()
            .LastOrDefault()
            ?.Identifier.ValueText
        ?? "";

    private ISymbol? SymbolOf(ExpressionSyntax code) =>
        source.Beside(code.SyntaxTree)?.Model.GetSymbolInfo(code, cancellationToken).Symbol;
}
